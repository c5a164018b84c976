package belt.model;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A request for the logs that nodes have kept of a service's deleted tasks. Nodes may send more lines than it asks for.
///
/// @param until the time of the last line that is wanted; null = no limit
/// @param tail the lines that are wanted of each slot, counted back from `until`; -1 = all
/// @param except the tasks that the leader still has, by node
public record RetainedLogs(
        ServiceId service, @Nullable Instant until, long tail, Map<NodeId, List<TaskId>> except) {
    /// Begins a reason for an incomplete log. The IDs of the nodes that have nothing but retained logs follow, separated by spaces.
    public static final String UNAVAILABLE = "retained logs are not available from nodes ";

    public RetainedLogs {
        except = Map.copyOf(except);
    }
}
