package belt.engine;

import belt.model.Protocol;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The engine's state of a container.
///
/// @param id 64 hex digits
/// @param name without the leading slash
/// @param phase the engine's state: `created`, `running`, `paused`, `restarting`, `removing`, `exited`, `dead`
/// @param pid its first process, 0 while it does not run
/// @param exitCode 0 while it runs
/// @param error why it could not be started, or that the kernel killed it for lack of memory; empty if neither
/// @param health "starting", "healthy", "unhealthy"; empty without a health check
/// @param check output of the last health check; empty if none
/// @param tty whether it has a terminal, so that its log is one raw stream
/// @param finishedAt when it ended; null before
/// @param labels its labels
/// @param ports the node's ports that are forwarded to it
/// @param startedAt its last start; null if there was none
public record ContainerState(
        String id,
        String name,
        String phase,
        long pid,
        int exitCode,
        String error,
        String health,
        String check,
        boolean tty,
        @Nullable Instant finishedAt,
        Map<String, String> labels,
        List<OpenPort> ports,
        @Nullable Instant startedAt) {
    /// The health from a pause until the checks have a result again.
    public static final String HEALTH_UNKNOWN = "unknown";

    public ContainerState {
        labels = Map.copyOf(labels);
        ports = List.copyOf(ports);
    }

    /// @param target port in the container
    /// @param address address on the node
    /// @param published port on the node
    public record OpenPort(int target, Protocol protocol, String address, int published) {}

    /// Whether it was created but never started.
    public boolean created() {
        return phase.equals("created");
    }

    /// Whether it ran and has ended.
    public boolean ended() {
        return phase.equals("exited") || phase.equals("dead");
    }

    /// Whether it has a health check that has not reported `healthy` yet.
    public boolean awaitsHealth() {
        return !health.isEmpty() && !health.equals("none") && !health.equals("healthy");
    }

    public boolean unhealthy() {
        return health.equals("unhealthy");
    }
}
