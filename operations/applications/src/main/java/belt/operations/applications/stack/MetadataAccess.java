package belt.operations.applications.stack;

import belt.client.ClusterClient;
import belt.client.NetworkSummary;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.model.NetworkAttachmentConfig;
import belt.model.NetworkSpec;
import belt.model.ServiceSpec;
import belt.operations.access.api.Apis;
import belt.provider.Machine;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the services that a change puts on a network whose traffic a node cannot keep from its cloud's metadata service.
public final class MetadataAccess {
    private static final String ALLOWED = "belt.metadata";
    private static final Set<String> CLOUDS = Set.of("aws", "digitalocean", "hetzner");
    private static final Set<String> UNFILTERED = Set.of("host", "macvlan", "ipvlan");

    private MetadataAccess() {}

    /// Reads the cluster only if it has machines at a cloud. The result is for {@link RouteExposure#confirmEntrances}.
    ///
    /// @param created the networks that the change creates or replaces
    public static List<String> opened(
            Apis apis, List<ServiceSpec> stored, List<NetworkSpec> created)
            throws InterruptedException {
        List<String> machines =
                apis.machines().stream()
                        .filter(machine -> CLOUDS.contains(machine.provider()))
                        .map(Machine::name)
                        .toList();
        if (machines.isEmpty()
                || stored.stream().allMatch(spec -> spec.task().networks().isEmpty())) {
            return List.of();
        }
        ClusterClient manager = apis.recentManager();
        var before = new HashMap<String, String>();
        for (NetworkSummary network : manager.networks().list()) {
            before.put(network.id(), network.driver());
            before.put(network.name(), network.driver());
        }
        var after = new HashMap<>(before);
        created.forEach(network -> after.put(network.name(), network.driver()));
        if (stored.stream().allMatch(spec -> unfiltered(spec, after).findAny().isEmpty())) {
            return List.of();
        }
        Map<String, NodeSummary> nodes = apis.machineNodes(manager.nodes().list()).byName();
        boolean allowed =
                machines.stream()
                        .flatMap(name -> Stream.ofNullable(nodes.get(name)))
                        .allMatch(node -> "true".equals(node.spec().labels().get(ALLOWED)));
        return allowed
                ? List.of()
                : opened(
                        manager.services().list().stream().map(ServiceSummary::spec).toList(),
                        before,
                        stored,
                        after);
    }

    /// A service that is on such a network already is not listed, so consent is needed only once.
    ///
    /// @param before the drivers of the networks, by name and by id; `after` is the same after the change
    static List<String> opened(
            List<ServiceSpec> current,
            Map<String, String> before,
            List<ServiceSpec> stored,
            Map<String, String> after) {
        Set<String> known =
                current.stream()
                        .filter(spec -> unfiltered(spec, before).findAny().isPresent())
                        .map(ServiceSpec::name)
                        .collect(Collectors.toSet());
        return stored.stream()
                .filter(spec -> !known.contains(spec.name()))
                .flatMap(spec ->
                        unfiltered(spec, after)
                                .limit(1)
                                .map(driver ->
                                        "the cloud's metadata service through the %s network of %s"
                                                .formatted(driver, spec.name())))
                .toList();
    }

    private static Stream<String> unfiltered(ServiceSpec spec, Map<String, String> drivers) {
        return spec.task().networks().stream()
                .map(NetworkAttachmentConfig::target)
                .map(target -> target.equals("host") ? target : drivers.getOrDefault(target, ""))
                .filter(UNFILTERED::contains);
    }
}
