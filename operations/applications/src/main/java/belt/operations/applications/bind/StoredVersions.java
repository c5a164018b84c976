package belt.operations.applications.bind;

import belt.model.ProjectMount;
import belt.model.image.FileIndex;
import java.util.List;
import java.util.Optional;

/// What the cluster stores of earlier uploads.
interface StoredVersions {
    /// For a cluster that does not exist yet.
    StoredVersions NONE = new StoredVersions() {};

    default Optional<FileIndex> findIndex(String image) {
        return Optional.empty();
    }

    /// The mounts in a project's saved releases, which outlast `compose down`; the most recent first.
    default List<ProjectMount> released(String project) {
        return List.of();
    }
}
