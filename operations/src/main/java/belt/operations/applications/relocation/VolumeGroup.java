package belt.operations.applications.relocation;

import belt.client.ClaimSummary;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.core.NaturalOrder;
import belt.model.Availability;
import belt.model.ServiceVolumes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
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
        return placements().allMatch(each -> each.allows(node));
    }

    /// Whether each service has a node to run on, but no node could run all their tasks, even if it ran nothing else.
    public boolean needsSeveralNodes(List<PlannedNode> nodes) {
        return nodes.stream().noneMatch(node -> fits(node, List.of()))
                && placements()
                        .allMatch(each ->
                                nodes.stream()
                                        .anyMatch(node ->
                                                each.allows(node)
                                                        && each.findShortage(node, List.of(), 0)
                                                                .isEmpty()));
    }

    /// Whether the node that the scheduler picks for the first service might not suit those that are created later.
    public boolean dependsOnOrder() {
        return services.size() > 1
                && (volumes.size() > 1
                        || placements()
                                .anyMatch(
                                        each -> each.needsRoom() || !each.constraints().isEmpty()));
    }

    /// The active node with the fewest claims that can run all services next to its other tasks.
    public Optional<NodeSummary> findNode(ClusterClient manager) {
        var others = new HashMap<String, Placement>();
        for (ServiceSummary service : manager.services().list()) {
            Placement placement = Placement.of(service.spec());
            if (placement.needsRoom() && !serviceNames().contains(service.name())) {
                others.put(service.id(), placement);
            }
        }
        var tasks = new TaskPlaces(manager);
        tasks.read("service", others.keySet());
        Map<String, Long> claims =
                manager.volumes().claims().stream()
                        .collect(
                                Collectors.groupingBy(ClaimSummary::nodeId, Collectors.counting()));
        return manager.nodes().list().stream()
                .filter(node -> node.ready() && node.availability() == Availability.ACTIVE)
                .filter(node -> !node.engineVersion().isEmpty())
                .filter(node ->
                        fits(
                                PlannedNode.of(node),
                                tasks.live(node.id()).stream()
                                        .map(task ->
                                                Objects.requireNonNull(
                                                        others.get(task.serviceId())))
                                        .toList()))
                .min(
                        Comparator.comparing(
                                        (NodeSummary node) -> claims.getOrDefault(node.id(), 0L))
                                .thenComparing(NodeSummary::manager)
                                .thenComparing(NodeSummary::hostname, NaturalOrder.INSTANCE));
    }

    private boolean fits(PlannedNode node, List<Placement> otherTasks) {
        if (!allows(node)) {
            return false;
        }
        var present = new ArrayList<>(otherTasks);
        for (ServiceVolumes service : services) {
            Placement placement = Placement.of(service.spec());
            long count = placement.needsRoom() ? service.maxTasks() : 0;
            for (long placed = 0; placed < count; placed++) {
                if (placement.findShortage(node, present, placed).isPresent()) {
                    return false;
                }
                present.add(placement);
            }
        }
        return true;
    }

    private Stream<Placement> placements() {
        return services.stream().map(each -> Placement.of(each.spec()));
    }
}
