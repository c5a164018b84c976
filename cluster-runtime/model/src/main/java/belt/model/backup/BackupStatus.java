package belt.model.backup;

import belt.model.ResourceAccess;
import belt.model.ResourceType;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The results of a volume's backups to one repository. The resource has the name of the volume.
///
/// @param repositoryId restic's id of the repository; empty until it has been opened
/// @param failure the last failure, unless a backup has succeeded since
/// @param pruneFailure the first of the current series of failures to remove expired snapshots
public record BackupStatus(
        String repository,
        String repositoryId,
        @Nullable VolumeSnapshot lastGood,
        BackupEvent.@Nullable Failed failure,
        BackupEvent.@Nullable Checked check,
        BackupEvent.@Nullable Pruned pruneFailure) {
    public static final ResourceType<BackupStatus> KIND =
            new ResourceType<>("backup-status", BackupStatus.class, ResourceAccess.INTERNAL);

    public static BackupStatus initial(String repository) {
        return new BackupStatus(repository, "", null, null, null, null);
    }

    public BackupStatus after(String volume, BackupEvent event) {
        return switch (event) {
            case BackupEvent.Opened(var id) ->
                    id.equals(repositoryId)
                            ? this
                            : new BackupStatus(repository, id, null, failure, null, null);
            case BackupEvent.Saved(var snapshots) ->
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
                                            pruneFailure))
                            .orElse(this);
            case BackupEvent.Checked checked ->
                    check != null && check.damaged() && !checked.allData()
                            ? this
                            : new BackupStatus(
                                    repository,
                                    repositoryId,
                                    lastGood,
                                    failure,
                                    checked,
                                    pruneFailure);
            case BackupEvent.Pruned pruned ->
                    new BackupStatus(
                            repository,
                            repositoryId,
                            lastGood,
                            failure,
                            check,
                            pruned.error().isEmpty()
                                    ? null
                                    : Objects.requireNonNullElse(pruneFailure, pruned));
            case BackupEvent.Failed failed ->
                    new BackupStatus(
                            repository, repositoryId, lastGood, failed, check, pruneFailure);
        };
    }
}
