package belt.operations.applications.bind;

import belt.client.ClusterClient;
import belt.core.BeltException;
import belt.model.ProjectMount;
import belt.model.image.FileIndex;
import belt.model.state.StackReleases;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Asks a manager about earlier uploads, once for each question. Used by one thread.
final class ManagerVersions implements StoredVersions {
    private final ClusterClient manager;
    private final Map<String, Optional<FileIndex>> indexes = new HashMap<>();
    private final Map<String, List<ProjectMount>> releases = new HashMap<>();

    ManagerVersions(ClusterClient manager) {
        this.manager = manager;
    }

    @Override
    public Optional<FileIndex> findIndex(String image) {
        try {
            return indexes.computeIfAbsent(image, manager.binds()::findIndex);
        } catch (BeltException.MissingCredentials _) {
            return Optional.empty(); // Such an operator can only preview a deployment.
        }
    }

    @Override
    public List<ProjectMount> released(String project) {
        return releases.computeIfAbsent(
                project,
                _ ->
                        manager
                                .resources()
                                .find(StackReleases.KIND, project)
                                .orElse(StackReleases.NONE)
                                .earlier()
                                .reversed()
                                .stream()
                                .flatMap(release ->
                                        release.specs()
                                                .flatMap(spec ->
                                                        spec.container().projectMounts().stream())
                                                .sorted(
                                                        Comparator.comparingLong(
                                                                        ProjectMount::sequence)
                                                                .reversed()))
                                .toList());
    }
}
