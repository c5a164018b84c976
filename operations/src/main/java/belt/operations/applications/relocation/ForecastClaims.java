package belt.operations.applications.relocation;

import belt.client.ClaimSummary;
import belt.client.ServiceSummary;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.placement.HostGroup;
import belt.model.placement.HostGroups;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The stored claims in a {@link Forecast}, and the services that they bind before and after the change. Not thread-safe.
final class ForecastClaims {
    private final Map<String, ClaimSummary> claims = new TreeMap<>();

    /// By service name.
    private final Map<String, ServiceVolumes> before = new HashMap<>();

    private final Map<String, ServiceVolumes> after = new TreeMap<>();
    private final Map<String, String> reassigned = new HashMap<>();
    private boolean moving;
    private @Nullable HostGroups hostGroups;

    ForecastClaims(List<ClaimSummary> stored, Collection<ServiceSummary> services) {
        stored.forEach(claim -> claims.put(claim.volume(), claim));
        services.forEach(each -> before.put(each.name(), new ServiceVolumes(each.spec())));
        after.putAll(before);
    }

    /// Creates or updates a service. Like the leader, this releases a claim when the last service stops listing it.
    ///
    /// @return the ids of the nodes that have its volumes
    List<String> put(ServiceSpec spec) {
        hostGroups = null;
        var service = new ServiceVolumes(spec);
        ServiceVolumes former = after.put(service.service(), service);
        if (former != null) {
            claims.keySet()
                    .removeIf(volume ->
                            former.lists(volume)
                                    && service.mounts(volume)
                                    && after.values().stream()
                                            .noneMatch(each -> each.lists(volume)));
        }
        return claims.values().stream()
                .filter(claim -> service.uses(claim.volume()))
                .map(ClaimSummary::nodeId)
                .toList();
    }

    void removeService(String name) {
        after.remove(name);
        hostGroups = null;
    }

    /// Whether the claimed volumes of drained nodes go along with their tasks.
    boolean moving() {
        return moving;
    }

    void moving(boolean moves) {
        moving = moves;
    }

    void release(String volume) {
        claims.remove(volume);
    }

    Optional<ClaimSummary> find(String volume) {
        return Optional.ofNullable(claims.get(volume));
    }

    /// The claims for a volume or a node path. Several projects can claim the same path.
    Stream<ClaimSummary> of(LocalMount mount) {
        return Stream.concat(
                find(mount.source()).stream(), claims.values().stream().filter(mount::isPathOf));
    }

    List<ClaimSummary> on(PlannedNode node) {
        return claims.values().stream().filter(claim -> claim.nodeId().equals(node.key())).toList();
    }

    Optional<HostGroup> findHostGroup(String service) {
        if (hostGroups == null) {
            hostGroups = new HostGroups(after.values().stream().map(ServiceVolumes::spec));
        }
        return hostGroups.find(service);
    }

    /// The id of the node on which the first replica of a service has a claimed volume.
    Optional<String> findDataNode(ServiceSpec spec) {
        return HostGroup.volumesOf(spec).stream()
                .flatMap(volume -> find(volume).stream())
                .map(claim -> reassigned.getOrDefault(claim.volume(), claim.nodeId()))
                .findFirst();
    }

    /// The claims of services that share a host form one group.
    List<VolumeGroup> groupsOn(PlannedNode node) {
        var groups = new LinkedHashMap<List<String>, VolumeGroup>();
        for (VolumeGroup group :
                VolumeGroup.partition(
                        on(node).stream().map(ClaimSummary::volume).toList(), after.values())) {
            groups.merge(
                    group.serviceNames().stream()
                            .flatMap(name -> findHostGroup(name).stream())
                            .findFirst()
                            .map(HostGroup::volumes)
                            .orElse(group.volumes()),
                    group,
                    VolumeGroup::plus);
        }
        return List.copyOf(groups.values());
    }

    /// Records that a claim goes to another node.
    void reassign(String volume, PlannedNode target) {
        reassigned.put(volume, target.key());
    }

    /// Whether a task has a volume that is claimed on a node.
    boolean binds(String service, PlacedTask task, PlannedNode node) {
        ServiceVolumes volumes = after.get(service);
        return volumes != null
                && on(node).stream()
                        .anyMatch(claim -> volumes.usedIn(task.slot()).contains(claim.volume()));
    }

    /// Whether a task has a volume that is claimed on any node.
    boolean binds(String service, PlacedTask task) {
        ServiceVolumes volumes = after.get(service);
        return volumes != null
                && volumes.usedIn(task.slot()).stream().anyMatch(claims::containsKey);
    }

    /// Finds a service whose new spec excludes the node of one of its volumes.
    ///
    /// @param target the node to suggest for the volume
    Optional<Relocation.Conflict> findConflict(VolumeGroup group, PlannedNode node, String target) {
        for (ServiceVolumes service : group.services()) {
            Optional<String> unmet = node.findUnmet(service.spec());
            ServiceVolumes former = before.get(service.service());
            for (String volume : group.volumes()) {
                boolean isNew =
                        former == null
                                || !former.uses(volume)
                                || node.findUnmet(former.spec()).isEmpty();
                if (unmet.isPresent() && isNew && service.needs(volume)) {
                    return Optional.of(
                            new Relocation.Conflict(
                                    service.service(), unmet.get(), volume, node.name(), target));
                }
            }
        }
        return Optional.empty();
    }
}
