package belt.client;

import belt.core.ClaimLabel;

/// Which node has a volume's data.
///
/// @param version of the claim, for changes; 0 if it is not stored yet
/// @param hostname the node's, also after it has left
/// @param moving whether its tasks are stopped for a move
public record ClaimSummary(
        String volume, long version, String nodeId, String hostname, boolean moving) {
    static ClaimSummary of(JsonObject claim) {
        return new ClaimSummary(
                claim.text("Volume"),
                claim.number("Version"),
                claim.text("NodeID"),
                claim.text("Hostname"),
                claim.flag("Moving"));
    }

    /// Whether tasks of a service stay with this volume.
    public boolean holds(ServiceSummary service) {
        return !service.mode().startsWith("global")
                && ClaimLabel.names(service.labels(), service.name(), volume);
    }
}
