package belt.client;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// What would even the tasks out over the nodes.
///
/// @param fixed by the name of a service, why its tasks are not moved
public record BalanceSummary(List<Move> moves, Map<String, String> fixed) {
    /// @param task its id
    /// @param name `web.3`
    /// @param target the id of the node `to`
    public record Move(
            String task, String service, String name, String from, String to, String target) {}

    static BalanceSummary of(JsonObject balance) {
        return new BalanceSummary(
                balance.objects("Moves").stream()
                        .map(each ->
                                new Move(
                                        each.text("TaskID"),
                                        each.text("Service"),
                                        each.text("Service") + "." + each.number("Slot"),
                                        each.text("From"),
                                        each.text("To"),
                                        each.text("NodeID")))
                        .toList(),
                new TreeMap<>(balance.textMap("Fixed")));
    }
}
