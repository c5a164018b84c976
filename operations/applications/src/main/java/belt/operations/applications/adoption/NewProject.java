package belt.operations.applications.adoption;

import belt.client.ClusterClient;
import belt.model.LocalVolume;
import belt.model.Mount;
import belt.model.NodeVolumes;
import belt.model.ServiceSpec;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A project that has no services in the cluster, so Docker Compose may have its data on a node.
///
/// @param hasLocalBinds whether it mounts paths of its own directory
record NewProject(String name, Collection<ServiceSpec> services, boolean hasLocalBinds) {
    /// A volume or path in a node's report that no service uses, and that may belong to the project.
    Optional<String> findData(ClusterClient manager, NodeVolumes report) {
        Set<String> used =
                manager.services().list().stream()
                        .flatMap(service -> service.spec().container().mounts().stream())
                        .map(Mount::source)
                        .collect(Collectors.toSet());
        boolean hasBinds =
                hasLocalBinds
                        || services.stream()
                                .flatMap(service -> service.container().mounts().stream())
                                .anyMatch(mount -> !mount.isNamedVolume() && mount.mayHoldData());
        // Reported paths do not name their project. Any image can declare an anonymous volume.
        return Stream.concat(
                        report.volumes().stream()
                                .filter(each ->
                                        !each.empty()
                                                && each.identity() == null
                                                && each.bind() == null)
                                .map(LocalVolume::name)
                                .filter(volume -> volume.startsWith(name + "_")),
                        report.paths().stream().filter(path -> hasBinds || path.endsWith("/_data")))
                .filter(each -> !used.contains(each))
                .findFirst();
    }
}
