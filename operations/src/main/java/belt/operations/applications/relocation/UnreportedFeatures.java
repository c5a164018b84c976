package belt.operations.applications.relocation;

import belt.client.ClusterClient;
import belt.client.NodeVerdict;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.model.placement.Filter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// For leaders up to 0.3.0, whose node list omits some features. Their placement report shows which nodes lack one. Not thread-safe.
final class UnreportedFeatures {
    private static final List<Filter> FILTERS =
            List.of(
                    Filter.FILES,
                    Filter.NETWORKS,
                    Filter.SETTINGS,
                    Filter.ENCRYPTION,
                    Filter.WIREGUARD);

    private final ClusterClient client;

    /// By service id and host name.
    private final Map<String, Map<String, List<NodeVerdict.Obstacle>>> reports = new HashMap<>();

    UnreportedFeatures(ClusterClient client) {
        this.client = client;
    }

    Optional<Filter> findFailed(PlannedService service, PlannedNode node) {
        if (node.present() == null || node.candidate().host().features() != null) {
            return Optional.empty();
        }
        List<String> summaries =
                reports
                        .computeIfAbsent(service.id(), _ -> read(service.present()))
                        .getOrDefault(node.name(), List.of())
                        .stream()
                        .map(NodeVerdict.Obstacle::summary)
                        .toList();
        return FILTERS.stream()
                .filter(each -> summaries.contains(each.summary(node.candidate())))
                .findFirst();
    }

    private Map<String, List<NodeVerdict.Obstacle>> read(ServiceSummary service) {
        try {
            // A recreated machine shares its name with a node that is down, and is listed first.
            return client.services().placement(service).stream()
                    .collect(
                            Collectors.toMap(
                                    NodeVerdict::hostname,
                                    NodeVerdict::obstacles,
                                    (first, _) -> first));
        } catch (BeltException.NotFound _) {
            return Map.of(); // the service was just removed, or the leader has no such report
        }
    }
}
