package belt.control.scheduler;

import belt.core.NaturalOrder;
import belt.model.Balance;
import belt.model.PublishMode;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.model.Task;
import belt.model.TaskState;
import belt.model.UpdateStatus;
import belt.store.View;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Finds the moves that even tasks out. A move is worth making if the scheduler, asked to place the task anew, has a
/// better node than the present one by its own order. First each service is spread, then the nodes' sums are evened out. Tasks
/// leave only the fullest nodes and at most once, which keeps the moves few. For one thread.
public final class Rebalancing {
    /// Bounds the leader's work and the answer; a further run continues.
    static final int MAX_MOVES = 10_000;

    /// A service whose tasks may move.
    ///
    /// @param tasks those that have not been moved, by the index of their node
    private record Movable(Service service, Need need, Map<Integer, Deque<Task>> tasks) {}

    /// Tasks of a service on nodes that have this many of them.
    private record Crowd(ServiceId service, int count) {}

    private final NodeTable table;
    private final Instant now;
    private final List<Movable> services = new ArrayList<>();
    private final Map<Integer, List<Movable>> byNode = new HashMap<>();
    private final Map<String, String> fixed = new HashMap<>();
    private final List<Balance.Move> moves = new ArrayList<>();

    /// Copies what it needs, so that {@link #plan} does not hold the store.
    ///
    /// @param chosen the services that may be moved; all if empty
    public Rebalancing(View view, Set<ServiceId> chosen, Instant now) {
        var cluster = SchedulerCopy.of(view, now);
        this.table = cluster.table();
        this.now = now;
        for (Service service :
                view.services().stream()
                        .sorted(
                                Comparator.comparing(
                                        each -> each.spec().name(), NaturalOrder.INSTANCE))
                        .toList()) {
            if (chosen.isEmpty()
                    ? service.spec().mode() instanceof ServiceMode.Replicated
                    : chosen.contains(service.id())) {
                findObstacle(service)
                        .or(() ->
                                cluster.groups()
                                        .findGroup(view, service.spec())
                                        .filter(_ -> service.spec().replicas() == 1)
                                        .map(_ -> "it shares its host with other services"))
                        .ifPresentOrElse(
                                why -> fixed.put(service.spec().name(), why),
                                () -> add(view, service, cluster));
            }
        }
    }

    private void add(View view, Service service, SchedulerCopy cluster) {
        Need need = cluster.need(service);
        if (need == null) {
            return;
        }
        long grouped =
                cluster.groups().findGroup(view, service.spec()).isPresent()
                        ? GroupPlaces.firstSlot(view, service.id())
                        : -1;
        var movable = new Movable(service, need, new TreeMap<>());
        for (Task task :
                view.tasksOf(service.id()).stream()
                        .sorted(Comparator.comparingLong(Task::slot))
                        .toList()) {
            int node = table.indexOf(task.nodeId());
            // a paused node keeps its tasks
            if (node >= 0
                    && table.usable().get(node)
                    && task.slot() != grouped
                    && task.state() == TaskState.RUNNING
                    && task.desired() == TaskState.RUNNING) {
                movable.tasks().computeIfAbsent(node, _ -> new ArrayDeque<>()).add(task);
            }
        }
        movable.tasks()
                .keySet()
                .forEach(node -> byNode.computeIfAbsent(node, _ -> new ArrayList<>()).add(movable));
        services.add(movable);
    }

