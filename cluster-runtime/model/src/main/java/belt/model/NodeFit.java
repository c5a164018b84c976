package belt.model;

import java.util.List;

/// Whether a node may run another task of a service.
///
/// @param node a node of the cluster
/// @param hostname its name
/// @param obstacles none if it may
public record NodeFit(NodeId node, String hostname, List<Obstacle> obstacles) {
    public NodeFit {
        obstacles = List.copyOf(obstacles);
    }

    /// A rule of the scheduler that the node fails.
    ///
    /// @param summary the same for all nodes that fail it alike: `512 MiB of memory short`
    /// @param evidence with the node's own values
    /// @param change what lets it pass, to follow "if you"; empty if no setting does
    /// @param shortfall the part of a reservation that is missing, up to 1; 0 for other rules
    /// @param volume the claimed volume that is elsewhere; empty for other rules
    public record Obstacle(
            String summary, String evidence, String change, double shortfall, String volume) {
        public Obstacle(String summary, String evidence, String change, double shortfall) {
            this(summary, evidence, change, shortfall, "");
        }
    }

    /// The evidence of each obstacle.
    public List<String> reasons() {
        return obstacles.stream().map(Obstacle::evidence).toList();
    }
}
