package belt.client;

import belt.core.ClaimLabel;
import belt.model.VolumeIdentity;
import java.util.stream.Stream;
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
        return !service.mode().startsWith("global")
                && Stream.concat(
                                ClaimLabel.written(service.labels()).stream(),
                                service.spec().objects(ServiceField.container("Mounts")).stream()
                                        .filter(mount -> mount.text("Type").equals("volume"))
                                        .map(mount -> mount.text("Source")))
                        .anyMatch(name -> ClaimLabel.matches(name, service.name(), volume));
    }
}
