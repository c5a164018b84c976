package belt.model;

import belt.core.ClaimLabel;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Which node has a volume's data. Tasks that mount the volume run there or wait. It outlives their service, as the data does.
///
/// @param volume its name at the engine
/// @param hostname the node's, for when it has left the cluster
/// @param moving while a handover holds it: no task may use the volume
/// @param identity the only copy on which tasks may start; null until the node has reported the volume, and while the node or a manager
///     runs a version without identities
/// @param adopting whether the node has yet to write the identity to whatever it has under the volume's name
public record VolumeClaim(
        String volume,
        Meta meta,
        NodeId node,
        String hostname,
        boolean moving,
        @Nullable VolumeIdentity identity,
        boolean adopting) {
    public static VolumeClaim of(String volume, Node node) {
        return new VolumeClaim(
                volume, Meta.NEW, node.id(), node.description().hostname(), false, null, false);
    }

    public VolumeClaim withMeta(Meta other) {
        return new VolumeClaim(volume, other, node, hostname, moving, identity, adopting);
    }

    public VolumeClaim withMoving(boolean other) {
        return new VolumeClaim(volume, meta, node, hostname, other, identity, adopting);
    }

    /// This claim for a copy that exists on the node.
    public VolumeClaim withIdentity(VolumeIdentity other) {
        return new VolumeClaim(volume, meta, node, hostname, moving, other, false);
    }

    /// This claim for whatever the node has under the volume's name, which is given the identity.
    public VolumeClaim adoptingAs(VolumeIdentity other) {
        return new VolumeClaim(volume, meta, node, hostname, moving, other, true);
    }

    /// Whether the tasks of a service stay with a volume that is claimed.
    public static boolean holds(String volume, ServiceSpec service) {
        return !service.mode().isPerNode()
                && Stream.concat(
                                service.claims().volumes().stream(),
                                service.container().mounts().stream()
                                        .filter(mount -> mount.type().equals("volume"))
                                        .map(Mount::source))
                        .anyMatch(name -> ClaimLabel.matches(name, service.name(), volume));
    }
}
