package belt.operations.workspace.invocation;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// The user for whom belt runs as root, and the variables that sudo removed from their environment.
///
/// If sudo started belt itself, the variables are restored. If a script or shell is in between, it may have unset them on purpose, so their
/// use causes a warning instead. The home directory for belt's own settings and caches remains root's.
public final class Sudo {
    /// The variables that sudo sets to describe root.
    private static final Set<String> REPLACED =
            Set.of("HOME", "USER", "LOGNAME", "MAIL", "SHELL", "PATH");

    /// The variables that make any program load code.
    private static final String LOADER = "(LD|DYLD|GLIBC)_.*|GCONV_PATH|LOCPATH|NLSPATH";

    /// The variables that would make root's programs load the user's code, or write to the user's directories.
    private static final String NOT_FOR_ROOT =
            LOADER
                    + "|(BASH|PERL|PYTHON|RUBY|ANSIBLE_|OPENSSL_|XDG_|DBUS_).*|.*(PATH|_HOME)|GNUPGHOME|DOCKER_CONFIG"
                    + "|(_JAVA|JAVA_TOOL|JDK_JAVA|NODE|TAR)_OPTIONS|ENV|IFS|PS4|SHELLOPTS|ZDOTDIR|TMPDIR";

    private final Map<String, String> root;
    private final Optional<SudoCaller> caller;
    private final Consumer<String> warnings;
    private final Set<String> warned = ConcurrentHashMap.newKeySet();
    private final int uid;
    private final int gid;
    private final UserFiles files;

    /// @param root the environment of this process
    Sudo(Map<String, String> root, Optional<SudoCaller> caller, Consumer<String> warnings) {
        this.root = root;
        this.caller = caller;
        this.warnings = warnings;
        this.uid = Integer.parseUnsignedInt(root.getOrDefault("SUDO_UID", ""));
        this.gid = Integer.parseUnsignedInt(root.getOrDefault("SUDO_GID", ""));
        this.files = new UserFiles(uid, gid, warnings);
    }

    /// @param env the environment of this process, which runs as root
    /// @return empty unless it names the user who ran sudo
    public static Optional<Sudo> find(Map<String, String> env, Consumer<String> warnings) {
        try {
            return Optional.of(new Sudo(env, SudoCaller.find(), warnings));
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }

    public UserFiles files() {
        return files;
    }

    /// The environment for belt and for the programs that it runs as root.
    public Map<String, String> restored() {
        var all =
                new HashMap<>(
                        caller.filter(SudoCaller::direct).map(SudoCaller::env).orElse(Map.of()));
        all.keySet()
                .removeIf(Pattern.compile("(?!BELT_)(" + NOT_FOR_ROOT + ")").asMatchPredicate());
        all.putAll(root);
        return Map.copyOf(all);
    }

    /// The value that a variable has in a deployment.
    ///
    /// @param current its value in belt's environment
    Optional<String> deploymentVariable(String name, Optional<String> current) {
        if (current.isPresent() && !isSetBySudo(name, current.get())) {
            return current;
        }
        if (caller.isEmpty()) {
            warn(
                    "this deployment does not see the variables that sudo removed; set them in .env, or run sudo NAME=VALUE belt");
            return current;
        }
        Optional<String> before = Optional.ofNullable(caller.get().env().get(name));
        if (caller.get().direct()) {
            return before.or(() -> current);
        }
        if (before.isPresent() && !before.equals(current)) {
            warn(
                    "sudo did not keep your value of "
                            + name
                            + "; to deploy with it, use sudo --preserve-env="
                            + name);
        }
        return current;
    }

    /// Any value other than root's is the user's choice, as in `sudo USER=app belt`.
    private static boolean isSetBySudo(String name, String value) {
        return switch (name) {
            case "USER", "LOGNAME" -> value.equals("root");
            case "HOME" -> value.equals("/root") || value.equals(System.getProperty("user.home"));
            default -> REPLACED.contains(name);
        };
    }

    private void warn(String text) {
        if (warned.add(text)) {
            warnings.accept(text);
        }
    }

    /// The environment for a program that runs as the user.
    public Map<String, String> userEnv() {
        var all = new HashMap<>(root);
        all.remove("HOME");
        caller.map(SudoCaller::env)
                .orElse(Map.of())
                .forEach((name, value) -> {
                    if (REPLACED.contains(name) || !root.containsKey(name)) {
                        all.put(name, value);
                    }
                });
        // The program that changes the user starts as root.
        all.keySet().removeIf(Pattern.compile(LOADER).asMatchPredicate());
        if (!all.containsKey("HOME")) {
            findHome().ifPresent(home -> all.put("HOME", home));
        }
        return all;
    }

    /// The variables that locate the user's directories, or root's if the user has no home directory.
    Map<String, String> userDirectories() {
        Map<String, String> user = userEnv();
        return user.containsKey("HOME") && Files.isDirectory(Path.of(user.get("HOME")))
                ? user
                : root;
    }

    /// Asks the shell, which also knows the accounts of directory services and of macOS.
    private Optional<String> findHome() {
        String user = root.getOrDefault("SUDO_USER", "");
        if (!user.matches("\\w[\\w.@-]*")) {
            return Optional.empty();
        }
        try {
            Process shell = new ProcessBuilder("/bin/sh", "-c", "printf %s ~" + user).start();
            String home = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return home.startsWith("/") ? Optional.of(home) : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /// The words to put before a command so that it runs as the user.
    public List<String> asUser(Environment environment) {
        String user = Integer.toUnsignedString(uid);
        return Programs.find(environment, "setpriv")
                .map(setpriv ->
                        List.of(
                                setpriv.toString(),
                                "--reuid=" + user,
                                "--regid=" + Integer.toUnsignedString(gid),
                                "--init-groups",
                                "--"))
                .orElse(List.of("sudo", "-n", "-H", "-u", "#" + user, "--"));
    }
}
