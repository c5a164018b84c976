package belt.operations.membership.upgrade;

import belt.core.BeltException;
import belt.core.shell.PackageScripts;
import belt.core.shell.ShellScript;
import belt.operations.workspace.cluster.MachineProblem;
import belt.provision.ssh.ExecResult;
import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.SshSession;
import belt.provision.system.PackageManager;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Stream;

/// What the package source of a machine has newer than the machine, and upgrading to it: the engine, or the whole system
/// with its kernel.
public final class PackageUpgrades {
    private static final Duration TIMEOUT = Duration.ofMinutes(30);
    private static final int NOTHING_NEWER = 9;

    /// What a machine lacks.
    ///
    /// @param engine the engine's version afterwards, with its newer parts such as runc; empty if none of them is newer
    /// @param packages the number of packages with a newer version
    /// @param reboot whether the running kernel is older than the installed one, or the system asks for a reboot
    /// @param removals the installed packages that the upgrade removes or replaces with others
    public record Newer(String engine, int packages, boolean reboot, List<String> removals) {
        /// Nothing.
        public static final Newer NOTHING = new Newer("", 0, false, List.of());
    }

    private static final ShellScript SYSTEM =
            PackageScripts.exportProxy()
                    .then(PackageScripts.detectManager())
                    .then(PackageManager.functions())
                    .then(ShellScript.load(PackageUpgrades.class, "inspect-packages.sh"));

    private static final String RESTART =
            ShellScript.load(PackageUpgrades.class, "restart-engine.sh").text();

    private PackageUpgrades() {}

    /// Asks a machine. Its package lists are updated first if `refresh` says so, which changes nothing else.
    ///
    /// @param system whether to look beyond the engine
    public static Newer newer(SshSession session, boolean refresh, boolean system)
            throws InterruptedException {
        ExecResult result = run(session, lookScript(refresh));
        requireOk(session, result, "its package repository could not be read");
        var values = new HashMap<String, String>();
        result.stdout()
                .lines()
                .map(line -> line.split("=", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> values.put(pair[0], pair[1].strip()));
        String removals =
                values.getOrDefault("engine-removals", "")
                        + " "
                        + (system ? values.getOrDefault("system-removals", "") : "");
        return new Newer(
                values.getOrDefault("engine", ""),
                system ? Integer.parseInt(values.getOrDefault("packages", "0")) : 0,
                system && "yes".equals(values.get("reboot")),
                Stream.of(removals.split(" "))
                        .filter(name -> !name.isEmpty())
                        .distinct()
                        .sorted()
                        .toList());
    }

    static String lookScript(boolean refresh) {
        return SYSTEM.then(ShellScript.load(PackageUpgrades.class, "query-upgrades.sh"))
                .with("REFRESH", refresh)
                .text();
    }

    /// Upgrades the engine's packages, containerd and runc among them, and restarts the engine if there was a newer one.
    ///
    /// @param removable the packages whose removal the plan showed
    /// @return whether there was
    public static boolean upgradeEngine(SshSession session, List<String> removable)
            throws InterruptedException {
        ExecResult result =
                run(
                        session,
                        SYSTEM.then(ShellScript.load(PackageUpgrades.class, "upgrade-engine.sh"))
                                .with("removable", String.join(" ", removable))
                                .text());
        if (result.exitCode() == NOTHING_NEWER) {
            return false;
        }
        requireOk(session, result, "the engine was not upgraded");
        restartEngine(session);
        return true;
    }

    /// Lets the installed engine take the place of the one that runs.
    static void restartEngine(SshSession session) throws InterruptedException {
        session.require("restart docker", RemoteCommand.of(RESTART).root());
    }

    /// Upgrades every package. Changed configuration files stay.
    ///
    /// @param removable the packages whose removal the plan showed
    public static void upgradeAll(SshSession session, List<String> removable)
            throws InterruptedException {
        requireOk(
                session,
                run(
                        session,
                        SYSTEM.then(ShellScript.load(PackageUpgrades.class, "upgrade-system.sh"))
                                .with("removable", String.join(" ", removable))
                                .text()),
                "its packages were not upgraded");
    }

    private static ExecResult run(SshSession session, String script) throws InterruptedException {
        return session.run(
                RemoteCommand.of(script).root().to("upgrade packages").allowing(TIMEOUT));
    }

    private static void requireOk(SshSession session, ExecResult result, String what) {
        if (!result.ok()) {
            throw new BeltException.OperationFailed(
                            MachineProblem.REMOTE,
                            session.target().node() + ": " + what + ": " + result.describe())
                    .withDetail(String.join("\n", result.lastLines(3)));
        }
    }
}
