package belt.operations.applications.relocation;

import belt.model.Availability;
import belt.model.placement.Filter;
import belt.model.placement.HostGroup;
import belt.model.route.ProxyLabels;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Finds new nodes for the tasks that a {@link Forecast} evicts, and collects those that have none.
final class TaskForecast {
    private static final String NO_RESTART = "its restart condition is none";
    private static final String NO_NODE = "no other node is active";

    private final Workload workload;
    private final TaskPlaces tasks;
    private final ForecastClaims claims;
    private final DataForecast data;
    private final List<Relocation.Stranded> stranded = new ArrayList<>();

    TaskForecast(Workload workload, ForecastClaims claims, DataForecast data) {
        this.workload = workload;
        this.tasks = workload.tasks();
        this.claims = claims;
        this.data = data;
    }

    List<Relocation.Stranded> result() {
        return stranded;
    }

    /// Tasks that are already pending take the room on a node that joins or changes before any task is evicted.
    void placePending(List<PlannedNode> open) {
        List<PlannedNode> gained = open.stream().filter(PlannedNode::opensUp).toList();
        for (PlannedService service : workload.services()) {
            if (!gained.isEmpty()
                    && service.demand().needsRoom()
                    && service.present().missing() > 0) {
                tasks.read("service", List.of(service.id()));
                var pending = new ArrayDeque<>(tasks.unassigned(service.id()));
                pending.removeIf(task -> claims.binds(service.name(), task));
                place(service, pending, "", gained);
            }
        }
    }

    /// @param temporary whether the node becomes active again before the command ends
    void evict(PlannedNode node, PlannedNodes.Step step, boolean temporary) {
        var homes = new HashMap<HostGroup, Optional<HostGroup.Host>>();
        for (var entry : evicted(node, step).entrySet()) {
            PlannedService service = entry.getKey();
            Deque<PlacedTask> own = entry.getValue();
            List<PlacedTask> bound =
                    own.stream()
                            .filter(task ->
                                    !claims.moving() && claims.binds(service.name(), task, node))
                            .toList();
            if (!bound.isEmpty()) {
                strand(service, bound, node, whyBound(service, node, step.open(), temporary));
                own.removeAll(bound);
            }
            HostGroup group = claims.findHostGroup(service.name()).orElse(null);
            if (group != null && !service.neverRestarts()) {
                homes.computeIfAbsent(group, _ -> findHome(group, node, step))
                        .ifPresent(home -> follow(service, own, home, node, step, temporary));
            }
            // a task that waits goes to whichever node has room first
            if (step.returning().stream()
                    .anyMatch(other -> !other.key().equals(node.key()) && service.permits(other))) {
                own.forEach(task -> data.leave(task, node));
            }
            String reason =
                    service.neverRestarts()
                            ? NO_RESTART
                            : place(service, own, node.key(), step.open());
            if (!own.isEmpty()) {
                strand(
                        service,
                        own,
                        node,
                        reason.isEmpty() ? exclusion(service, step.open()) : reason);
            }
        }
    }

    /// The node that the scheduler will choose for a group when a node loses its tasks.
    private Optional<HostGroup.Host> findHome(
            HostGroup group, PlannedNode from, PlannedNodes.Step step) {
        var members = new ArrayList<HostGroup.Member>();
        List<String> names = group.names();
        for (PlannedService service : workload.services()) {
            if (names.contains(service.name())) {
                String node =
                        tasks.findFirst(service.id())
                                .flatMap(tasks::findNode)
                                .filter(key -> !step.drained().contains(key))
                                .orElse(null);
                String dataNode =
                        claims.findDataNode(service.spec())
                                .filter(key -> !claims.moving() || !key.equals(from.key()))
                                .orElse(null);
                members.add(
                        HostGroup.Member.of(service.id(), service.spec(), dataNode, node, node));
            }
        }
        Set<String> open = step.open().stream().map(PlannedNode::key).collect(Collectors.toSet());
        return HostGroup.choose(
                members,
                step.remaining().stream()
                        .map(node -> workload.host(node, open.contains(node.key())))
                        .toList());
    }

    /// Takes a service's first replica out of the evicted tasks, and moves it to the node of its group or has it wait for that node.
    private void follow(
            PlannedService service,
            Deque<PlacedTask> evicted,
            HostGroup.Host home,
            PlannedNode from,
            PlannedNodes.Step step,
            boolean temporary) {
        PlacedTask first = tasks.findFirst(service.id()).orElse(null);
        if (first == null
                || !service.requirements().permits(home.candidate())
                || !evicted.remove(first)) {
            return;
        }
        Optional<PlannedNode> to =
                step.open().stream().filter(node -> node.key().equals(home.key())).findFirst();
        if (to.isEmpty()) {
            strand(
                    service,
                    List.of(first),
                    from,
                    temporary ? Relocation.WAITS : Relocation.SHARES_HOST);
            return;
        }
        data.leave(first, from);
        workload.findObstacle(service, to.get())
                .ifPresentOrElse(
                        reason -> strand(service, List.of(first), from, reason),
                        () -> tasks.move(first, from.key(), home.key()));
    }

