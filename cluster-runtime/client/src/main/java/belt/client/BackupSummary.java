package belt.client;

import belt.core.json.JsonObject;
import belt.model.backup.VolumeSnapshot;
import java.time.Instant;
import java.util.Optional;

/// The stored results of a volume's backups. Texts are empty where there is nothing to report.
///
/// @param snapshot the id of the last good snapshot
/// @param dataSet the id of the volume identity that the snapshot has
/// @param error of the last run, unless a backup has succeeded since
/// @param pruneError why expired snapshots remain
/// @param hookSkipped whether the snapshot was taken without its `before` command
/// @param provenAt the time of the last snapshot that passed a restore drill
/// @param conditions those of the snapshot; empty if it does not record them
public record BackupSummary(
        String volume,
        String repository,
        String snapshot,
        String dataSet,
        Optional<Instant> time,
        String error,
        Optional<Instant> checkedAt,
        boolean damaged,
        String pruneError,
        boolean hookSkipped,
        Optional<Instant> provenAt,
        String drillError,
        Optional<VolumeSnapshot.Conditions> conditions) {
    public static final BackupSummary NONE = of(JsonObject.empty());

    static BackupSummary of(JsonObject status) {
        return new BackupSummary(
                status.text("Volume"),
                status.text("Repository"),
                status.text("Snapshot"),
                status.text("DataSet"),
                findTime(status, "SnapshotAt"),
                status.text("Error"),
                findTime(status, "CheckedAt"),
                status.flag("Damaged"),
                status.text("PruneError"),
                status.flag("BeforeSkipped"),
                findTime(status, "ProvenAt"),
                status.text("DrillError"),
                Optional.of(
                                new VolumeSnapshot.Conditions(
                                        status.text("Containers").equals("paused"),
                                        status.flag("OwnDisk")))
                        .filter(_ -> status.has("Containers")));
    }

    private static Optional<Instant> findTime(JsonObject status, String name) {
        return status.has(name) ? Optional.of(Instant.parse(status.text(name))) : Optional.empty();
    }
}
