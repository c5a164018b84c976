package belt.provision;

import belt.core.shell.ShellScript;
import belt.provision.step.Condition;
import belt.provision.step.Step;
import belt.provision.step.Step.Action;
import belt.provision.system.NodePaths;
import java.time.Duration;
import java.util.List;

/// A daemon of a node, under systemd or under belt's supervisor.
///
/// @param unit its name for systemd
/// @param name its name for the supervisor
/// @param sockets its possible sockets, see {@link Condition.Ping}
/// @param ping the path of its health check
/// @param systemd whether systemd supervises it
record NodeDaemon(String unit, String name, List<String> sockets, String ping, boolean systemd) {
    /// After this time without progress it counts as hanging.
    private static final Duration STANDSTILL = Duration.ofSeconds(90);

    static NodeDaemon engine(boolean systemd) {
        // beltd forwards this path: its own answer would say nothing about the engine
        return new NodeDaemon(
                "docker",
                "dockerd",
                List.of(NodePaths.ENGINE_SOCKET, NodePaths.DOCKER_SOCKET),
                "/containers/json?limit=1",
                systemd);
    }

    static NodeDaemon beltd(boolean systemd) {
        return new NodeDaemon("beltd", "beltd", List.of(NodePaths.SOCKET), "/_ping", systemd);
    }

    /// Applies an action; the daemon is enabled at boot from then on.
    Step run(Action action) {
        return systemd ? new Step.Service(unit, action, true) : new Step.Supervise(name, action);
    }

    Step.WaitFor awaitAnswer() {
        return new Step.WaitFor(
                new Condition.Ping(
                        sockets, ping, systemd ? unitSigns() : supervisedSigns(), evidence()),
                STANDSTILL);
    }

    private String unitSigns() {
        return ShellScript.load(NodeDaemon.class, "systemd-daemon.sh")
                .with("unit", unit)
                .then(SIGNS)
                .text();
    }

    private String supervisedSigns() {
        return ShellScript.load(NodeDaemon.class, "supervised-daemon.sh")
                .with("supervise", NodePaths.SUPERVISE)
                .with("name", name)
                .with("run_dir", NodePaths.RUN_DIR)
                .with("log_dir", NodePaths.LOG_DIR)
                .then(SIGNS)
                .text();
    }

    /// Whole seconds of processor time: they grow for a working process on a busy host, too, but not for a hanging one.
    /// Nor does one hang that waits for a processor or a disk.
    private static final ShellScript SIGNS =
            ShellScript.load(NodeDaemon.class, "daemon-progress.sh");

    private String evidence() {
        return systemd
                ? "journalctl -u " + unit + " -n 5 -o cat --no-pager"
                : "tail -n 5 " + NodePaths.LOG_DIR + "/" + name + ".log";
    }
}
