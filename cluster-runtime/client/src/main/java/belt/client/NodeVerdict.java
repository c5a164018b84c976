package belt.client;

import belt.core.json.JsonObject;
import java.util.List;

/// Whether a node may run another task of a service.
///
/// @param hostname the node's name
/// @param obstacles none if it may
public record NodeVerdict(String hostname, List<Obstacle> obstacles) {
    public NodeVerdict {
        obstacles = List.copyOf(obstacles);
    }

    /// @param summary the same for all nodes that fail a rule alike
    /// @param evidence with the node's own values
    /// @param change what lets it pass, to follow "if you"; may be empty
    /// @param volume the claimed volume that is elsewhere; empty for other rules
    public record Obstacle(String summary, String evidence, String change, String volume) {}

    static NodeVerdict of(JsonObject verdict) {
        return new NodeVerdict(
                verdict.text("Hostname"),
                verdict.objects("Obstacles").stream()
                        .map(each ->
                                new Obstacle(
                                        each.text("Summary"),
                                        each.text("Evidence"),
                                        each.text("Change"),
                                        each.text("Volume")))
                        .toList());
    }

    public List<String> reasons() {
        return obstacles.stream().map(Obstacle::evidence).toList();
    }
}
