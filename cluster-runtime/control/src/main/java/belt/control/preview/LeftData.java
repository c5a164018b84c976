package belt.control.preview;

import belt.model.LocalVolume;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.NodeState;
import belt.model.NodeVolumes;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.Task;
import belt.model.TaskState;
import belt.model.VolumeClaim;
import belt.model.VolumeIdentity;
import belt.model.placement.LocalMount;
import belt.model.preview.Preview;
import belt.store.View;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Collects the data that stays behind, and what is on deleted disks.
final class LeftData {
    private final ClusterCopy copy;
    private final View view;
    private final Map<String, ServiceSpec> present;
    private final boolean movesVolumes;
    private final Set<Preview.Data> left = new LinkedHashSet<>();
    private final List<Preview.DeletedDisk> disks = new ArrayList<>();
    private final Set<String> recreated = new HashSet<>();
    private final Map<Node, NodeVolumes> deleted = new LinkedHashMap<>();

    // as they were before the tasks began to move
    private final Map<String, VolumeClaim> claims = new TreeMap<>();
    private Map<NodeId, List<VolumeClaim>> claimsByNode = Map.of();

    /// @param present the services of the real cluster, by name
    LeftData(ClusterCopy copy, Map<String, ServiceSpec> present, boolean movesVolumes) {
        this.copy = copy;
        this.view = copy.view();
        this.present = present;
        this.movesVolumes = movesVolumes;
    }

    List<Preview.Data> left() {
        return List.copyOf(left);
    }

    List<Preview.DeletedDisk> disks() {
        return disks;
    }

    /// Whether the real cluster has the service too.
    boolean exists(ServiceSpec spec) {
        return present.containsKey(spec.name());
    }

    /// Call this each time before tasks move.
    void noteClaims() {
        claims.clear();
        view.claims().forEach(claim -> claims.put(claim.volume(), claim));
        claimsByNode = claims.values().stream().collect(Collectors.groupingBy(VolumeClaim::node));
    }

    /// Without the volumes that are recreated elsewhere.
    List<VolumeClaim> claimsOn(Node node) {
        return claimsByNode.getOrDefault(node.id(), List.of()).stream()
                .filter(claim -> !recreated.contains(claim.volume()))
                .toList();
    }

    /// The volume is filled again on another node.
    void recreate(String volume) {
        recreated.add(volume);
    }

    void leave(LocalMount mount, String service, Node node) {
        left.add(new Preview.Data(mount, service, node.description().hostname()));
    }

    /// A task continues on another node. One that only the preview has placed has written nothing.
    void leave(Task task, Node node) {
        ServiceSpec spec =
                view.service(task.serviceId())
                        .map(each -> present.get(each.spec().name()))
                        .orElse(null);
        if (spec != null && task.number() != 0 && copy.isOriginal(task)) {
            copy.mounts(task, node)
                    .filter(mount ->
                            !recreated.contains(mount.source()) && !isMoved(mount, spec, node))
                    .forEach(mount ->
                            left.add(
                                    new Preview.Data(
                                            mount,
                                            spec.name(),
                                            node.description().hostname(),
                                            isClaimedElsewhere(mount, spec, node))));
        }
    }

    /// Several projects can claim the same path of a node.
    private boolean isClaimedElsewhere(LocalMount mount, ServiceSpec spec, Node node) {
        return claims.values().stream()
                .filter(claim ->
                        claim.volume().equals(mount.source()) || mount.isPathOf(claim.volume()))
                .anyMatch(claim ->
                        VolumeClaim.holds(claim.volume(), spec) && !claim.node().equals(node.id()));
    }

    /// Whether a volume has left a node, or will.
    private boolean isMoved(LocalMount mount, ServiceSpec spec, Node node) {
        VolumeClaim claim = claims.get(mount.source());
        return claim != null
                && VolumeClaim.holds(claim.volume(), spec)
                && (claim.node().equals(node.id()) ? movesVolumes : !hasOtherData(node, claim));
    }

    /// Whether a node still has the data that a claim left behind when it was reassigned without a copy.
    private boolean hasOtherData(Node node, VolumeClaim claim) {
        VolumeIdentity claimed = claim.identity();
        LocalVolume own = view.copies(claim.volume()).get(node.id());
        return claimed != null
                && own != null
                && !own.empty()
                && (own.identity() == null || !own.identity().id().equals(claimed.id()));
    }

    /// A node that leaves also takes along what ended tasks have written, and the data of services that can only have run there.
    void abandon(Node node, List<Node> remaining) {
        List<Service> services =
                view.services().stream().filter(each -> exists(each.spec())).toList();
        for (VolumeClaim claim : movesVolumes ? List.<VolumeClaim>of() : claimsOn(node)) {
            String user =
                    services.stream()
                            .map(each -> Objects.requireNonNull(present.get(each.spec().name())))
                            .filter(spec -> VolumeClaim.holds(claim.volume(), spec))
                            .min(Comparator.comparing(ServiceSpec::job))
                            .map(ServiceSpec::name)
                            .orElse("");
            leave(new LocalMount("volume", claim.volume()), user, node);
        }
        Map<ServiceId, List<Task>> started =
                view.tasksOn(node.id()).stream()
                        .filter(task -> task.state() != TaskState.REJECTED)
                        .collect(Collectors.groupingBy(Task::serviceId));
        List<Node> members = remaining.stream().filter(each -> !copy.isJoining(each)).toList();
        for (Service service : services) {
            List<Task> own = started.getOrDefault(service.id(), List.of());
            own.forEach(task -> leave(task, node));
            if (own.isEmpty() && copy.isPinned(service.spec(), node, members)) {
                String name = service.spec().name();
                LocalMount.in(Objects.requireNonNull(present.get(name)).task())
                        .forEach(mount -> leave(mount, name, node));
            }
        }
    }

    void delete(Node node) {
        deleted.put(node, copy.report(node.id()));
    }

    /// Call this after all tasks have left the deleted nodes.
    void describeDisks() {
        Map<String, Set<String>> sources =
                left.stream()
                        .collect(
                                Collectors.groupingBy(
                                        Preview.Data::node,
                                        Collectors.mapping(
                                                each -> each.mount().source(),
                                                Collectors.toSet())));
        deleted.forEach((node, report) -> {
            String name = node.description().hostname();
            Set<String> named = sources.getOrDefault(name, Set.of());
            var other = new ArrayList<String>();
            for (LocalVolume volume : report.volumes()) {
                if (!volume.empty()
                        && !volume.hasOnlyShippedFiles()
                        && !named.contains(volume.name())) {
                    other.add(
                            (volume.superseded() ? "a replaced copy of volume " : "volume ")
                                    + volume.name());
                }
            }
            List<String> paths =
                    report.paths().stream().filter(path -> !named.contains(path)).toList();
            other.addAll(new NodeVolumes(List.of(), report.retained(), paths).describeData());
            List<String> movable =
                    node.status().state() == NodeState.READY
                            ? claimsOn(node).stream().map(VolumeClaim::volume).toList()
                            : List.of();
            disks.add(new Preview.DeletedDisk(name, movable, other));
        });
        deleted.clear();
    }
}
