package belt.model;

import java.util.List;
import java.util.Map;

/// What would even the tasks out over the nodes.
///
/// @param moves each task at most once
/// @param fixed by the name of a replicated service, why its tasks are not moved
public record Balance(List<Move> moves, Map<String, String> fixed) {
    public Balance {
        moves = List.copyOf(moves);
        fixed = Map.copyOf(fixed);
    }

    /// @param from the host name of its node
    /// @param to that of the node `target`
    public record Move(
            TaskId task,
            ServiceId service,
            String serviceName,
            long slot,
            String from,
            String to,
            NodeId target) {}
}
