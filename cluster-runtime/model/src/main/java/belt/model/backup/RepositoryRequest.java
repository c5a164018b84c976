package belt.model.backup;

import belt.model.ProjectMount;
import belt.model.ResourceAccess;
import belt.model.ResourceType;
import belt.model.ServiceSpec;
import belt.model.TaskOption;
import belt.model.VolumeIdentity;
import belt.model.setting.BackupSettings;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The work of a one-off job that has the secrets of a backup job. Only the cluster knows the password, so clients cannot open a repository.
/// The job has {@link TaskOption#REPOSITORY_REQUEST}. The resource is named after the job's id, and is removed with the job.
///
/// @param fetches empty unless the operation is `FETCH`
/// @param wantedId the beginning of the id of a snapshot to list whatever its age; may be empty
/// @param exports empty unless the operation is `EXPORT`
public record RepositoryRequest(
        BackupSettings settings,
        Operation operation,
        List<Fetch> fetches,
        String wantedId,
        List<VolumeSnapshot> exports) {
    /// Whoever may create the job may also say what it does.
    public static final ResourceType<RepositoryRequest> KIND =
            new ResourceType<>(
                    "repository-request",
                    RepositoryRequest.class,
                    ResourceAccess.of(ResourceAccess.Level.DEPLOY, ResourceAccess.Level.DEPLOY));

    public enum Operation {
        /// Reports the snapshots as {@link SnapshotPage}s.
        LIST,
        /// Stages snapshots as new copies of their volumes.
        FETCH,
        /// Accepts the repository that is at the location now, or creates one.
        NEW_REPOSITORY,
        /// Downloads snapshots to the node, and offers their files to one client of its API.
        EXPORT
    }

    public RepositoryRequest(
            BackupSettings settings, Operation operation, List<Fetch> fetches, String wantedId) {
        this(settings, operation, fetches, wantedId, List.of());
    }

    /// Whether it has a snapshot of a path on a node, which only admins may read.
    public boolean readsNodePath() {
        return Stream.concat(exports.stream(), fetches.stream().map(Fetch::snapshot))
                .anyMatch(snapshot -> ProjectMount.isNodePath(snapshot.volume()));
    }

    /// @param identity that of the staged copy
    /// @param labels for the engine's volume, if it has to be created
    /// @param volume the one that gets the copy; if empty, that of the snapshot
    public record Fetch(
            VolumeSnapshot snapshot,
            VolumeIdentity identity,
            Map<String, String> labels,
            String volume) {
        public Fetch {
            volume = volume.isEmpty() ? snapshot.volume() : volume;
        }
    }

    /// Whether the service exists to carry out a request.
    public static boolean isJob(ServiceSpec spec) {
        return TaskOption.REPOSITORY_REQUEST.isSet(spec.container());
    }
}
