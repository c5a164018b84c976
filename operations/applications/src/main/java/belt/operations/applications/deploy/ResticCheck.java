package belt.operations.applications.deploy;

import belt.client.ClaimSummary;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.model.Availability;
import belt.model.NodeDescription;
import belt.model.ServiceSpec;
import belt.operations.applications.service.ServiceProblem;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Finds the nodes on which a backup could run, but that cannot get a working restic.
public final class ResticCheck {
    private ResticCheck() {}

    /// @return their host names
    public static List<String> findNodes(
            ClusterClient manager, Supplier<Collection<ServiceSpec>> services) {
        List<NodeSummary> lacking =
                manager.nodes().list().stream()
                        .filter(node ->
                                node.description()
                                        .features()
                                        .contains(NodeDescription.LACKS_RESTIC))
                        .toList();
        return lacking.isEmpty()
                ? List.of()
                : affected(
                        lacking,
                        volumesOf(services.get()),
                        manager.volumes().claims().stream()
                                .collect(
                                        Collectors.toMap(
                                                ClaimSummary::volume, ClaimSummary::nodeId)));
    }

    private static List<String> volumesOf(Collection<ServiceSpec> services) {
        return services.stream().flatMap(each -> each.settings().backupVolume().stream()).toList();
    }

    /// A volume without a claim can go to any active node.
    ///
    /// @param claims the id of each claimed volume's node
    private static List<String> affected(
            List<NodeSummary> lacking, List<String> volumes, Map<String, String> claims) {
        return lacking.stream()
                .filter(node ->
                        volumes.stream()
                                .anyMatch(volume ->
                                        claims.containsKey(volume)
                                                ? node.id().equals(claims.get(volume))
                                                : node.ready()
                                                        && node.availability()
                                                                == Availability.ACTIVE))
                .map(NodeSummary::hostname)
                .sorted()
                .toList();
    }

    public static String describe(List<String> nodes) {
        return "backups need restic 0.11 or later, which belt cannot install on "
                + String.join(", ", nodes);
    }

    static void require(ClusterClient manager, Collection<ServiceSpec> services) {
        List<String> nodes =
                volumesOf(services).isEmpty() ? List.of() : findNodes(manager, () -> services);
        if (!nodes.isEmpty()) {
            throw new BeltException.Refused(ServiceProblem.NO_RESTIC, describe(nodes))
                    .withDetail(
                            "enable the EPEL repository there, or install restic as /usr/local/bin/restic")
                    .withRemedy("belt ssh " + nodes.getFirst());
        }
    }
}
