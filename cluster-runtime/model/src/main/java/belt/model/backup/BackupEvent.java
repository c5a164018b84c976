package belt.model.backup;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a node reports to the leader during a backup.
public sealed interface BackupEvent {
    /// The repository exists and has this id.
    record Opened(String repositoryId) implements BackupEvent {}

    /// The snapshots are complete and the repository passed its check.
    ///
    /// @param drop the first of {@link SnapshotListing#dropsBefore}; null if there is none
    record Saved(List<VolumeSnapshot> snapshots, @Nullable SizeDrop drop) implements BackupEvent {
        public Saved(List<VolumeSnapshot> snapshots) {
            this(snapshots, null);
        }
    }

    /// A check read stored data, or found damage.
    ///
    /// @param allData whether it read all data, which is the only way to rule out earlier damage
    record Checked(Instant time, boolean damaged, boolean allData) implements BackupEvent {}

    /// @param error why expired snapshots were not removed; empty if they were
    record Pruned(Instant time, String error) implements BackupEvent {}

    record Failed(Instant time, String error) implements BackupEvent {}

    /// A snapshot was restored and the service's health check was run on it.
    ///
    /// @param time that of the snapshot
    /// @param error empty if the check passed
    record Drilled(Instant time, String dataSet, String error) implements BackupEvent {}
}
