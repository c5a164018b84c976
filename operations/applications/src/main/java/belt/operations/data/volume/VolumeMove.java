package belt.operations.data.volume;

import belt.client.ClaimSummary;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.core.NaturalOrder;
import belt.model.Availability;
import belt.model.ProjectMount;
import belt.model.RestartCondition;
import belt.model.placement.HostGroup;
import belt.model.placement.LocalMount;
import belt.operations.workspace.invocation.Risks;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A volume and the node that is to have it. Changes nothing.
///
/// @param to the node's name; its machine may not have joined yet
public record VolumeMove(ClaimedVolume volume, String to) {
    public PlannedChange planned() {
        List<String> stopped = volume.runningServices();
        List<String> companions =
                volume.companions().stream().map(ServiceSummary::name).sorted().toList();
        return PlannedChange.update(
                        "volume",
                        volume.name(),
                        Phrase.of(
                                "volume.move",
                                "{0} → {1}{2}",
                                volume.claim().hostname(),
                                to,
                                Phrase.of(
                                                "volume.move-stops",
                                                "; {0} stopped while the last changes are copied",
                                                stopped)
                                        .when(!stopped.isEmpty())))
                .with(
                        companions.isEmpty()
                                ? List.of()
                                : List.of(
                                        Phrase.note(
                                                "services that share its host move too: "
                                                        + Risks.named(companions))));
    }

    /// The volumes that go together with one: a task runs on one node, so all of its volumes have to be there.
    public static List<ClaimedVolume> ofSameTasks(List<ClaimedVolume> all, ClaimedVolume one) {
        return connected(all, one, false);
    }

    /// The volumes that are copied together with one: those of its tasks, and of the services that share a host with them.
    public static List<ClaimedVolume> together(List<ClaimedVolume> all, ClaimedVolume one) {
        return connected(all, one, true);
    }

    private static List<ClaimedVolume> connected(
            List<ClaimedVolume> all, ClaimedVolume one, boolean byHost) {
        var group = new ArrayList<>(List.of(one));
        for (int i = 0; i < group.size(); i++) {
            ClaimedVolume known = group.get(i);
            for (ClaimedVolume other : all) {
                if (!group.contains(other)
                        && other.claim().nodeId().equals(known.claim().nodeId())
                        && (shareTask(known, other) || (byHost && shareHost(known, other)))) {
                    group.add(other);
                }
            }
        }
        return group;
    }

