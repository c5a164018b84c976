package belt.provider.sshconfig;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Evaluates all lines for one host. The first value of each keyword applies; key files accumulate. Not thread-safe.
final class HostReading {
    private static final String JUMP = "proxyjump";
    private static final String COMMAND = "proxycommand";
    private static final String KEY_FILE = "identityfile";
    private static final String CERTIFICATE_FILE = "certificatefile";
    private static final Set<String> USED =
            Set.of(
                    "hostname",
                    "port",
                    "user",
                    "identitiesonly",
                    "identityagent",
                    KEY_FILE,
                    CERTIFICATE_FILE,
                    JUMP,
                    COMMAND);

    /// These change which host ssh reaches, from where, or with which key; belt only names them.
    private static final List<String> UNSUPPORTED =
            List.of("canonicalizehostname", "bindaddress", "bindinterface", "pkcs11provider");

    private static final List<String> DEFAULT_KEYS =
            List.of("id_rsa", "id_ecdsa", "id_ecdsa_sk", "id_ed25519", "id_ed25519_sk");

    private final SshConfig.Operator operator;
    private final String alias;
    private final @Nullable String toldUser;
    private final int toldPort;
    private final Map<String, Directive> first = new HashMap<>();
    private final List<Directive> keyFiles = new ArrayList<>();
    private final List<Directive> certificateFiles = new ArrayList<>();
    private final Set<String> leftOut = new LinkedHashSet<>();
    private final Expansion expansion;
    private boolean active = true;

    /// The `Match` around the current line, if belt cannot tell whether it applies.
    private @Nullable Directive match;

    /// The name that the first pass ended with; null during that pass.
    private @Nullable String finalName;

    /// @param toldUser the account configured in belt; null for none
    /// @param toldPort the port configured in belt; 0 for none
    HostReading(
            SshConfig.Operator operator, String alias, @Nullable String toldUser, int toldPort) {
        this.operator = operator;
        this.alias = alias;
        this.toldUser = toldUser;
        this.toldPort = toldPort;
        this.expansion = new Expansion(operator, leftOut::add);
    }

    /// From now on the name is settled, and `Host` lines are matched against it instead of the alias.
    void beginFinalPass() {
        finalName = HostName.canonical(name());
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
                    String name = Objects.requireNonNullElse(finalName, alias);
                    active = !never && HostPattern.anyMatches(each.arguments(), name);
                }
                case "match" -> {
                    Optional<Boolean> applies = never ? Optional.of(false) : applies(each);
                    active = applies.orElse(false);
                    match = applies.isPresent() ? outerMatch : each;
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
        String keyword = each.keyword();
        if (!matters(keyword)) {
            return;
        }
        if (!active) {
            if (match != null) {
                leftOut.add(match.place() + ": Match is not supported and is ignored");
            }
        } else if (keyword.equals(KEY_FILE)) {
            keyFiles.add(each);
        } else if (keyword.equals(CERTIFICATE_FILE)) {
            certificateFiles.add(each);
        } else {
            first.put(keyword, each);
        }
    }

    /// Whether a line with this keyword could still change the result.
    private boolean matters(String keyword) {
        Directive jump = first.get(JUMP);
        boolean settled =
                switch (keyword) {
                    case "user" -> toldUser != null;
                    case "port" -> toldPort != 0;
                    case "hostname" -> finalName != null;
                    case JUMP -> first.containsKey(COMMAND);
                    case COMMAND -> jump != null && !jump.value().equalsIgnoreCase("none");
                    default -> !USED.contains(keyword) && !UNSUPPORTED.contains(keyword);
                };
        return !settled && !first.containsKey(keyword);
    }

    /// @return empty if belt cannot tell
    private Optional<Boolean> applies(Directive line) {
        Optional<List<Criterion>> criteria = Criterion.parse(line.rest());
        boolean certain = criteria.isPresent();
        for (Criterion each : criteria.orElse(List.of())) {
            Optional<Boolean> holds = holds(each);
            if (holds.equals(Optional.of(each.negated()))) {
                return Optional.of(false);
            }
            certain &= holds.isPresent();
        }
        return certain ? Optional.of(true) : Optional.empty();
    }

