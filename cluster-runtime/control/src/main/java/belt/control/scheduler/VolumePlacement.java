package belt.control.scheduler;

import belt.control.volume.VolumeLocations;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.NodeState;
import belt.model.NodeVolumes;
import belt.model.Service;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.Task;
import belt.model.TaskState;
import belt.model.TaskVolume;
import belt.model.VolumeClaim;
import belt.model.placement.Filter;
import belt.model.placement.HostGroups;
import belt.model.placement.Requirements;
import belt.store.View;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Decides where the tasks of one spec go because of their volumes. An instance serves one round of the scheduler.
final class VolumePlacement {
    sealed interface Decision {
        /// @param claims the volumes to claim together with the placement
        /// @param displaced the numbers of the tasks that have to follow it to the node
        record Place(int node, List<String> claims, List<Long> displaced) implements Decision {
            Place(int node, List<String> claims) {
                this(node, claims, List.of());
            }
        }

        record Wait(String reason) implements Decision {}

        /// The volumes do not restrict the task.
        record Anywhere() implements Decision {}
    }

    private final NodeTable table;
    private final Need need;
    private final ServiceSpec spec;
    private final Instant now;

    /// By slot, the placed task that a new one replaces.
    private final Map<Long, Task> predecessors = new HashMap<>();

    VolumePlacement(View view, NodeTable table, Need need, ServiceSpec spec, Instant now) {
        this.table = table;
        this.need = need;
        this.spec = spec;
        this.now = now;
        if (!spec.job() || HostGroups.appliesTo(spec)) {
            // After a failed start-first update, the task with the data is not the latest one.
            Comparator<Task> order =
                    Comparator.comparing((Task task) ->
                                    task.state() == TaskState.RUNNING
                                            && canStay(table.indexOf(task.nodeId())))
                            .thenComparingLong(Task::number);
            view.tasksOf(need.key.service()).stream()
                    .filter(task -> task.number() != 0)
                    .forEach(task ->
                            predecessors.merge(task.slot(), task, BinaryOperator.maxBy(order)));
        }
    }

    /// @param preferred the node for a first claim if it is suitable; -1 for none
    Decision decide(View view, Task task, int preferred) {
        ClaimedPlace place = ClaimedPlace.of(view, spec, task.slot());
        if (place.volumes().isEmpty()) {
            return withoutClaims(view, task);
        }
        if (!place.obstacle().isEmpty()) {
            return new Decision.Wait(place.obstacle());
        }
        if (place.claims().isEmpty()) {
            return switch (withoutClaims(view, task)) {
                case Decision.Place(int node, _, _) -> new Decision.Place(node, place.volumes());
                case Decision.Wait wait -> wait;
                case Decision.Anywhere _ -> firstClaim(view, place.volumes(), preferred);
            };
        }
        VolumeClaim claim = place.claims().getFirst();
        int node = table.indexOf(claim.node());
        return node < 0
                ? new Decision.Wait(ClaimedPlace.text(claim))
                : onlyOn(task, node, claim.volume(), place.volumes());
    }

    @Nullable Task predecessor(Task task) {
        return predecessors.get(task.slot());
    }

    /// A paused node keeps the containers of Compose projects, so it accepts the next task of their slots.
    boolean accepts(Task task, int node) {
        Task before = predecessor(task);
        return need.fitsTied(table, node)
                || (HostGroups.appliesTo(spec)
                        && before != null
                        && table.indexOf(before.nodeId()) == node
                        && canStay(node)
                        && table.node(node).status().state() == NodeState.READY
                        && Filter.suits(
                                need.eligibility.requirements,
                                table.candidate(node).withAvailable(true))
                        && need.hasRoom(table, node));
    }

    private Decision onlyOn(Task task, int node, String volume, List<String> claims) {
        return accepts(task, node)
                ? new Decision.Place(node, claims)
                : new Decision.Wait(
                        ClaimedPlace.text(VolumeClaim.of(volume, table.node(node)))
                                + ": "
                                + PlacementReport.firstReason(table, node, need));
    }