    /// Why a service's tasks stay where they are.
    public static Optional<String> findObstacle(Service service) {
        ServiceSpec spec = service.spec();
        if (!(spec.mode() instanceof ServiceMode.Replicated)) {
            return Optional.of("it is not a replicated service");
        }
        UpdateStatus update = service.updateStatus();
        if (update != null
                && update.state() != UpdateStatus.State.COMPLETED
                && update.state() != UpdateStatus.State.ROLLBACK_COMPLETED) {
            return Optional.of("its update has not ended");
        }
        if (service.ports().stream().anyMatch(port -> port.mode() == PublishMode.HOST)) {
            return Optional.of("its clients know its nodes: it has a port in host mode");
        }
        return spec.task().container().mounts().stream()
                .filter(mount ->
                        !mount.source().isEmpty()
                                && (mount.type().equals("volume")
                                        || (mount.type().equals("bind") && !mount.readOnly())))
                .findFirst()
                .map(mount -> "it may have data in " + mount.source())
                .or(() -> Optional.of("it has claimed volumes").filter(_ -> spec.hasClaims()));
    }

    public Balance plan() {
        services.forEach(this::spread);
        evenSums();
        return new Balance(moves, fixed);
    }

    private void spread(Movable service) {
        while (moves.size() < MAX_MOVES && !service.tasks().isEmpty()) {
            var spread = new Spread(table, service.need(), now);
            Comparator<Integer> fullness =
                    Comparator.<Integer, int[]>comparing(spread::crowd, Arrays::compare)
                            .thenComparingInt(table::tasks);
            if (!move(service, Collections.max(service.tasks().keySet(), fullness), false)) {
                return;
            }
        }
    }

    private void evenSums() {
        Comparator<Integer> fullestFirst =
                Comparator.<Integer>comparingInt(node -> -table.tasks(node))
                        .thenComparing(node -> node);
        var nodes = new HashSet<>(byNode.keySet());
        // what cannot leave a node cannot leave an emptier one either
        var stuck = new HashSet<Crowd>();
        while (moves.size() < MAX_MOVES && !nodes.isEmpty()) {
            Integer node = Collections.min(nodes, fullestFirst);
            int emptiest = table.byLoad().first(_ -> true, 1);
            if (emptiest < 0 || table.tasks(node) - table.tasks(emptiest) < 2) {
                return;
            }
            if (!moveAny(node, emptiest, stuck)) {
                nodes.remove(node);
            }
        }
    }

    /// Tries first the services that the emptiest node lacks most, since those go there.
    private boolean moveAny(int node, int emptiest, Set<Crowd> stuck) {
        List<Movable> there =
                byNode.getOrDefault(node, List.of()).stream()
                        .filter(each -> each.tasks().containsKey(node))
                        .sorted(
                                Comparator.comparingInt(each ->
                                        each.need().counts.of(emptiest)
                                                - each.need().counts.of(node)))
                        .toList();
        for (Movable service : there) {
            var crowd = new Crowd(service.service().id(), service.need().counts.of(node));
            if (!stuck.contains(crowd) && move(service, node, true)) {
                return true;
            }
            stuck.add(crowd);
        }
        return false;
    }

    /// Moves one task off a node if the scheduler has a better place for it.
    ///
    /// @param forSums whether it is enough that the other node has fewer tasks of all services
    private boolean move(Movable service, int from, boolean forSums) {
        Need need = service.need();
        charge(need, from, -1);
        var spread = new Spread(table, need, now);
        int to = spread.next();
        int order = to < 0 ? 1 : Arrays.compare(spread.crowd(to), spread.crowd(from));
        boolean better =
                order < 0 || (order == 0 && forSums && table.tasks(to) < table.tasks(from));
        charge(need, better ? to : from, 1);
        if (better) {
            Deque<Task> left = Objects.requireNonNull(service.tasks().get(from));
            Task task = left.removeLast();
            if (left.isEmpty()) {
                service.tasks().remove(from);
            }
            moves.add(
                    new Balance.Move(
                            task.id(),
                            task.serviceId(),
                            need.serviceName,
                            task.slot(),
                            hostname(from),
                            hostname(to),
                            table.node(to).id()));
        }
        return better;
    }

    private void charge(Need need, int node, int sign) {
        table.reserve(node, need, sign);
        table.addTasks(node, sign);
        need.counts.add(node, sign);
    }

    private String hostname(int node) {
        return table.node(node).description().hostname();
    }
}
