package belt.operations.data.volume;

import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.model.CopyMetadata;
import java.util.ArrayList;
import java.util.List;

/// Makes retained copies on one node the content of their volumes again. What they replace is retained in turn.
///
/// @param volumes in the order of their copies
public record VolumeRevert(
        List<ClaimedVolume> volumes, List<RetainedCopy> copies, NodeSummary node) {
    /// @param group the volume that the operator named, followed by those that must be on the same node
    /// @param ids of the copies
    /// @throws BeltException.Refused unless the copies leave all of the group on the node
    public static VolumeRevert plan(
            List<ClaimedVolume> group, NodeSummary node, List<String> ids, List<RetainedCopy> all) {
        List<RetainedCopy> copies =
                ids.stream().distinct().map(id -> RetainedCopy.require(all, id)).toList();
        var volumes = new ArrayList<ClaimedVolume>();
        for (RetainedCopy copy : copies) {
            ClaimedVolume volume =
                    group.stream()
                            .filter(each -> each.name().equals(copy.volume()))
                            .findFirst()
                            .orElse(null);
            if (volume == null || !copy.node().id().equals(node.id())) {
                throw refused(
                        copy.id()
                                + " is a copy of volume "
                                + copy.volume()
                                + " on "
                                + copy.node().hostname());
            }
            if (copy.metadata().state() == CopyMetadata.State.INCOMPLETE) {
                throw refused("copy " + copy.id() + " is incomplete");
            }
            if (volumes.contains(volume)) {
                throw refused("--retained names two copies of volume " + volume.name());
            }
            VolumeMove.requireRestarts(volume);
            volumes.add(volume);
        }
        for (ClaimedVolume volume : group) {
            if (!volumes.contains(volume)
                    && (volume.equals(group.getFirst())
                            || !volume.claim().nodeId().equals(node.id()))) {
                throw refused(
                        "the volumes of a task move together, so --retained must also name a copy of volume "
                                + volume.name()
                                + " on "
                                + node.hostname());
            }
        }
        return new VolumeRevert(volumes, copies, node);
    }

    private static BeltException refused(String message) {
        return new BeltException.Refused(VolumeProblem.CANNOT_MOVE, message)
                .withRemedy("belt volume ls --retained");
    }
}
