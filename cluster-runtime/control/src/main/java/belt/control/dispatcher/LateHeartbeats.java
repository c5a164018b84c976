package belt.control.dispatcher;

import belt.model.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// How late the heartbeats of nodes have come recently: a node that is seen to be slow may be silent for longer. Not
/// thread-safe.
final class LateHeartbeats {
    /// How long a delay counts.
    static final Duration MEMORY = Duration.ofMinutes(5);

    private static final long HARMLESS_NANOS = Duration.ofSeconds(1).toNanos();
    private static final int MARGIN = 8;

    private record Delay(long nanos, long atNanos) {}

    private final Map<NodeId, Delay> longest = new HashMap<>();

    void arrived(NodeId id, long lateNanos, long nowNanos) {
        if (lateNanos > HARMLESS_NANOS && lateNanos * MARGIN >= extraNanos(id, nowNanos)) {
            longest.put(id, new Delay(lateNanos, nowNanos));
        }
    }

    /// What is added to a node's grace period.
    long extraNanos(NodeId id, long nowNanos) {
        Delay delay = longest.get(id);
        return delay == null || nowNanos - delay.atNanos() > MEMORY.toNanos()
                ? 0
                : delay.nanos() * MARGIN;
    }

    void forget(NodeId id) {
        longest.remove(id);
    }
}
