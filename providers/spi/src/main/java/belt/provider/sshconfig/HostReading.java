package belt.provider.sshconfig;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Evaluates all lines for one host. The first value of each keyword applies; key files accumulate. Not thread-safe.
final class HostReading {
    private static final String JUMP = "proxyjump";
    private static final String COMMAND = "proxycommand";
    private static final String KEY_FILE = "identityfile";
    private static final Set<String> USED =
            Set.of(
                    "hostname",
                    "port",
                    "user",
                    "identitiesonly",
                    "identityagent",
                    KEY_FILE,
                    JUMP,
                    COMMAND);
    private static final List<String> DEFAULT_KEYS = List.of("id_rsa", "id_ecdsa", "id_ed25519");
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([A-Za-z_][A-Za-z0-9_]*)\\}");
    private static final Pattern TOKEN = Pattern.compile("%(.?)");
    private static final int LAST_PORT = 65_535;

    private final SshConfig.Operator operator;
    private final String alias;
    private final @Nullable String toldUser;
    private final int toldPort;
    private final Map<String, Directive> first = new HashMap<>();
    private final List<Directive> keyFiles = new ArrayList<>();
    private final Set<String> leftOut = new LinkedHashSet<>();
    private boolean active = true;
    private @Nullable Directive match;

    /// @param toldUser the account configured in belt; null for none
    /// @param toldPort the port configured in belt; 0 for none
    HostReading(
            SshConfig.Operator operator, String alias, @Nullable String toldUser, int toldPort) {
        this.operator = operator;
        this.alias = alias;
        this.toldUser = toldUser;
        this.toldPort = toldPort;
    }

    /// Evaluates the lines of a file from its start.
    void read(List<Directive> directives) {
        active = true;
        visit(directives, false);
    }

    /// @param never whether they are included by an entry for other hosts
    private void visit(List<Directive> directives, boolean never) {
        Directive outerMatch = match;
        for (Directive each : directives) {
            switch (each.keyword()) {
                case "host" -> {
                    match = never ? outerMatch : null;
                    active = !never && HostPattern.anyMatches(each.arguments(), alias);
                }
                case "match" -> {
                    boolean all = each.arguments().equals(List.of("all"));
                    active = !never && all;
                    match = never || all || excludes(each.arguments()) ? outerMatch : each;
                }
                case "include" -> {
                    boolean outer = active;
                    for (List<Directive> file : each.included()) {
                        visit(file, never || !outer);
                        active = outer;
                    }
                }
                default -> take(each);
            }
        }
        match = outerMatch;
    }

    private void take(Directive each) {
        String keyword = each.keyword().equals(COMMAND) ? JUMP : each.keyword();
        boolean told =
                keyword.equals("user") && toldUser != null
                        || keyword.equals("port") && toldPort != 0;
        boolean matters =
                USED.contains(each.keyword())
                        && !told
                        && (keyword.equals(KEY_FILE) || !first.containsKey(keyword));
        if (!matters) {
            return;
        }
        if (!active) {
            if (match != null) {
                leftOut.add(match.place() + ": Match is not understood and left out");
            }
        } else if (keyword.equals(KEY_FILE)) {
            keyFiles.add(each);
        } else {
            first.put(keyword, each);
        }
    }

    /// Whether a `Match` certainly does not apply to this host.
    private boolean excludes(List<String> criteria) {
        for (int i = 0; i + 1 < criteria.size(); i++) {
            String word = criteria.get(i).toLowerCase(Locale.ROOT);
            List<String> patterns = Arrays.asList(criteria.get(i + 1).split(","));
            if (word.equals("originalhost") && !HostPattern.anyMatches(patterns, alias)
                    || word.equals("host") && !HostPattern.anyMatches(patterns, name())) {
                return true;
            }
        }
        return false;
    }

    /// The result.
    SshHost host() {
        String user =
                toldUser != null
                        ? toldUser
                        : Optional.ofNullable(first.get("user")).map(Directive::value).orElse(null);
        int port = toldPort != 0 ? toldPort : port();
        var tokens = new HashMap<Character, String>();
        tokens.put('h', name());
        tokens.put('n', alias);
        tokens.put('p', Integer.toString(port));
        tokens.put('r', user == null ? operator.user() : user);
        tokens.put('u', operator.user());
        tokens.put('d', operator.home().toString());
        List<SshHost.Jump> jumps =
                Optional.ofNullable(first.get(JUMP))
                        .map(each -> jumps(each, tokens))
                        .orElse(List.of());
        return new SshHost(alias, name(), port, user, keys(tokens), jumps);
    }

    /// Descriptions of skipped lines that might apply to this host.
    Set<String> leftOut() {
        return leftOut;
    }

    private String name() {
        Directive named = first.get("hostname");
        String name =
                named == null
                        ? alias
                        : filled(named, named.value(), Map.of('h', alias)).orElse(alias);
        return name.toLowerCase(Locale.ROOT);
    }

    private int port() {
        Directive named = first.get("port");
        if (named == null) {
            return SshHost.DEFAULT_PORT;
        }
        String text = named.value();
        int port = text.matches("[0-9]{1,5}") ? Integer.parseInt(text) : 0;
        if (port < 1 || port > LAST_PORT) {
            throw named.wrong("'" + text + "' is no port");
        }
        return port;
    }

    private List<SshHost.Jump> jumps(Directive from, Map<Character, String> tokens) {
        if (from.keyword().equals(COMMAND)) {
            if (!from.value().equalsIgnoreCase("none")) {
                leftOut.add(
                        from.place()
                                + ": ProxyCommand is not run and left out; belt knows ProxyJump");
            }
            return List.of();
        }
        return filled(from, from.value(), tokens)
                .map(text -> JumpList.parse(from, text))
                .orElse(List.of());
    }

    private SshHost.Keys keys(Map<Character, String> tokens) {
        List<Path> files =
                keyFiles.isEmpty()
                        ? DEFAULT_KEYS.stream()
                                .map(name -> operator.home().resolve(".ssh").resolve(name))
                                .toList()
                        : keyFiles.stream()
                                .filter(each -> !each.value().equalsIgnoreCase("none"))
                                .flatMap(each -> path(each, tokens).stream())
                                .distinct()
                                .toList();
        boolean only =
                Stream.ofNullable(first.get("identitiesonly"))
                        .anyMatch(each -> yes(each, each.value()));
        return new SshHost.Keys(files, only, agent(tokens));
    }

    private static boolean yes(Directive from, String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "yes", "true" -> true;
            case "no", "false" -> false;
            default -> throw from.wrong("is yes or no, not '" + text + "'");
        };
    }

    private @Nullable Path agent(Map<Character, String> tokens) {
        Directive named = first.get("identityagent");
        String text = named == null ? "SSH_AUTH_SOCK" : named.value();
        if (text.equals("none")) {
            return null;
        }
        if (named == null || text.equals("SSH_AUTH_SOCK") || text.matches("\\$[A-Za-z0-9_]+")) {
            String variable = text.startsWith("$") ? text.substring(1) : text;
            String socket = operator.environment().getOrDefault(variable, "");
            return socket.isEmpty() ? null : Path.of(socket);
        }
        return path(named, tokens).orElse(null);
    }

    /// A file named by a line, with `~` and tokens expanded.
    private Optional<Path> path(Directive from, Map<Character, String> tokens) {
        return filled(from, from.value(), tokens)
                .map(text ->
                        VARIABLE.matcher(text)
                                .replaceAll(found ->
                                        Matcher.quoteReplacement(
                                                operator.environment()
                                                        .getOrDefault(found.group(1), ""))))
                .map(text ->
                        text.startsWith("~/")
                                ? operator.home().resolve(text.substring(2))
                                : Path.of(text).toAbsolutePath());
    }

    /// Expands the tokens of a value; empty if it has an unknown one.
    private Optional<String> filled(Directive from, String text, Map<Character, String> tokens) {
        Matcher token = TOKEN.matcher(text);
        var filled = new StringBuilder();
        while (token.find()) {
            String name = token.group(1);
            String value =
                    name.equals("%") ? name : name.isEmpty() ? null : tokens.get(name.charAt(0));
            if (value == null) {
                leftOut.add(
                        from.place()
                                + ": the value '"
                                + text
                                + "' is left out, since belt does not know %"
                                + name);
                return Optional.empty();
            }
            token.appendReplacement(filled, Matcher.quoteReplacement(value));
        }
        token.appendTail(filled);
        return Optional.of(filled.toString());
    }
}
