package belt.operations.data.volume;

import belt.client.ClaimSummary;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.core.ClaimLabel;
import belt.core.NaturalOrder;
import belt.core.Nearest;
import belt.model.LocalVolume;
import belt.model.Mount;
import belt.model.NodeState;
import belt.model.NodeVolumes;
import belt.model.placement.HostGroup;
import belt.model.placement.HostGroups;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A claim with what depends on it.
///
/// @param node empty if it has left the cluster
/// @param services those whose tasks stay with the volume
/// @param companions the other services that share a host with these, and follow the volume to another node
public record ClaimedVolume(
        ClaimSummary claim,
        Optional<NodeSummary> node,
        List<ServiceSummary> services,
        List<ServiceSummary> companions) {
    public static List<ClaimedVolume> list(ClusterClient manager) {
        List<ClaimSummary> claims = manager.volumes().claims();
        if (claims.isEmpty()) {
            return List.of();
        }
        Map<String, NodeSummary> nodes =
                manager.nodes().list().stream()
                        .collect(Collectors.toMap(NodeSummary::id, node -> node));
        List<ServiceSummary> claiming = manager.services().list();
        var groups = new HostGroups(claiming.stream().map(ServiceSummary::spec));
        return claims.stream()
                .map(claim ->
                        new ClaimedVolume(
                                claim,
                                Optional.ofNullable(nodes.get(claim.nodeId())),
                                claiming.stream().filter(claim::holds).toList(),
                                companions(claim, claims, claiming, groups)))
                .toList();
    }

    private static List<ServiceSummary> companions(
            ClaimSummary claim,
            List<ClaimSummary> claims,
            List<ServiceSummary> services,
            HostGroups groups) {
        Set<String> names =
                services.stream()
                        .filter(claim::holds)
                        .flatMap(each -> groups.find(each.name()).stream())
                        .filter(group -> group.volumes().contains(claim.volume()))
                        .flatMap(group -> group.names().stream())
                        .collect(Collectors.toSet());
        return services.stream()
                .filter(each -> names.contains(each.name()) && !claim.holds(each))
                .filter(each ->
                        claims.stream()
                                .noneMatch(other ->
                                        !other.nodeId().equals(claim.nodeId())
                                                && HostGroup.volumesOf(each.spec())
                                                        .contains(other.volume())))
                .toList();
    }

    /// A volume that has no claim yet, and is to be claimed for a node.
    public static ClaimedVolume unclaimed(ClusterClient manager, String name, NodeSummary node) {
        var claim = new ClaimSummary(name, 0, node.id(), node.hostname(), false, null, false);
        return new ClaimedVolume(
                claim,
                Optional.of(node),
                manager.services().list().stream().filter(claim::holds).toList(),
                List.of());
    }

    /// The volumes that a service's task in a slot mounts or claims.
    static List<String> usedBy(ServiceSummary service, long slot) {
        return Stream.concat(
                        service.spec().claims().volumes().stream(),
                        service.spec().container().mounts().stream()
                                .filter(mount -> mount.type().equals("volume"))
                                .map(Mount::source))
                .map(name -> ClaimLabel.filled(name, service.name(), slot))
                .toList();
    }

    /// @throws BeltException.NotFound naming the nearest names
    public static ClaimedVolume require(List<ClaimedVolume> all, String name) {
        return all.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> {
                    List<String> names = all.stream().map(ClaimedVolume::name).toList();
                    String hint =
                            names.stream()
                                    .filter(each -> each.endsWith("_" + name))
                                    .findFirst()
                                    .map(each -> "a stack's volumes are called STACK_NAME: " + each)
                                    .orElseGet(() -> Nearest.hint(name, names));
                    var problem =
                            new BeltException.NotFound(
                                    VolumeProblem.NOT_CLAIMED,
                                    "no volume '" + name + "' is claimed");
                    return (hint.isEmpty() ? problem : problem.withDetail(hint))
                            .withRemedy("belt volume ls");
                });
    }

    public String name() {
        return claim.volume();
    }

    /// Whether a copy is what an earlier move or restore of the same data set has left behind.
    boolean supersedes(LocalVolume copy) {
        return claim.identity() != null
                && copy.identity() != null
                && claim.identity().isNewerThan(copy.identity());
    }

    /// Whether its node can be asked for the data.
    public boolean reachable() {
        return node.filter(each -> each.state() != NodeState.DOWN).isPresent();
    }

    public String state() {
        return claim.moving()
                ? "moving"
                : node.isEmpty()
                        ? "node removed"
                        : !reachable() ? "node down" : services.isEmpty() ? "unused" : "in use";
    }

    /// The same, or how the node's last report differs from the claim.
    public String state(Map<String, NodeVolumes> reports) {
        return claim.moving() || !reachable()
                ? state()
                : ClaimMismatch.find(claim, reports)
                        .map(each -> each.name().toLowerCase(Locale.ROOT))
                        .orElseGet(this::state);
    }

    public List<String> serviceNames() {
        return services.stream().map(ServiceSummary::name).sorted(NaturalOrder.INSTANCE).toList();
    }

    /// The services that are meant to run all the time.
    public List<String> runningServices() {
        return services.stream()
                .filter(each -> !each.isJob() && each.desired() > 0)
                .map(ServiceSummary::name)
                .sorted(NaturalOrder.INSTANCE)
                .toList();
    }
}
