package belt.model.placement;

import belt.model.ServiceVolumes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;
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

    public VolumeGroup plus(VolumeGroup other) {
        return new VolumeGroup(
                Stream.concat(volumes.stream(), other.volumes.stream()).sorted().toList(),
                Stream.concat(services.stream(), other.services.stream()).toList());
    }

    public List<String> serviceNames() {
        return services.stream().map(ServiceVolumes::service).sorted().toList();
    }

    /// Whether belt claimed every volume by default, and no service claims one explicitly.
    public boolean isClaimedByDefault() {
        return volumes.stream()
                .allMatch(volume -> {
                    List<ServiceVolumes> listing =
                            services.stream().filter(each -> each.lists(volume)).toList();
                    return !listing.isEmpty()
                            && listing.stream().allMatch(each -> each.listsByDefault(volume));
                });
    }

    /// Whether a node meets the constraints of all services.
    public boolean allows(Candidate node) {
        return services.stream().allMatch(each -> node.findUnmet(each.spec()).isEmpty());
    }

    /// Tests whether a node passes the scheduler's filters for all services, regardless of its tasks.
    public Predicate<Candidate> suitability() {
        List<Requirements> all =
                services.stream().map(each -> Requirements.of(each.spec())).toList();
        return node -> all.stream().allMatch(each -> Filter.suits(each, node));
    }

    /// Whether each service has a node to run on, but no node could run all their tasks, even if it ran nothing else.
    public boolean needsSeveralNodes(List<Candidate> nodes) {
        return nodes.stream().noneMatch(node -> fits(node, empty(node)))
                && services.stream()
                        .allMatch(each ->
                                nodes.stream().anyMatch(node -> fits(each, 1, node, empty(node))));
    }

    private static Capacity empty(Candidate node) {
        return new Capacity(node.host());
    }

    /// Whether the node that the scheduler picks for the first service might not suit those that are created later.
    public boolean dependsOnOrder() {
        return services.size() > 1
                && (volumes.size() > 1 || services.stream().anyMatch(VolumeGroup::isRestricted));
    }

    /// Whether all tasks fit in what is left on a node. Reserves that room.
    public boolean fits(Candidate node, Capacity capacity) {
        return services.stream().allMatch(each -> fits(each, each.maxTasks(), node, capacity));
    }

    private static boolean fits(
            ServiceVolumes service, long tasks, Candidate node, Capacity capacity) {
        return Requirements.of(service.spec()).permits(node)
                && Filter.fill(Demand.of(service.service(), service.spec()), capacity, tasks)
                        == tasks;
    }

    private static boolean isRestricted(ServiceVolumes service) {
        return Demand.of(service.service(), service.spec()).needsRoom()
                || !service.spec().constraints().isEmpty();
    }
}
