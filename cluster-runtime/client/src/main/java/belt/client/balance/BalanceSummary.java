package belt.client.balance;

import java.util.List;
import java.util.Map;

/// What would even the tasks out over the nodes.
///
/// @param fixed by the name of a service, why its tasks are not moved
public record BalanceSummary(List<Move> moves, Map<String, String> fixed) {
    /// @param task its id
    /// @param target the id of the node `to`
    public record Move(
            String task, String service, long slot, String from, String to, String target) {}
}
