package belt.provision.step;

import static belt.core.ShellWords.quote;

import belt.core.BeltException;
import belt.core.shell.PackageScripts;
import belt.core.shell.ShellScript;
import belt.core.shell.UnpackScript;
import belt.provision.system.NodePaths;
import belt.provision.system.PackageManager;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The shell scripts of steps. They run as root by `/bin/sh`, and are idempotent.
public final class StepScripts {
    private StepScripts() {}

    /// The script of a step that does nothing else, for a machine without a session; empty for the others.
    public static Optional<String> find(Step step) {
        return switch (step) {
            case Step.Hostname s -> Optional.of(hostname(s));
            case Step.Link s -> Optional.of(link(s));
            case Step.Service s -> Optional.of(service(s));
            case Step.Exec s -> Optional.of(s.script());
            case Step.Remove s -> Optional.of(remove(s.paths()));
            default -> Optional.empty();
        };
    }

    static String hostname(Step.Hostname step) {
        return ShellScript.load(StepScripts.class, "set-hostname.sh")
                .with("name", step.name())
                .with("hosts_line", step.hostsLine())
                .text();
    }

    static String install(Step.InstallPackages step) {
        PackageManager manager = manager(step.manager());
        boolean debian = manager == PackageManager.APT; // elsewhere a package starts nothing
        return PackageScripts.exportProxy().text()
                + (debian && step.keepDaemonsDown() ? NO_DAEMONS : "")
                + manager.install(step.packages());
    }

    private static PackageManager manager(String program) {
        return PackageManager.find(program)
                .orElseThrow(() -> new BeltException.Bug("package manager '" + program + "'"));
    }

    /// Debian's packages call this script before they start a daemon. An existing one is the operator's decision.
    private static final String NO_DAEMONS =
            ShellScript.load(StepScripts.class, "keep-daemons-down.sh").text();

    static String remove(Step.RemovePackages step) {
        return manager(step.manager()).remove(step.packages());
    }

    /// Prints a line for each folder that takes no file, with the kernel's reason: `/opt: No space left on device`.
    static final String WRITABLE = ShellScript.load(StepScripts.class, "check-writable.sh").text();

    static String directory(Step.Directory step) {
        String p = quote(step.path());
        return "mkdir -p " + p + " && chown 0:0 " + p + " && chmod " + mode(step.mode()) + " " + p;
    }

    static String unpack(Step.InstallBundle step, String archive) {
        return UnpackScript.of(
                NodePaths.BUNDLES,
                step.bundle().version(),
                archive,
                step.runtime(),
                step.bundle().sha256());
    }

    static String link(Step.Link step) {
        String fresh = quote(step.path() + ".new");
        return "ln -sfn "
                + quote(step.target())
                + " "
                + fresh
                + " && mv -T "
                + fresh
                + " "
                + quote(step.path());
    }

    /// Prints `absent KEY`, `refused KEY VALUE` or `differs KEY VALUE` for settings that failed. The value from before
    /// belt's first change is kept, to restore it later: if the drop-in already has the setting, belt found it right then,
    /// and its present value is somebody else's. Values that the kernel rejects are recorded, so that they are not retried
    /// on every run.
    static String sysctl(Map<String, String> values) {
        var script = new StringBuilder(SYSCTL);
        values.forEach((k, v) ->
                script.append("one ").append(quote(k)).append(' ').append(quote(v)).append('\n'));
        return script.toString();
    }

    private static final String SYSCTL = ShellScript.load(StepScripts.class, "sysctl.sh").text();

    static String service(Step.Service step) {
        String unit = quote(step.unit());
        String word = step.action().word();
        if (step.action() == Step.Action.STOP) {
            return step.enable() ? "systemctl disable --now " + unit : "systemctl stop " + unit;
        }
        String enable = step.enable() ? "systemctl enable -q " + unit + " && " : "";
        return "systemctl daemon-reload && " + enable + "systemctl " + word + " " + unit;
    }

    static String supervise(Step.Supervise step) {
        String daemon = quote(step.daemon());
        return switch (step.action()) {
            case RELOAD -> "read -r p b </run/belt/" + step.daemon() + ".child && kill -HUP \"$p\"";
            case START, RESTART, STOP ->
                    "/etc/belt/supervise " + step.action().word() + " " + daemon;
        };
    }

    static String joinGroup(Step.JoinGroup step) {
        return ShellScript.load(StepScripts.class, "join-group.sh")
                .with("group", step.group())
                .with("account", step.account())
                .text();
    }

    /// Paths near the root of the file system are never removed, whatever the plan contains.
    static String remove(List<String> paths) {
        for (String path : paths) {
            if (!path.matches("/[^/]+/[^/]+.*") || path.contains("..")) {
                throw new BeltException.Bug("a plan wants to remove " + path);
            }
        }
        return "rm -rf -- " + paths.stream().map(p -> quote(p)).collect(Collectors.joining(" "));
    }

    static String load(Step.LoadImage step) {
        return ShellScript.load(StepScripts.class, "load-image.sh")
                .with("engine_socket", NodePaths.ENGINE_SOCKET)
                .with("docker_socket", NodePaths.DOCKER_SOCKET)
                .text();
    }

    static String mode(int mode) {
        return String.format("%04o", mode);
    }
}
