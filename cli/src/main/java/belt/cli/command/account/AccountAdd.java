package belt.cli.command.account;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.core.BeltException;
import belt.core.Nearest;
import belt.operations.workspace.cluster.Providers;
import belt.operations.workspace.credential.AccountFile;
import belt.operations.workspace.credential.AccountProblem;
import belt.operations.workspace.credential.NamedAccount;
import belt.operations.workspace.credential.SecretSource;
import belt.operations.workspace.plan.PlannedChange;
import belt.provider.Account;
import belt.provider.ProviderOption;
import belt.provider.ProviderType;
import java.util.LinkedHashMap;
import java.util.List;

/// `belt account add`.
final class AccountAdd implements Command {
    private final Opt<Boolean> noCheck =
            Opt.flag("--no-check").help("save the account without verifying its credentials");

    @Override
    public Spec spec() {
        return Spec.of(Spec.Group.MACHINES, "account add", "Add a provider account")
                .target(Spec.Target.NO_CLUSTER)
                .arguments("NAME PROVIDER KEY=SOURCE…")
                .options(noCheck)
                .example(
                        "belt account add work digitalocean access-token=env:DO_WORK",
                        "read the token from an environment variable")
                .example(
                        "belt account add home digitalocean access-token=file:~/.do-token",
                        "read the token from a file")
                .example(
                        "belt account add prod aws access-key=env:A 'secret-key=command:pass aws/prod'",
                        "get the secret key from a command")
                .note(
                        "belt stores the source of each secret, never its value. SOURCE is env:NAME, file:PATH,"
                                + " command:WORDS or keyring:NAME. To use the account for a cluster, run belt cluster update account=NAME.")
                .unrecorded(); // the secret itself may have been typed by mistake
    }

    @Override
    public int run(Call call) throws InterruptedException {
        ProviderType type = Providers.require(call.argument(1), call.io().environment());
        var secrets = new LinkedHashMap<String, SecretSource>();
        for (String word : call.arguments().subList(2, call.arguments().size())) {
            int at = word.indexOf('=');
            if (at < 1) { // it is not repeated: it may be the secret itself
                throw new BeltException.InvalidInput(
                                AccountProblem.IN_CLEAR,
                                "arguments after " + type.name() + " must be in KEY=SOURCE format")
                        .withDetail(keys(type));
            }
            String key = word.substring(0, at);
            requireSecret(type, key);
            secrets.put(
                    key,
                    SecretSource.parse(key, word.substring(at + 1))
                            .settled(call.io().environment()));
        }
        var account = new NamedAccount(call.argument(0), type.name(), secrets);
        return Execution.of(call, PlannedChange.create("account", account.name(), type.name()))
                .run(() -> {
                    if (!call.has(noCheck)) {
                        Account known = new AccountTrial(call).check(account);
                        call.out()
                                .say(
                                        "authenticated with the provider"
                                                + (known.id().isEmpty()
                                                        ? ""
                                                        : " as " + known.id()));
                    }
                    AccountFile.of(call.io().environment()).add(account);
                    call.out().result(Result.of("account", account.name(), "created"));
                    call.out().next("belt cluster update account=" + account.name());
                });
    }

    private static List<String> secrets(ProviderType type) {
        return type.options().stream()
                .filter(ProviderOption::secret)
                .map(ProviderOption::key)
                .toList();
    }

    private static String keys(ProviderType type) {
        List<String> known = secrets(type);
        return known.isEmpty()
                ? "provider " + type.name() + " does not require an account"
                : "valid keys: " + String.join(", ", known);
    }

    private static void requireSecret(ProviderType type, String key) {
        if (!secrets(type).contains(key)) {
            String hint = Nearest.hint(key, secrets(type));
            throw new BeltException.InvalidInput(
                            AccountProblem.UNKNOWN_KEY,
                            "provider " + type.name() + " has no secret named " + key)
                    .withDetail(hint.isEmpty() ? keys(type) : hint)
                    .withRemedy("belt account add --help");
        }
    }
}
