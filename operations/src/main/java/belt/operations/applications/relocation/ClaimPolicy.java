package belt.operations.applications.relocation;

import belt.client.ClusterClient;
import belt.core.NaturalOrder;
import belt.model.NodeVolumes;
import belt.model.placement.Requirements;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Decides in a {@link Forecast} which default claims go to another node, and which claims conflict with a new spec.
final class ClaimPolicy {
    private final ClusterClient client;
    private final Workload workload;
    private final ForecastClaims claims;
    private final DataForecast data;
    private final List<Relocation.Reassignment> reassignments = new ArrayList<>();
    private final List<Relocation.Conflict> conflicts = new ArrayList<>();

    ClaimPolicy(ClusterClient client, Workload workload, ForecastClaims claims, DataForecast data) {
        this.client = client;
        this.workload = workload;
        this.claims = claims;
        this.data = data;
    }

    List<Relocation.Reassignment> reassignments() {
        return reassignments;
    }

    List<Relocation.Conflict> conflicts() {
        return conflicts;
    }

    /// Reassigns default claims whose services all have to leave their node, and records a conflict for other claims that a new spec excludes.
    ///
    /// @param eager whether to reassign claims even though their tasks could wait for the node
    void settle(VolumeGroup group, PlannedNode node, PlannedNodes.Step step, boolean eager) {
        boolean evicted =
                step.drains(node)
                        || group.services().stream()
                                .allMatch(each -> node.findUnmet(each.spec()).isPresent());
        List<Requirements> companions =
                group.serviceNames().stream()
                        .flatMap(name -> claims.findHostGroup(name).stream())
                        .distinct()
                        .flatMap(shared -> shared.services().stream())
                        .map(Requirements::of)
                        .toList();
        List<PlannedNode> candidates =
                step.open().stream()
                        .filter(group.suitability())
                        .sorted(
                                Comparator.comparingLong((PlannedNode each) ->
                                                companions.stream()
                                                        .filter(other ->
                                                                !other.permits(each.candidate()))
                                                        .count())
                                        .thenComparing(each -> each.present() != null)
                                        .thenComparingInt(each -> claims.on(each).size())
                                        .thenComparing(PlannedNode::name, NaturalOrder.INSTANCE))
                        .toList();
        Optional<Relocation.Conflict> conflict =
                claims.findConflict(
                        group, node, candidates.isEmpty() ? "NODE" : candidates.getFirst().name());
        boolean required = step.removes(node) || conflict.isPresent();
        if (evicted && (required || eager) && group.isClaimedByDefault() && !hasSuccessor(group)) {
            List<PlacedTask> users = tasksOf(group, node);
            for (PlannedNode target : candidates) {
                if ((required || !users.isEmpty())
                        && workload.moveAll(users, PlacedTask::nodeId, List.of(target))) {
                    reassign(group, users, node, target, step.drains(node));
                    return;
                }
            }
        }
        conflict.ifPresent(conflicts::add);
    }

    /// If the current data is on another node, starting over would hide it. The task waits, and `belt why` names that node.
    private boolean hasSuccessor(VolumeGroup group) {
        Map<String, NodeVolumes> reports = client.volumes().reported();
        return group.volumes().stream()
                .flatMap(volume -> claims.find(volume).stream())
                .flatMap(claim -> claim.successors(reports).stream())
                .anyMatch(id ->
                        client.nodes().list().stream().anyMatch(node -> node.id().equals(id)));
    }

    /// The tasks that use a group's volumes, or wait for them.
    private List<PlacedTask> tasksOf(VolumeGroup group, PlannedNode node) {
        TaskPlaces tasks = workload.tasks();
        var users = new ArrayList<PlacedTask>();
        for (PlannedService service : workload.services()) {
            if (group.serviceNames().contains(service.name())) {
                tasks.read("service", List.of(service.id()));
                Stream.concat(
                                tasks.live(node.key()).stream(),
                                tasks.unassigned(service.id()).stream())
                        .filter(task -> task.serviceId().equals(service.id()))
                        .filter(task -> claims.binds(service.name(), task, node))
                        .forEach(users::add);
            }
        }
        return users;
    }

    private void reassign(
            VolumeGroup group,
            List<PlacedTask> users,
            PlannedNode node,
            PlannedNode target,
            boolean drained) {
        users.forEach(task -> data.leave(task, node));
        for (String volume : group.volumes()) {
            claims.reassign(volume, target);
            var mount = new LocalMount("volume", volume);
            group.services().stream()
                    .filter(each -> each.uses(volume))
                    .forEach(each -> data.leave(mount, each.service(), node));
        }
        String alternative =
                drained
                        ? "belt node drain --move-volumes " + node.name()
                        : "belt volume move " + group.volumes().getFirst() + " " + target.name();
        reassignments.add(
                new Relocation.Reassignment(
                        group.volumes(),
                        users.stream()
                                .flatMap(task -> workload.find(task.serviceId()).stream())
                                .filter(each -> !each.present().isJob())
                                .map(PlannedService::name)
                                .distinct()
                                .toList(),
                        Objects.requireNonNull(node.present()),
                        target.name(),
                        alternative));
    }
}
