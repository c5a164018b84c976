package belt.model.backup;

import belt.model.ResourceAccess;
import belt.model.ResourceType;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The results of a volume's backups to one repository. The resource has the name of the volume.
///
/// @param repositoryId restic's id of the repository; empty until it has been opened
/// @param failure the last failure, unless a backup has succeeded since
/// @param pruneFailure the first of the current series of failures to remove expired snapshots
/// @param proven the last drill that passed
/// @param drillFailure the last drill, if it failed
/// @param drop a drop in size that a restore of `lastGood` would keep
public record BackupStatus(
        String repository,
        String repositoryId,
        @Nullable VolumeSnapshot lastGood,
        BackupEvent.@Nullable Failed failure,
        BackupEvent.@Nullable Checked check,
        BackupEvent.@Nullable Pruned pruneFailure,
        BackupEvent.@Nullable Drilled proven,
        BackupEvent.@Nullable Drilled drillFailure,
        @Nullable SizeDrop drop) {
    public static final ResourceType<BackupStatus> KIND =
            new ResourceType<>(
                    "backup-status",
                    BackupStatus.class,
                    ResourceAccess.of(ResourceAccess.Level.READ, ResourceAccess.Level.LEADER));

    public static BackupStatus initial(String repository) {
        return of(repository, "", null);
    }

    /// The status of a volume that has no backup in a known repository yet.
    public static BackupStatus of(
            String repository, String id, BackupEvent.@Nullable Checked check) {
        return new BackupStatus(repository, id, null, null, check, null, null, null, null);
    }

    public BackupStatus after(String volume, BackupEvent event) {
        return switch (event) {
            case BackupEvent.Opened(var id) ->
                    id.equals(repositoryId)
                            ? this
                            : of(repository, id, null).with(failure, null, null);
            case BackupEvent.Saved(var snapshots, var shrunk) ->
                    snapshots.stream()
                            .filter(each -> each.volume().equals(volume))
                            .findFirst()
                            .map(own ->
                                    new BackupStatus(
                                            repository,
                                            repositoryId,
                                            own,
                                            null,
                                            check,
                                            pruneFailure,
                                            proven,
                                            drillFailure,
                                            shrunk))
                            .orElse(this);
            case BackupEvent.Checked checked ->
                    check != null && check.damaged() && !checked.allData()
                            ? this
                            : with(failure, checked, pruneFailure);
            case BackupEvent.Pruned pruned ->
                    with(
                            failure,
                            check,
                            pruned.error().isEmpty()
                                    ? null
                                    : Objects.requireNonNullElse(pruneFailure, pruned));
            case BackupEvent.Failed failed -> with(failed, check, pruneFailure);
            case BackupEvent.Drilled drill ->
                    new BackupStatus(
                            repository,
                            repositoryId,
                            lastGood,
                            failure,
                            check,
                            pruneFailure,
                            drill.error().isEmpty() ? drill : proven,
                            drill.error().isEmpty() ? null : drill,
                            drop);
        };
    }

    /// The last drill that passed, unless the volume has other data since.
    public Optional<BackupEvent.Drilled> findProof() {
        return Optional.ofNullable(proven)
                .filter(drill -> lastGood != null && lastGood.dataSet().equals(drill.dataSet()));
    }

    private BackupStatus with(
            BackupEvent.@Nullable Failed failed,
            BackupEvent.@Nullable Checked checked,
            BackupEvent.@Nullable Pruned pruned) {
        return new BackupStatus(
                repository,
                repositoryId,
                lastGood,
                failed,
                checked,
                pruned,
                proven,
                drillFailure,
                drop);
    }
}