    /// What else the tasks of some volumes keep on their node, in words.
    public static Optional<String> findLoss(List<ClaimedVolume> group) {
        List<ClaimSummary> claims = group.stream().map(ClaimedVolume::claim).toList();
        List<String> claimed = claims.stream().map(ClaimSummary::volume).toList();
        List<String> left =
                group.stream()
                        .flatMap(volume -> volume.services().stream())
                        .flatMap(service ->
                                LocalMount.unclaimed(service.spec(), claimed).stream()
                                        .filter(mount ->
                                                claimed.stream().noneMatch(mount::isPathOf))
                                        .map(mount -> mount.text() + " of " + service.name()))
                        .distinct()
                        .toList();
        return left.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "without a claim, "
                                + String.join(", ", left)
                                + " would stay behind on "
                                + group.getFirst().claim().hostname());
    }

    private static boolean shareHost(ClaimedVolume one, ClaimedVolume other) {
        return one.companions().stream()
                .anyMatch(each -> HostGroup.volumesOf(each.spec()).contains(other.name()));
    }

    static boolean shareTask(ClaimedVolume one, ClaimedVolume other) {
        return one.services().stream()
                .anyMatch(service ->
                        java.util.stream.LongStream.rangeClosed(0, Math.max(1, service.desired()))
                                .mapToObj(slot -> ClaimedVolume.usedBy(service, slot))
                                .anyMatch(names ->
                                        names.contains(one.name())
                                                && names.contains(other.name())));
    }

    /// @throws BeltException.Refused if the data cannot be read, or a service would not start again
    public void check() {
        String name = volume.name();
        if (!volume.reachable()) {
            throw new BeltException.Refused(
                            VolumeProblem.CANNOT_MOVE,
                            "volume "
                                    + name
                                    + " is on "
                                    + volume.claim().hostname()
                                    + (volume.node().isEmpty()
                                            ? ", which has left the cluster"
                                            : ", which is down"))
                    .withDetail(
                            "to continue without its data: belt volume move --no-copy "
                                    + name
                                    + " "
                                    + to)
                    .withRemedy("belt volume restore " + name + " " + to);
        }
        requireCopyable();
        requireRestarts(volume);
    }

    /// @throws BeltException.Refused if the claim is for a path on the node, which only a backup can transfer
    public void requireCopyable() {
        String name = volume.name();
        if (ProjectMount.isNodePath(name)) {
            throw new BeltException.Refused(
                            VolumeProblem.CANNOT_MOVE,
                            name
                                    + " represents a bind-mounted directory on "
                                    + volume.claim().hostname()
                                    + ", which belt does not copy")
                    .withDetail(
                            ("stop its services. If they have backups, run belt volume backup for each of their volumes and paths,"
                                            + " then belt volume restore %s %s. Otherwise, copy the directory and the volumes yourself")
                                    .formatted(name, to))
                    .withRemedy("belt volume move --no-copy " + name + " " + to);
        }
    }

    /// @throws BeltException.Refused if a service of the volume would stay stopped
    public static void requireRestarts(ClaimedVolume volume) {
        for (ServiceSummary service : volume.services()) {
            if (!service.isJob()
                    && service.spec().task().restart().condition() == RestartCondition.NONE) {
                throw new BeltException.Refused(
                                VolumeProblem.CANNOT_MOVE,
                                "service "
                                        + service.name()
                                        + " of volume "
                                        + volume.name()
                                        + " would not start again: its restart condition is none")
                        .withRemedy(
                                "belt service update --restart-condition any " + service.name());
            }
        }
    }

    /// Moves for all volumes of nodes that are drained, each to the node with the fewest volumes among those that its services can run on.
    ///
    /// @throws BeltException.Refused if there is none for one
    public static List<VolumeMove> off(ClusterClient manager, List<NodeSummary> drained) {
        List<ClaimedVolume> all = ClaimedVolume.list(manager);
        Set<String> ids = drained.stream().map(NodeSummary::id).collect(Collectors.toSet());
        var counts = new HashMap<String, Integer>();
        all.forEach(each -> counts.merge(each.claim().nodeId(), 1, Integer::sum));
        var moves = new ArrayList<VolumeMove>();
        for (ClaimedVolume volume : all) {
            if (!ids.contains(volume.claim().nodeId())
                    || moves.stream().anyMatch(move -> move.volume().equals(volume))) {
                continue;
            }
            List<ClaimedVolume> group = together(all, volume);
            NodeSummary target =
                    manager.nodes().list().stream()
                            .filter(node -> !ids.contains(node.id()))
                            .sorted(
                                    Comparator.comparing((NodeSummary node) ->
                                                    counts.getOrDefault(node.id(), 0))
                                            .thenComparing(
                                                    NodeSummary::hostname, NaturalOrder.INSTANCE))
                            .filter(node -> findObstacle(manager, group, node).isEmpty())
                            .findFirst()
                            .orElseThrow(() ->
                                    new BeltException.Refused(
                                                    VolumeProblem.CANNOT_MOVE,
                                                    "no other node can run "
                                                            + Risks.named(volume.serviceNames())
                                                            + " with volume "
                                                            + volume.name())
                                            .withRemedy("belt node ls"));
            counts.merge(target.id(), group.size(), Integer::sum);
            group.forEach(each -> moves.add(new VolumeMove(each, target.hostname())));
        }
        return moves;
    }

    /// @throws BeltException.Refused if the services of some volumes could not run on a node
    public static void requireFit(
            ClusterClient manager, List<ClaimedVolume> volumes, NodeSummary node) {
        findObstacle(manager, volumes, node)
                .ifPresent(why -> {
                    throw new BeltException.Refused(VolumeProblem.CANNOT_MOVE, why)
                            .withRemedy("belt node ls");
                });
    }

    /// Why the services of some volumes could not run on a node, by the leader's own filters.
    private static Optional<String> findObstacle(
            ClusterClient manager, List<ClaimedVolume> volumes, NodeSummary node) {
        if (!node.ready() || node.availability() != Availability.ACTIVE) {
            return Optional.of(
                    node.hostname()
                            + (node.ready()
                                    ? " has the availability " + node.availabilityText()
                                    : " is " + node.stateText()));
        }
        return volumes.stream()
                .flatMap(each -> Stream.concat(each.services().stream(), followers(manager, each)))
                .distinct()
                .flatMap(service ->
                        manager.services().placement(service).stream()
                                .filter(verdict -> verdict.hostname().equals(node.hostname()))
                                .limit(1) // the best of namesakes
                                .flatMap(verdict -> verdict.obstacles().stream())
                                .filter(obstacle -> obstacle.volume().isEmpty())
                                .map(obstacle ->
                                        "service "
                                                + service.name()
                                                + " cannot run on "
                                                + node.hostname()
                                                + ": "
                                                + obstacle.evidence()))
                .findFirst();
    }

    /// The companions that run on the volume's node.
    static Stream<ServiceSummary> followers(ClusterClient manager, ClaimedVolume volume) {
        if (volume.companions().isEmpty() || !volume.reachable()) {
            return Stream.empty();
        }
        Set<String> there =
                manager.tasks().groups(Map.of("node", List.of(volume.claim().nodeId()))).stream()
                        .filter(each -> each.key().live())
                        .map(each -> each.key().serviceId())
                        .collect(Collectors.toSet());
        return volume.companions().stream()
                .filter(each -> each.spec().replicas() == 1 && there.contains(each.id()));
    }
}
