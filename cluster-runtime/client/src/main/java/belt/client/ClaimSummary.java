package belt.client;

import belt.core.json.JsonObject;
import belt.model.NodeVolumes;
import belt.model.VolumeClaim;
import belt.model.VolumeIdentity;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Which node has a volume's data.
///
/// @param version of the claim, for changes; 0 if it is not stored yet
/// @param hostname the node's, also after it has left
/// @param moving whether its tasks are stopped for a move
/// @param identity see {@link belt.model.VolumeClaim}
/// @param adopting whether the node has yet to write the identity to the volume
public record ClaimSummary(
        String volume,
        long version,
        String nodeId,
        String hostname,
        boolean moving,
        @Nullable VolumeIdentity identity,
        boolean adopting) {
    static ClaimSummary of(JsonObject claim) {
        return new ClaimSummary(
                claim.text("Volume"),
                claim.number("Version"),
                claim.text("NodeID"),
                claim.text("Hostname"),
                claim.flag("Moving"),
                VolumeDocuments.identity(claim),
                claim.flag("Adopting"));
    }

    /// Whether tasks of a service stay with this volume.
    public boolean holds(ServiceSummary service) {
        return VolumeClaim.holds(volume, service.spec());
    }

    /// The other nodes that have the claimed copy or a later one, as after a cluster restore, or after a machine has joined with a new id.
    /// The node with the newest copy comes first.
    ///
    /// @param reports by node id
    public List<String> successors(Map<String, NodeVolumes> reports) {
        return reports.entrySet().stream()
                .filter(each ->
                        !each.getKey().equals(nodeId)
                                && each.getValue()
                                        .find(volume)
                                        .filter(copy -> copy.continues(identity))
                                        .isPresent())
                .sorted(
                        Comparator.<Map.Entry<String, NodeVolumes>>comparingLong(
                                        each -> -each.getValue().generationOf(volume))
                                .thenComparing(Map.Entry.comparingByKey()))
                .map(Map.Entry::getKey)
                .toList();
    }
}
