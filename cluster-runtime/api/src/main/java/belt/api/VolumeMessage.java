package belt.api;

import belt.model.DiskOrder;
import belt.model.NodeVolumes;
import belt.model.SnapshotCopy;
import belt.model.TaskId;
import belt.model.VolumeClaim;
import belt.model.backup.BackupEvent;
import belt.model.backup.BackupPlan;
import belt.model.backup.RepositoryRequest;
import belt.model.backup.SnapshotPage;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Volume reports, claims and backups.
public sealed interface VolumeMessage extends Message {
    /// ↑ The volumes on the node's disk.
    ///
    /// @param results of the orders in the previous reply
    record VolumeReport(long number, NodeVolumes volumes, List<DiskOrder.Result> results)
            implements VolumeMessage {
        public VolumeReport {
            results = List.copyOf(results);
        }

        public VolumeReport(long number, NodeVolumes volumes) {
            this(number, volumes, List.of());
        }
    }

    /// ↓ Answers a {@link VolumeReport}.
    ///
    /// @param stored false if the report is to be repeated later, because a claim changed meanwhile
    /// @param claims those that name this node or one of its volumes
    /// @param conflicts by volume: why no task may start until the operator has chosen a copy
    /// @param orders those for this node that have no stored result
    /// @param snapshots null from a leader of an older version
    record VolumeClaims(
            long number,
            boolean stored,
            List<VolumeClaim> claims,
            Map<String, String> conflicts,
            List<DiskOrder> orders,
            SnapshotCopy.@Nullable Wanted snapshots)
            implements VolumeMessage {
        public VolumeClaims {
            claims = List.copyOf(claims);
            conflicts = Map.copyOf(conflicts);
            orders = List.copyOf(orders);
        }
    }

    /// ↓ A claim that concerns this node has changed, or it has orders: send a {@link VolumeReport}.
    record ClaimsChanged() implements VolumeMessage {}

    /// ↓ Asks what is on the node's disk now. A node that cannot tell does not answer.
    record ListVolumes(long number) implements VolumeMessage {}

    /// ↑ Answers {@link ListVolumes}.
    record VolumeList(long number, NodeVolumes volumes) implements VolumeMessage {}

    /// ↑ Asks for the plan of a backup task.
    ///
    /// @param event to be stored; null for none
    /// @param lockOwners host names from repository locks
    /// @param page to be stored as the result of the task's request; null for none
    record BackupCall(
            long number,
            TaskId task,
            @Nullable BackupEvent event,
            List<String> lockOwners,
            @Nullable SnapshotPage page)
            implements VolumeMessage {}

    /// ↓ The answer to {@link BackupCall}.
    ///
    /// @param plan null if there is an error
    /// @param running whether each lock owner is running, where that is known
    /// @param request what the task is to do instead of a backup
    record BackupReply(
            long number,
            @Nullable BackupPlan plan,
            Map<String, Boolean> running,
            String error,
            @Nullable RepositoryRequest request)
            implements VolumeMessage {}
}
