package belt.provider.sshconfig;

import static java.nio.charset.StandardCharsets.UTF_8;

import belt.provider.sshconfig.SshConfig.Operator;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Asks `ssh -G` for the settings of one host, and puts them into a form that belt's can be compared with.
///
/// @param user as with `ssh -l`; null for none
/// @param port as with `ssh -p`; 0 for none
record OpenSshReading(Operator operator, String alias, @Nullable String user, int port) {
    static final Path PROGRAM = Path.of("/usr/bin/ssh");

    /// ssh takes `~` and `%d` in paths of keys from the account, whatever `HOME` is.
    private static final String ACCOUNTS_HOME = System.getProperty("user.home");

    /// The settings that both programs read.
    record Settings(
            String name,
            int port,
            String user,
            List<String> keys,
            boolean only,
            String agent,
            String proxy) {}

    Settings of(SshHost host) {
        return new Settings(
                host.name(),
                host.port(),
                host.user() == null ? operator.user() : host.user(),
                host.keys().files().stream().map(this::path).distinct().toList(),
                host.keys().only(),
                host.keys().agent() == null ? "none" : path(host.keys().agent()),
                host.jumps().stream().map(OpenSshReading::text).collect(Collectors.joining(",")));
    }

    /// @return empty if ssh refuses the file
    Optional<Settings> ask() throws IOException, InterruptedException {
        List<String> said = run();
        if (said.isEmpty()) {
            return Optional.empty();
        }
        var keys = new LinkedHashSet<String>();
        for (String key : values(said, "identityfile")) {
            if (key.matches("none|~/.ssh/id_(xmss|dsa)")) {
                continue; // the manual lists the default keys that belt tries
            }
            Optional<String> file = expanded(key);
            if (file.isEmpty()) {
                return Optional.empty();
            }
            keys.add(path(Path.of(file.get())));
        }
        return Optional.of(
                new Settings(
                        lower(value(said, "hostname")),
                        Integer.parseInt(value(said, "port")),
                        value(said, "user"),
                        List.copyOf(keys),
                        value(said, "identitiesonly").equals("yes"),
                        agent(value(said, "identityagent")),
                        proxy(said)));
    }

    /// `ssh -G` prints key files as written, but expands the agent's socket by the same rules.
    private Optional<String> expanded(String key) throws IOException, InterruptedException {
        if (key.matches("[^~%$]*|~/.ssh/id_.*")) {
            return Optional.of(key.replace("~", ACCOUNTS_HOME));
        }
        return values(run("-o", "IdentityAgent=\"" + key + '"'), "identityagent").stream()
                .findFirst();
    }

    private String agent(String text) {
        String socket = text;
        if (text.isEmpty() || text.equals("SSH_AUTH_SOCK") || text.startsWith("$")) {
            String variable = text.startsWith("$") ? text.substring(1) : "SSH_AUTH_SOCK";
            socket = operator.environment().getOrDefault(variable, "none");
        }
        return socket.equals("none") ? socket : path(Path.of(socket));
    }

    /// ssh prints the last jump host as it has parsed it and the others as written, so it is asked for each of those.
    private String proxy(List<String> said) throws IOException, InterruptedException {
        if (!value(said, "proxycommand").isEmpty()) {
            return "a command";
        }
        var hops = new ArrayList<>(List.of(value(said, "proxyjump").split(",", -1)));
        for (int i = 0; i < hops.size() - 1; i++) {
            hops.set(i, value(run("-o", "ProxyJump=" + hops.get(i)), "proxyjump"));
        }
        return String.join(",", hops)
                .replaceAll("[\\[\\]]", "")
                .replace("%r", value(said, "user"))
                .replace("%p", value(said, "port"));
    }

    private String path(Path path) {
        String text = path.toAbsolutePath().toString();
        return Path.of(text.replace(operator.home().toString(), ACCOUNTS_HOME)).toString();
    }

    /// @return no lines if ssh fails
    private List<String> run(String... options) throws IOException, InterruptedException {
        String file = operator.home().resolve(".ssh/config").toString();
        var command = new ArrayList<>(List.of(PROGRAM.toString(), "-G", "-F", file));
        command.addAll(user == null ? List.of() : List.of("-l", user));
        command.addAll(port == 0 ? List.of() : List.of("-p", Integer.toString(port)));
        command.addAll(List.of(options));
        command.add(alias);
        var builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().clear();
        builder.environment().putAll(operator.environment());
        Process ssh = builder.start();
        String said = new String(ssh.getInputStream().readAllBytes(), UTF_8);
        return ssh.waitFor() == 0 ? List.of(said.split("\n", -1)) : List.of();
    }

    private static List<String> values(List<String> said, String keyword) {
        return said.stream()
                .filter(line -> line.startsWith(keyword + " "))
                .map(line -> line.substring(keyword.length() + 1))
                .toList();
    }

    private static String value(List<String> said, String keyword) {
        return String.join("", values(said, keyword));
    }

    /// ssh keeps the capitals of an IPv6 address until it logs in.
    private static String lower(String name) {
        return name.contains(":") ? name.toLowerCase(Locale.ROOT) : name;
    }

    private static String text(SshHost.Jump jump) {
        return (jump.user() == null ? "" : jump.user() + "@")
                + jump.host()
                + (jump.port() == 0 ? "" : ":" + jump.port());
    }
}
