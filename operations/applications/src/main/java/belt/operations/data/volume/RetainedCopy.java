package belt.operations.data.volume;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.model.CopyMetadata;
import belt.model.InactiveCopy;
import belt.model.VolumeIdentity;
import java.util.List;

/// A copy of a volume that a node keeps and no task uses: what a move or restore has replaced, or has staged and not activated.
///
/// @param claimed whether the volume's claim may refer to it, as after a cluster restore. Such a copy does not expire
public record RetainedCopy(NodeSummary node, InactiveCopy copy, boolean claimed) {
    /// For messages.
    public static final String RETENTION = CopyMetadata.RETENTION.toDays() + " days";

    public static RetainedCopy require(List<RetainedCopy> all, String id) {
        return all.stream()
                .filter(each -> each.id().equals(id))
                .findFirst()
                .orElseThrow(() ->
                        new BeltException.NotFound(
                                        VolumeProblem.NO_SUCH_COPY,
                                        "no retained copy has the ID '" + id + "'")
                                .withRemedy("belt volume ls --retained"));
    }

    static String notice(String volume, String node) {
        return node
                + " keeps its copy of "
                + volume
                + " for "
                + RETENTION
                + ": belt volume ls --retained";
    }

    public String id() {
        return copy.id();
    }

    public CopyMetadata metadata() {
        return copy.metadata();
    }

    public String volume() {
        return metadata().volume();
    }

    /// @throws BeltException.Conflict if the volume's claim names this copy, or may be about to
    public void requireRemovable(ClusterClient manager) {
        for (ClaimedVolume volume : ClaimedVolume.list(manager)) {
            if (!volume.name().equals(volume())) {
                continue;
            }
            if (volume.claim().moving()) {
                throw new BeltException.Conflict(
                                VolumeProblem.IN_USE,
                                "volume " + volume() + " is being moved or restored")
                        .withRemedy("belt op ls");
            }
            VolumeIdentity identity = volume.claim().identity();
            if (identity != null
                    && (identity.equals(metadata().former())
                            || identity.equals(metadata().staged()))) {
                throw new BeltException.Conflict(
                                VolumeProblem.IN_USE,
                                id() + " is the claimed copy of volume " + volume())
                        .withRemedy(
                                "belt volume move --retained "
                                        + id()
                                        + " "
                                        + volume()
                                        + " "
                                        + node.hostname());
            }
        }
    }
}
