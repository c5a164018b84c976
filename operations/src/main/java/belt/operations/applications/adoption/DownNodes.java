package belt.operations.applications.adoption;

import belt.client.ClientProblem;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.model.LocalVolume;
import belt.model.Mount;
import belt.model.NodeVolumes;
import belt.model.ServiceSpec;
import belt.model.state.StackReleases;
import belt.operations.access.api.VolumeSurvey;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A node that is down cannot list its containers, so its last report decides whether a new project can start without it.
record DownNodes(ClusterClient manager, List<NodeSummary> nodes, VolumeSurvey survey) {
    /// @param hasLocalBinds whether the project mounts paths of its own directory
    /// @throws BeltException.Unreachable if such a node has never reported, or has unused data that may belong to the project
    void requireNoDataOf(String project, Collection<ServiceSpec> services, boolean hasLocalBinds) {
        // A machine that has joined again leaves its former node behind.
        Set<String> downIds =
                survey.down().stream().map(NodeSummary::id).collect(Collectors.toSet());
        Set<String> ready =
                nodes.stream()
                        .filter(node -> node.ready() && !downIds.contains(node.id()))
                        .map(NodeSummary::hostname)
                        .collect(Collectors.toSet());
        List<NodeSummary> down =
                survey.down().stream().filter(node -> !ready.contains(node.hostname())).toList();
        if (down.isEmpty()) {
            return;
        }
        Map<String, NodeVolumes> reports;
        try {
            if (manager.resources().find(StackReleases.KIND, project).isPresent()) {
                return;
            }
            reports = manager.volumes().reported();
        } catch (BeltException.MissingCredentials _) {
            return; // This role can only preview a deployment.
        }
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
        for (NodeSummary node : down) {
            NodeVolumes report = reports.get(node.id());
            if (report != null) {
                Optional<String> data =
                        candidates(project, hasBinds, report)
                                .filter(each -> !used.contains(each))
                                .findFirst();
                if (data.isPresent()) {
                    throw refusal(project, node, "has data in " + data.get());
                }
            } else if (node.knowsVolumes() && !reports.isEmpty()) {
                // A cluster with older nodes may store no reports at all.
                throw refusal(project, node, "has never reported its data");
            }
        }
    }

    private static BeltException refusal(String project, NodeSummary node, String reason) {
        return new BeltException.Unreachable(
                        ClientProblem.UNREACHABLE,
                        "cannot check whether Docker Compose has project %s on %s: the node is down and %s"
                                .formatted(project, node.hostname(), reason))
                .withDetail(
                        "start or repair the node; to deploy without its data, remove it from the cluster")
                .withRemedy("belt why " + node.hostname());
    }

    private static Stream<String> candidates(String project, boolean hasBinds, NodeVolumes report) {
        // Reported paths do not name their project. Any image can declare an anonymous volume.
        return Stream.concat(
                report.volumes().stream()
                        .filter(each ->
                                !each.empty() && each.identity() == null && each.bind() == null)
                        .map(LocalVolume::name)
                        .filter(name -> name.startsWith(project + "_")),
                report.paths().stream().filter(path -> hasBinds || path.endsWith("/_data")));
    }
}
