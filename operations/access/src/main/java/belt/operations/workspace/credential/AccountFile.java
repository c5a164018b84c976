package belt.operations.workspace.credential;

import belt.core.AtomicFile;
import belt.core.BeltException;
import belt.core.Nearest;
import belt.core.TextFile;
import belt.core.yaml.YamlValues;
import belt.operations.workspace.invocation.Environment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// `accounts.yaml` in the operator's configuration folder:
///
/// ```yaml
/// format: 1
/// accounts:
///   work:
///     provider: digitalocean
///     access-token: "env:DO_WORK_TOKEN"
/// ```
///
/// @param path where it is
public record AccountFile(Path path) {
    private static final int FORMAT = 1;
    private static final String NAME = "[A-Za-z0-9][A-Za-z0-9._-]*";

    public static AccountFile of(Environment environment) {
        return new AccountFile(
                environment.xdg("XDG_CONFIG_HOME", ".config").resolve("accounts.yaml"));
    }

    /// All accounts, in the file's order; none if there is no file.
    ///
    /// @throws BeltException.InvalidInput if the file cannot be understood
    public List<NamedAccount> accounts() {
        String text;
        try {
            text = TextFile.read(path);
        } catch (NoSuchFileException _) {
            return List.of();
        } catch (IOException e) {
            throw bad("it cannot be read", e);
        }
        Object root;
        try {
            root = YamlValues.read(text);
        } catch (YamlValues.Malformed e) {
            throw bad((e.line() == 0 ? "" : "line " + e.line() + ": ") + e.getMessage(), e);
        }
        if (!(root instanceof Map<?, ?> map)) {
            throw bad("expected format and accounts");
        }
        if (!map.containsKey("format")) {
            throw bad("the line format: " + FORMAT + " is missing");
        }
        if (!String.valueOf(map.get("format")).equals(Integer.toString(FORMAT))) {
            throw bad(
                    "its format is "
                            + map.get("format")
                            + ", but this version of belt supports format "
                            + FORMAT);
        }
        var accounts = new ArrayList<NamedAccount>();
        if (map.get("accounts") instanceof Map<?, ?> all) {
            all.forEach((name, body) -> accounts.add(account(String.valueOf(name), body)));
        }
        return accounts;
    }

    private NamedAccount account(String name, Object body) {
        if (!(body instanceof Map<?, ?> map) || !(map.get("provider") instanceof String provider)) {
            throw bad("account " + name + " has no provider");
        }
        var secrets = new LinkedHashMap<String, SecretSource>();
        map.forEach((key, value) -> {
            if (!key.equals("provider")) {
                String word = String.valueOf(key);
                secrets.put(word, source(name, word, String.valueOf(value)));
            }
        });
        return new NamedAccount(name, provider, secrets);
    }

    private SecretSource source(String account, String key, String text) {
        try {
            return SecretSource.parse(key, text);
        } catch (BeltException.InvalidInput e) { // what stands there is not repeated
            throw new BeltException.InvalidInput(
                            AccountProblem.IN_CLEAR,
                            path + ": account " + account + ": " + e.getMessage(),
                            e)
                    .withDetail("only the source of a secret is stored, never its value");
        }
    }

    public Optional<NamedAccount> find(String name) {
        return accounts().stream().filter(each -> each.name().equals(name)).findFirst();
    }

    /// @throws BeltException.NotFound naming the nearest
    public NamedAccount require(String name) {
        return find(name)
                .orElseThrow(() -> {
                    List<String> names = accounts().stream().map(NamedAccount::name).toList();
                    String hint = Nearest.hint(name, names);
                    return new BeltException.NotFound(
                                    AccountProblem.UNKNOWN, "there is no account " + name)
                            .withDetail(
                                    !hint.isEmpty()
                                            ? hint
                                            : names.isEmpty()
                                                    ? "no accounts are configured"
                                                    : "available accounts: "
                                                            + String.join(", ", names))
                            .withRemedy("belt account ls");
                });
    }

    /// Adds one.
    ///
    /// @throws BeltException.Conflict if there is one of that name
    public void add(NamedAccount account) {
        if (!account.name().matches(NAME)) {
            throw new BeltException.InvalidInput(
                    AccountProblem.BAD_NAME, "invalid account name '" + account.name() + "'");
        }
        if (find(account.name()).isPresent()) {
            throw new BeltException.Conflict(
                            AccountProblem.EXISTS, "account " + account.name() + " already exists")
                    .withRemedy("belt account rm " + account.name());
        }
        var all = new ArrayList<>(accounts());
        all.add(account);
        write(all);
    }

    /// Takes one out.
    public void remove(String name) {
        require(name);
        write(accounts().stream().filter(each -> !each.name().equals(name)).toList());
    }

    private void write(Collection<NamedAccount> accounts) {
        var text = new StringBuilder("format: " + FORMAT + "\naccounts:");
        if (accounts.isEmpty()) {
            text.append(" {}");
        }
        text.append('\n');
        for (NamedAccount account : accounts) {
            text.append("  ").append(account.name()).append(":\n");
            text.append("    provider: ").append(account.provider()).append('\n');
            account.secrets()
                    .forEach((key, source) ->
                            text.append("    ")
                                    .append(key)
                                    .append(": ")
                                    .append(quoted(source.text()))
                                    .append('\n'));
        }
        try {
            Files.createDirectories(path.toAbsolutePath().getParent());
            AtomicFile.of(path).ofManyWriters().write(text.toString());
        } catch (IOException e) {
            throw new BeltException.OperationFailed(
                    AccountProblem.FILE, path + " cannot be written: " + e.getMessage(), e);
        }
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    private BeltException bad(String why) {
        return new BeltException.InvalidInput(AccountProblem.FILE, path + ": " + why);
    }

    private BeltException bad(String why, Throwable cause) {
        return new BeltException.InvalidInput(AccountProblem.FILE, path + ": " + why, cause);
    }
}