    /// Prefers a node that suits the other services with these volumes, and that has no outdated copy of them.
    private Decision firstClaim(View view, List<String> volumes, int preferred) {
        List<ServiceSpec> sharing =
                view.services().stream()
                        .filter(service -> !service.id().equals(need.key.service()))
                        .map(Service::spec)
                        .filter(other ->
                                volumes.stream()
                                        .anyMatch(volume ->
                                                new ServiceVolumes(other).follows(volume)))
                        .toList();
        List<Requirements> others = sharing.stream().map(Requirements::of).toList();
        Set<NodeId> claimed =
                sharing.stream()
                        .flatMap(other -> new ServiceVolumes(other).inSlot(1).stream())
                        .flatMap(each -> view.claim(each.name()).stream())
                        .map(VolumeClaim::node)
                        .collect(Collectors.toSet());
        Set<NodeId> outdated =
                volumes.stream()
                        .flatMap(volume -> view.copies(volume).entrySet().stream())
                        .filter(each -> each.getValue().superseded())
                        .map(Map.Entry::getKey)
                        .collect(Collectors.toSet());
        Predicate<Node> suitable =
                each ->
                        others.stream()
                                        .allMatch(other ->
                                                other.permits(
                                                        table.candidate(table.indexOf(each.id()))))
                                && (claimed.isEmpty() || claimed.contains(each.id()))
                                && !outdated.contains(each.id());
        boolean fits = preferred >= 0 && need.fits(table, preferred);
        int node =
                fits && suitable.test(table.node(preferred))
                        ? preferred
                        : new Spread(table, need, now, suitable).next();
        if (node < 0) {
            node = fits ? preferred : new Spread(table, need, now).next();
        }
        return node < 0
                ? new Decision.Wait(Rejections.ofAll(table, need).text())
                : new Decision.Place(node, volumes);
    }

    /// A task stays with its unclaimed data while that node may run it. If the node is down, drained or excluded, the task fails over as in
    /// Swarm. A single replica also waits for capacity there; one of several does so only while its predecessor stops.
    private Decision withoutClaims(View view, Task task) {
        List<String> data =
                new ServiceVolumes(spec)
                        .inSlot(task.slot()).stream()
                                .filter(each -> each.local() && !each.requestsClaim())
                                .map(TaskVolume::name)
                                .toList();
        if (data.isEmpty()) {
            return new Decision.Anywhere();
        }
        boolean single = spec.replicas() == 1;
        Task before = spec.job() ? null : predecessor(task);
        if (before == null) {
            return single ? toOnlyCopy(view, data) : new Decision.Anywhere();
        }
        Optional<String> kept =
                VolumeLocations.volumesOf(view, before).stream()
                        .map(TaskVolume::name)
                        .filter(data::contains)
                        .filter(volume -> mayHaveData(view, before, volume))
                        .findFirst();
        int node = table.indexOf(before.nodeId());
        // On one node, the two tasks of a start-first update would write to the same files.
        boolean overlaps = task.desired() != TaskState.READY && VolumeLocations.isLive(before);
        if (kept.isEmpty() || overlaps || !canStay(node)) {
            return new Decision.Anywhere();
        }
        boolean stays =
                single
                        || (need.eligibility.suits(node)
                                && need.failures.penalty(node, now) == 0
                                && (!before.state().terminal() || need.hasRoom(table, node)));
        return stays ? onlyOn(task, node, kept.get(), List.of()) : new Decision.Anywhere();
    }

    /// The spec does not reveal that an external volume is a network file system, but the node's report does.
    private static boolean mayHaveData(View view, Task before, String volume) {
        NodeId node = Objects.requireNonNull(before.nodeId());
        return view.resource(NodeVolumes.KIND, node.value()).isEmpty()
                || view.copies(volume).containsKey(node);
    }

    /// For a service that was scaled to zero, or removed and created again.
    private Decision toOnlyCopy(View view, List<String> data) {
        List<Integer> nodes =
                data.stream()
                        .flatMap(volume -> view.copies(volume).entrySet().stream())
                        .filter(each -> each.getValue().hasCurrentData())
                        .map(each -> table.indexOf(each.getKey()))
                        .filter(this::canStay)
                        .distinct()
                        .toList();
        return nodes.size() == 1 && need.fitsTied(table, nodes.getFirst())
                ? new Decision.Place(nodes.getFirst(), List.of())
                : new Decision.Anywhere();
    }

    /// True for a node that is paused, or has not yet reached a new leader.
    boolean canStay(int index) {
        if (index < 0) {
            return false;
        }
        Node node = table.node(index);
        return !node.evicts(spec) && need.eligibility.requirements.permits(table.candidate(index));
    }
}
