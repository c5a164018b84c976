package belt.model.backup;

import belt.core.codec.MalformedException;
import belt.core.codec.RecordCodec;
import belt.model.ServiceSpec;
import belt.model.TaskRuntime;
import belt.model.VolumeIdentity;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The work of a one-off job that has the secrets of a backup job. Only the cluster knows the password, so clients cannot open a repository.
///
/// @param fetches empty unless the operation is `FETCH`
/// @param wantedId the beginning of the id of a snapshot to list whatever its age; may be empty
public record RepositoryRequest(
        BackupSettings settings, Operation operation, List<Fetch> fetches, String wantedId) {
    /// The service label that holds the encoded request.
    public static final String LABEL = "belt.backup.request";

    public enum Operation {
        /// Writes a {@link SnapshotListing} to the task's log.
        LIST,
        /// Stages snapshots as new copies of their volumes.
        FETCH,
        /// Accepts the repository that is at the location now, or creates one.
        NEW_REPOSITORY
    }

    /// @param identity that of the staged copy
    /// @param labels for the engine's volume, if it has to be created
    public record Fetch(
            VolumeSnapshot snapshot, VolumeIdentity identity, Map<String, String> labels) {}

    public String encode() {
        return Base64.getEncoder()
                .encodeToString(RecordCodec.of(RepositoryRequest.class).encode(this));
    }

    /// @return empty unless the service has a valid request
    public static Optional<RepositoryRequest> find(ServiceSpec spec) {
        try {
            return Optional.ofNullable(spec.labels().get(LABEL))
                    .filter(_ -> spec.task().runtime() == TaskRuntime.EXEC)
                    .map(text ->
                            RecordCodec.of(RepositoryRequest.class)
                                    .decode(Base64.getDecoder().decode(text)));
        } catch (IllegalArgumentException | MalformedException _) {
            return Optional.empty();
        }
    }
}
