package belt.provision;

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
        return """
        s=$(systemctl is-active %1$s)
        [ "$s" = active ] || [ "$s" = activating ] || exit 1
        p=$(systemctl show -p MainPID --value %1$s)
        log=$(journalctl -u %1$s -n 1 -o cat --show-cursor --no-pager 2>/dev/null | tail -n 1)
        """
                        .formatted(unit)
                + SIGNS;
    }

    private String supervisedSigns() {
        return """
        %s status %s | grep -q 'running\\|waiting' || exit 1
        p=0
        read -r p b <%s/%s.child
        log=$(wc -c <%s/%s.log)
        """
                        .formatted(
                                NodePaths.SUPERVISE,
                                name,
                                NodePaths.RUN_DIR,
                                name,
                                NodePaths.LOG_DIR,
                                name)
                + SIGNS;
    }

    /// Whole seconds of processor time: they grow for a working process on a busy host, too, but not for a hanging one.
    /// Nor does one hang that waits for a processor or a disk.
    private static final String SIGNS =
            """
            cpu=$(sed 's/^.*) //' "/proc/$p/stat" 2>/dev/null | awk '{print int(($12 + $13) / 100)}')
            echo "$p"
            busy=$(grep -qs ') [RD] ' "/proc/$p"/task/*/stat && date +%s)
            echo "$cpu $log $busy"
            """;

    private String evidence() {
        return systemd
                ? "journalctl -u " + unit + " -n 5 -o cat --no-pager"
                : "tail -n 5 " + NodePaths.LOG_DIR + "/" + name + ".log";
    }
}
