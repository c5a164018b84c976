package belt.operations.membership.member;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.client.TaskGroup;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.model.health.ServiceCause;
import belt.model.route.ProxyLabels;
import belt.operations.applications.service.ServiceWatch;
import belt.operations.workspace.invocation.Reporter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The tasks on the nodes of a {@link Departure}, and how many more of them each service can spare. Not thread-safe.
final class DepartingTasks {
    private static final int IDS_PER_REQUEST = 100;

    /// Reading a service's tasks is expensive, so it happens only when nothing has moved for this long.
    private static final Duration DIAGNOSIS_INTERVAL = Duration.ofSeconds(1);

    /// Removing more nodes does not make these worse than the plan has announced.
    private static final Set<ServiceCause> ACCEPTED =
            Set.of(ServiceCause.UNSCHEDULABLE, ServiceCause.NODE_DOWN, ServiceCause.NOT_RESTARTED);

    private static final class Budget {
        final String name;

        /// How many tasks may be missing at a time.
        final long allowed;

        final ServiceWatch watch = new ServiceWatch();

        /// Tasks that are not expected to run again.
        long lost;

        long missing;
        @Nullable BeltException failure;

        Budget(ServiceSummary service) {
            name = service.name();
            allowed = Evacuation.mayLack(service);
        }
    }

    /// A service's tasks on one node.
    ///
    /// @param bound those of them that wait for a volume on this node
    private record Load(Budget budget, long tasks, long bound) {}

    private final InstantSource clock;
    private final Reporter out;
    private final Map<String, Budget> budgets = new HashMap<>();
    private final Map<String, List<Load>> loads = new HashMap<>();
    private Map<String, List<TaskGroup>> byNode = Map.of();
    private Deadline nextDiagnosis = Deadline.in(DIAGNOSIS_INTERVAL);

    DepartingTasks(InstantSource clock, Reporter out) {
        this.clock = clock;
        this.out = out;
    }

    /// Reads the tasks of the nodes once, because they get no new ones.
    void read(ClusterClient client, List<String> ids) {
        byNode =
                tasksOn(client, ids)
                        .filter(group -> group.key().live() || group.key().running())
                        .collect(Collectors.groupingBy(group -> group.key().nodeId()));
        Set<String> claimed = Evacuation.claimedOn(client, Set.copyOf(ids));
        var services = new HashMap<String, ServiceSummary>();
        client.services().list().stream()
                .filter(each ->
                        ProxyLabels.isProxy(each.labels())
                                || (each.spec().replicated()
                                        && !each.spec().task().restart().isNever()))
                .forEach(each -> services.put(each.id(), each));
        byNode.forEach((node, groups) -> {
            var own = new ArrayList<Load>();
            countByService(groups.stream().filter(group -> group.key().live()))
                    .forEach((id, count) -> {
                        ServiceSummary service = services.get(id);
                        // A service without a running task has no availability to protect.
                        if (service != null && service.running() > 0) {
                            own.add(
                                    new Load(
                                            budgets.computeIfAbsent(id, _ -> new Budget(service)),
                                            count,
                                            Evacuation.countUsers(service, groups, claimed)));
                        }
                    });
            loads.put(node, own);
        });
    }

    List<TaskGroup> on(String node) {
        return byNode.getOrDefault(node, List.of());
    }

    /// Counts the missing tasks of each service again.
    ///
    /// @return the drained nodes that are up and still run tasks
    Set<String> observe(ClusterClient client, Set<String> drained) {
        // Tasks are read before services, because a task that is being stopped still counts for its
        // service.
        List<TaskGroup> running =
                tasksOn(client, drained).filter(group -> group.key().running()).toList();
        Set<String> busy =
                batches(running.stream().map(group -> group.key().nodeId()).distinct())
                        .flatMap(ids -> client.nodes().list(Map.of("id", ids)).stream())
                        .filter(NodeSummary::ready)
                        .map(NodeSummary::id)
                        .collect(Collectors.toSet());
        Map<String, Long> stopping =
                countByService(
                        running.stream().filter(group -> busy.contains(group.key().nodeId())));
        List<ServiceSummary> services = client.services().list();
        budgets.values().forEach(budget -> budget.missing = 0);
        boolean stalled = nextDiagnosis.passed();
        for (ServiceSummary service : services) {
            Budget budget = budgets.get(service.id());
            if (budget == null) {
                continue;
            }
            long ending = stopping.getOrDefault(service.id(), 0L);
            if (ProxyLabels.isProxy(service.labels())) {
                // The leader keeps a replaced proxy serving while its successor starts.
                budget.missing =
                        DrainWaiter.hasProxyMoved(client, service, drained) ? 0 : budget.allowed;
            } else {
                budget.missing =
                        Math.max(0, service.desired() - budget.lost - service.running() + ending);
            }
            if (stalled && budget.missing > 0 && ending == 0) {
                diagnose(client, service, budget);
            }
        }
        if (stalled) {
            noteProgress();
        }
        return busy;
    }

    void noteProgress() {
        nextDiagnosis = Deadline.in(DIAGNOSIS_INTERVAL);
    }

    private void diagnose(ClusterClient client, ServiceSummary service, Budget budget) {
        DrainWaiter.findLasting(client, service, budget.watch, clock.instant())
                .ifPresent(finding -> {
                    BeltException problem = DrainWaiter.noRoom(service, finding);
                    if (ACCEPTED.contains(finding.cause())) {
                        if (budget.lost == 0) {
                            out.warn(String.valueOf(problem.getMessage()));
                        }
                        budget.lost += budget.missing;
                        budget.missing = 0;
                    } else {
                        budget.failure = problem;
                    }
                });
    }

    /// Counts a node's tasks as missing if their services can spare them. A complete service can always spare one node.
    boolean reserve(String node) {
        if (loadsOf(node)
                .anyMatch(load ->
                        load.budget.missing > 0
                                && load.budget.missing + load.tasks > load.budget.allowed)) {
            return false;
        }
        loadsOf(node).forEach(load -> load.budget.missing += load.tasks);
        return true;
    }

    /// Records that a node has been drained.
    void evict(String node) {
        loadsOf(node).forEach(load -> load.budget.lost += load.bound);
    }

    /// Whether the services of a drained node can do without it. A large service need not be complete, because some nodes always hang.
    boolean areReplaced(String node) {
        return loadsOf(node).allMatch(load -> load.budget.missing < load.budget.allowed);
    }

    /// Why a node has to stay: one of its services fails on the other nodes.
    Optional<BeltException> findFailure(String node) {
        return loadsOf(node).flatMap(load -> Stream.ofNullable(load.budget.failure)).findFirst();
    }

    BeltException timeout(String node) {
        return DrainWaiter.timeout(
                loadsOf(node)
                        .filter(load -> load.budget.missing > 0)
                        .map(load -> load.budget.name)
                        .sorted()
                        .toList());
    }

    private Stream<Load> loadsOf(String node) {
        return loads.getOrDefault(node, List.of()).stream();
    }

    private static Map<String, Long> countByService(Stream<TaskGroup> groups) {
        return groups.collect(
                Collectors.groupingBy(
                        group -> group.key().serviceId(), Collectors.summingLong(TaskGroup::size)));
    }

    private static Stream<TaskGroup> tasksOn(ClusterClient client, Collection<String> nodes) {
        return batches(nodes.stream())
                .flatMap(ids -> client.tasks().groups(Map.of("node", ids)).stream());
    }

    private static Stream<List<String>> batches(Stream<String> ids) {
        return ids.gather(Gatherers.windowFixed(IDS_PER_REQUEST));
    }
}
