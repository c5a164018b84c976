package belt.operations.applications.relocation;

import belt.client.ClaimSummary;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.NaturalOrder;
import belt.model.Availability;
import belt.model.ServiceVolumes;
import belt.model.placement.Capacity;
import belt.model.placement.Demand;
import belt.model.placement.Filter;
import belt.model.placement.Requirements;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Claimed volumes that must be on the same node because services connect them, and those services.
public record VolumeGroup(List<String> volumes, List<ServiceVolumes> services) {
    /// Divides volumes into groups.
    public static List<VolumeGroup> partition(
            Collection<String> claimed, Collection<ServiceVolumes> services) {
        var groups = new ArrayList<VolumeGroup>();
        var remaining = new TreeSet<>(claimed);
        while (!remaining.isEmpty()) {
            VolumeGroup group = around(remaining.first(), remaining, services);
            group.volumes().forEach(remaining::remove);
            groups.add(group);
        }
        return groups;
    }

    /// The group that contains a volume.
    public static VolumeGroup around(
            String volume, Collection<String> claimed, Collection<ServiceVolumes> services) {
        var volumes = new ArrayList<>(List.of(volume));
        var users = new LinkedHashSet<ServiceVolumes>();
        for (int i = 0; i < volumes.size(); i++) {
            for (ServiceVolumes service : services) {
                if (service.uses(volumes.get(i)) && users.add(service)) {
                    volumes.addAll(
                            claimed.stream()
                                    .filter(other ->
                                            !volumes.contains(other) && service.uses(other))
                                    .toList());
                }
            }
        }
        return new VolumeGroup(volumes.stream().sorted().toList(), List.copyOf(users));
    }

    VolumeGroup plus(VolumeGroup other) {
        return new VolumeGroup(
                Stream.concat(volumes.stream(), other.volumes.stream()).sorted().toList(),
                Stream.concat(services.stream(), other.services.stream()).toList());
    }

    public List<String> serviceNames() {
        return services.stream().map(ServiceVolumes::service).sorted().toList();
    }

    /// Whether belt claimed every volume by default, and no service claims one explicitly.
    boolean isClaimedByDefault() {
        return volumes.stream()
                .allMatch(volume -> {
                    List<ServiceVolumes> listing =
                            services.stream().filter(each -> each.lists(volume)).toList();
                    return !listing.isEmpty()
                            && listing.stream().allMatch(each -> each.listsByDefault(volume));
                });
    }

    /// Whether a node meets the constraints of all services.
    public boolean allows(PlannedNode node) {
        return services.stream().allMatch(each -> node.findUnmet(each.spec()).isEmpty());
    }

    /// Tests whether a node passes the scheduler's filters for all services, regardless of its tasks.
    Predicate<PlannedNode> suitability() {
        List<Requirements> all =
                services.stream().map(each -> Requirements.of(each.spec())).toList();
        return node -> all.stream().allMatch(each -> Filter.suits(each, node.candidate()));
    }

    /// Whether each service has a node to run on, but no node could run all their tasks, even if it ran nothing else.
    public boolean needsSeveralNodes(List<PlannedNode> nodes) {
        return nodes.stream().noneMatch(node -> fits(node, empty(node)))
                && services.stream()
                        .allMatch(each ->
                                nodes.stream().anyMatch(node -> fits(each, 1, node, empty(node))));
    }

    private static Capacity empty(PlannedNode node) {
        return new Capacity(node.candidate().host());
    }

    /// Whether the node that the scheduler picks for the first service might not suit those that are created later.
    public boolean dependsOnOrder() {
        return services.size() > 1
                && (volumes.size() > 1 || services.stream().anyMatch(VolumeGroup::isRestricted));
    }

    /// The active node with the fewest claims that can run all services next to its other tasks.
    public Optional<NodeSummary> findNode(ClusterClient manager) {
        Predicate<PlannedNode> suitable = suitability();
        var others = new Workload(manager);
        others.services().removeIf(each -> serviceNames().contains(each.name()));
        Map<String, Long> claims =
                manager.volumes().claims().stream()
                        .collect(
                                Collectors.groupingBy(ClaimSummary::nodeId, Collectors.counting()));
        return manager.nodes().list().stream()
                .filter(node -> node.ready() && node.availability() == Availability.ACTIVE)
                .filter(node -> suitable.test(PlannedNode.of(node)))
                .filter(node -> fits(PlannedNode.of(node), others.capacity(PlannedNode.of(node))))
                .min(
                        Comparator.comparing(
                                        (NodeSummary node) -> claims.getOrDefault(node.id(), 0L))
                                .thenComparing(NodeSummary::manager)
                                .thenComparing(NodeSummary::hostname, NaturalOrder.INSTANCE));
    }

    private boolean fits(PlannedNode node, Capacity capacity) {
        return services.stream().allMatch(each -> fits(each, each.maxTasks(), node, capacity));
    }

    private static boolean fits(
            ServiceVolumes service, long tasks, PlannedNode node, Capacity capacity) {
        return Requirements.of(service.spec()).permits(node.candidate())
                && Filter.fill(Demand.of(service.service(), service.spec()), capacity, tasks)
                        == tasks;
    }

    private static boolean isRestricted(ServiceVolumes service) {
        return Demand.of(service.service(), service.spec()).needsRoom()
                || !service.spec().constraints().isEmpty();
    }
}
