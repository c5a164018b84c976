package belt.model;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// A complete retained copy that a node has made for a deployment.
///
/// @param taken the moment that it shows
/// @param pause for how long the containers were paused
public record SnapshotCopy(String id, Instant taken, Duration pause, long bytes) {
    /// The copies that the leader still wants on a node, including those that it has just ordered.
    ///
    /// @param incarnation that of the cluster. A restored cluster does not know the later copies, so they only expire
    public record Wanted(String incarnation, List<String> ids) {}
}