    /// The tasks that need another node, the largest first. Those of global services only end.
    private Map<PlannedService, Deque<PlacedTask>> evicted(
            PlannedNode node, PlannedNodes.Step step) {
        var evicted = new TreeMap<PlannedService, Deque<PlacedTask>>(PlannedService.PACKING_ORDER);
        var live = new ArrayList<>(tasks.live(node.key()));
        live.sort(Comparator.comparingLong(PlacedTask::slot));
        for (PlacedTask task : live) {
            PlannedService service = workload.find(task.serviceId()).orElse(null);
            if (service != null
                    && !service.spec().mode().isPerNode()
                    && (step.drains(node) || !service.permits(node))) {
                evicted.computeIfAbsent(service, _ -> new ArrayDeque<>()).add(task);
            }
        }
        return evicted;
    }

    /// Moves the tasks that fit, and leaves the others in the queue.
    ///
    /// @return the first obstacle on a node that matches the constraints; empty if there was none
    private String place(
            PlannedService service, Deque<PlacedTask> left, String from, List<PlannedNode> open) {
        String reason = "";
        for (PlannedNode node : open) {
            while (!left.isEmpty() && service.matchesConstraints(node)) {
                Optional<String> obstacle = workload.findObstacle(service, node);
                if (obstacle.isPresent()) {
                    reason = reason.isEmpty() ? obstacle.get() : reason;
                    break;
                }
                if (service.demand().needsRoom()) {
                    tasks.move(left.remove(), from, node.key());
                } else {
                    left.clear(); // all fit there, and are in nobody's way
                }
            }
        }
        return reason;
    }

    /// Why tasks with claimed volumes stop. A default claim is not the reason if no other node suits the service either.
    private String whyBound(
            PlannedService service, PlannedNode node, List<PlannedNode> open, boolean temporary) {
        if (service.neverRestarts()) {
            return NO_RESTART;
        }
        if (temporary) {
            return Relocation.WAITS;
        }
        boolean byDefault =
                claims.groupsOn(node).stream()
                        .anyMatch(group ->
                                group.serviceNames().contains(service.name())
                                        && group.isClaimedByDefault());
        if (!byDefault || open.stream().anyMatch(service::permits)) {
            return Relocation.CLAIMED;
        }
        return open.stream()
                .filter(service::matchesConstraints)
                .findFirst()
                .map(other -> Filter.PLATFORM.summary(other.candidate()))
                .orElseGet(() -> exclusion(service, open));
    }

    /// The constraint that the fewest of these nodes meet.
    private static String exclusion(PlannedService service, List<PlannedNode> others) {
        return service.spec().constraints().stream()
                .filter(_ -> !others.isEmpty())
                .min(
                        Comparator.comparingLong(
                                rule -> others.stream().filter(node -> node.mayMeet(rule)).count()))
                .orElse(NO_NODE);
    }

    /// A node that leaves may be the only place for services that have no task there now.
    void abandon(PlannedNode node, List<PlannedNode> remaining) {
        for (PlannedService service : workload.services()) {
            if (service.present().desired() > 0
                    && service.isPinnedTo(node, remaining.stream())
                    && !runsOn(service, node)) {
                strand(service, List.of(), node, exclusion(service, remaining));
            }
        }
    }

    /// When no node is active, applications keep running on paused nodes, but the proxy cannot start there.
    void strandProxy(PlannedNode from, PlannedNodes.Step step) {
        if (step.remaining().stream()
                .filter(node -> !step.drains(node))
                .map(PlannedNode::present)
                .anyMatch(node ->
                        node != null
                                && node.ready()
                                && node.availability() == Availability.PAUSE)) {
            workload.services().stream()
                    .filter(each ->
                            ProxyLabels.isProxy(each.present().labels()) && runsOn(each, from))
                    .forEach(proxy -> strand(proxy, List.of(), from, NO_NODE));
        }
    }

    private boolean runsOn(PlannedService service, PlannedNode node) {
        return tasks.live(node.key()).stream()
                .anyMatch(task -> task.serviceId().equals(service.id()));
    }

    private void strand(
            PlannedService service, Collection<PlacedTask> own, PlannedNode node, String reason) {
        stranded.add(
                new Relocation.Stranded(
                        service.name(),
                        node.name(),
                        own.stream().map(task -> service.name() + "." + task.slot()).toList(),
                        reason,
                        service.spec().constraints().contains(reason),
                        own.stream()
                                .flatMap(task -> task.mounts(service.name(), node.name()))
                                .distinct()
                                .toList()));
    }
}