    /// `user` stays open: where ssh would compare the operator's own account, belt logs in as root or the recorded one.
    private Optional<Boolean> holds(Criterion criterion) {
        return switch (criterion.name()) {
            case "all" -> Optional.of(true);
            case "final", "canonical" -> Optional.of(finalName != null);
            case "host" -> Optional.of(criterion.listsHost(name()));
            case "originalhost" -> Optional.of(criterion.listsHost(alias));
            case "localuser" -> Optional.of(criterion.lists(operator.user()));
            default -> Optional.empty();
        };
    }

    /// The result.
    SshHost host() {
        String user =
                toldUser != null
                        ? toldUser
                        : Optional.ofNullable(first.get("user")).map(Directive::value).orElse(null);
        int port = toldPort != 0 ? toldPort : port();
        String name = HostName.canonical(name());
        var tokens = new HashMap<Character, String>();
        tokens.put('h', name);
        tokens.put('n', alias);
        tokens.put('p', Integer.toString(port));
        tokens.put('r', user == null ? operator.user() : user);
        List<SshHost.Jump> jumps = jumps(tokens);
        tokens.put('u', operator.user());
        tokens.put('d', operator.home().toString());
        noteUnsupported();
        return new SshHost(alias, HostName.lower(name), port, user, keys(tokens), jumps);
    }

    /// Descriptions of skipped lines that might apply to this host.
    Set<String> leftOut() {
        return leftOut;
    }

    private void noteUnsupported() {
        for (String keyword : UNSUPPORTED) {
            Directive line = first.get(keyword);
            if (line != null && !line.rest().matches("(?i)(no|false|none)(\\s.*)?")) {
                leftOut.add(line.place() + ": " + keyword + " is not supported and is ignored");
            }
        }
    }

    private String name() {
        if (finalName != null) {
            return finalName;
        }
        Directive named = first.get("hostname");
        return named == null
                ? alias
                : expansion.text(named, named.value(), Map.of('h', alias)).orElse(alias);
    }

    private int port() {
        Directive named = first.get("port");
        return named == null
                ? SshHost.DEFAULT_PORT
                : PortNumber.parse(named.value())
                        .orElseThrow(
                                () -> named.wrong("'" + named.value() + "' is not a valid port"));
    }

    private List<SshHost.Jump> jumps(Map<Character, String> tokens) {
        Directive command = first.get(COMMAND);
        if (command != null && !command.rest().equalsIgnoreCase("none")) {
            leftOut.add(command.place() + ": ProxyCommand is ignored; use ProxyJump instead");
        }
        Directive from = first.get(JUMP);
        if (from == null) {
            return List.of();
        }
        var jumps = new ArrayList<SshHost.Jump>();
        for (SshHost.Jump jump : JumpList.parse(from)) {
            Optional<String> host = expansion.text(from, jump.host(), tokens);
            Optional<String> user =
                    expansion.text(from, Objects.requireNonNullElse(jump.user(), ""), tokens);
            if (host.isEmpty() || user.isEmpty()) {
                return List.of();
            }
            jumps.add(
                    new SshHost.Jump(
                            host.get(), jump.port(), jump.user() == null ? null : user.get()));
        }
        return jumps;
    }

    private SshHost.Keys keys(Map<Character, String> tokens) {
        List<Path> files =
                keyFiles.isEmpty()
                        ? DEFAULT_KEYS.stream()
                                .map(name -> operator.home().resolve(".ssh").resolve(name))
                                .toList()
                        : paths(keyFiles, tokens);
        boolean only = Stream.ofNullable(first.get("identitiesonly")).anyMatch(HostReading::yes);
        return new SshHost.Keys(files, only, agent(tokens), paths(certificateFiles, tokens));
    }

    private List<Path> paths(List<Directive> lines, Map<Character, String> tokens) {
        return lines.stream()
                .filter(each -> !each.value().equalsIgnoreCase("none"))
                .flatMap(each -> expansion.path(each, tokens).stream())
                .distinct()
                .toList();
    }

    private static boolean yes(Directive from) {
        return from.flag()
                .orElseThrow(() -> from.wrong("must be yes or no, not '" + from.value() + "'"));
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
        return expansion.path(named, tokens).orElse(null);
    }
}
