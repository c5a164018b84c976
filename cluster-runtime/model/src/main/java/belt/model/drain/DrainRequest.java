package belt.model.drain;

import belt.model.NodeId;
import java.time.Duration;
import java.util.List;

/// Asks the leader for a {@link Drain}.
///
/// @param name chosen by the client, so that a repeated request starts no second drain
/// @param nodes in the order in which they should be drained
public record DrainRequest(
        String name,
        Drain.Purpose purpose,
        List<NodeId> nodes,
        Duration timeout,
        List<Drain.Reassignment> reassignments) {
    /// A drain is rewritten as a whole, and has to fit in an entry of the log.
    public static final int MAX_NODES = 10_000;

    public DrainRequest {
        nodes = List.copyOf(nodes);
        reassignments = List.copyOf(reassignments);
    }
}
