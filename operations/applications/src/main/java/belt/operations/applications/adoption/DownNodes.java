package belt.operations.applications.adoption;

import belt.client.ClientProblem;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.model.NodeVolumes;
import belt.model.state.StackReleases;
import belt.operations.access.api.VolumeSurvey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// A node that is down cannot list its containers, so its last report decides whether a new project can start without it.
record DownNodes(ClusterClient manager, List<NodeSummary> nodes, VolumeSurvey survey) {
    /// @throws BeltException.Unreachable if such a node has never reported, or has unused data that may belong to the project
    void requireNoDataOf(NewProject project) {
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
            if (manager.resources().find(StackReleases.KIND, project.name()).isPresent()) {
                return;
            }
            reports = manager.volumes().reported();
        } catch (BeltException.MissingCredentials _) {
            return; // This role can only preview a deployment.
        }
        for (NodeSummary node : down) {
            NodeVolumes report = reports.get(node.id());
            if (report != null) {
                Optional<String> data = project.findData(manager, report);
                if (data.isPresent()) {
                    throw refusal(project.name(), node, "has data in " + data.get());
                }
            } else if (!reports.isEmpty()) {
                throw refusal(project.name(), node, "has never reported its data");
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
}
