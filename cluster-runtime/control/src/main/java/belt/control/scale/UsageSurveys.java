package belt.control.scale;

import belt.api.TaskMessage;
import belt.control.dispatcher.NodeLink;
import belt.core.RandomId;
import belt.model.ClusterUsage;
import belt.model.MachineUsage;
import belt.model.NodeId;
import belt.model.ServiceId;
import belt.model.Task;
import belt.model.TaskState;
import belt.model.Usage;
import belt.store.Store;
import belt.store.View;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// Asks nodes what they and their tasks use. Nodes report nothing unasked, and only those that have something wanted are
/// asked. For any thread; each survey is guarded by its monitor.
public final class UsageSurveys {
    /// How long after the end of a measurement its answers are waited for.
    static final Duration GRACE = Duration.ofSeconds(2);

    /// A greater amount is no measurement; sums of smaller ones do not overflow.
    private static final long MAX_AMOUNT = 1L << 48;

    private final Store store;
    private final Map<NodeId, NodeLink> links = new ConcurrentHashMap<>();
    private final Map<Long, Survey> open = new ConcurrentHashMap<>();

    /// Does not begin at 0: a node may still answer the leader before.
    private final AtomicLong numbers = new AtomicLong(RandomId.next().hashCode() * 1_000_000L);

    public UsageSurveys(Store store) {
        this.store = store;
    }

    public void connected(NodeLink link) {
        links.put(link.nodeId(), link);
    }

    public void disconnected(NodeLink link) {
        links.remove(link.nodeId(), link);
    }

    public void received(NodeId node, TaskMessage.UsageReport report) {
        Survey survey = open.get(report.number());
        if (survey != null) {
            survey.add(node, report);
        }
    }

    /// Measures, and waits for the answers. Tasks of nodes that do not answer are missing.
    public List<Usage> measure(Collection<ServiceId> services, Duration window, boolean byTask)
            throws InterruptedException {
        Survey survey = begin(services, window, Duration.ZERO, byTask);
        try {
            survey.await(window.plus(GRACE));
            return survey.end();
        } finally {
            open.remove(survey.number);
        }
    }

    /// Measures services and whole nodes together, and waits for the answers.
    ///
    /// @param machines the nodes to measure, each with its volumes
    /// @param window zero to measure only disks
    public ClusterUsage measure(
            Collection<ServiceId> services, Map<NodeId, List<String>> machines, Duration window)
            throws InterruptedException {
        Survey survey = begin(services, machines, window, Duration.ZERO, false);
        try {
            survey.await(window.plus(GRACE));
            return survey.endWithMachines();
        } finally {
            open.remove(survey.number);
        }
    }

    /// The caller must end it.
    Survey begin(Collection<ServiceId> services, Duration window, Duration minAge, boolean byTask) {
        return begin(services, Map.of(), window, minAge, byTask);
    }

    private Survey begin(
            Collection<ServiceId> services,
            Map<NodeId, List<String>> machines,
            Duration window,
            Duration minAge,
            boolean byTask) {
        Map<NodeId, List<ServiceId>> asked = new HashMap<>();
        machines.keySet().forEach(node -> asked.put(node, new ArrayList<>()));
        for (ServiceId service : services) { // the store's lock is held for one service at a time
            store.read(view -> nodesOf(view, service))
                    .forEach(node ->
                            asked.computeIfAbsent(node, _ -> new ArrayList<>()).add(service));
        }
        asked.keySet().retainAll(links.keySet());
        var survey = new Survey(numbers.incrementAndGet(), asked, machines, byTask);
        open.put(survey.number, survey);
        asked.forEach((node, wanted) -> {
            NodeLink link = links.get(node);
            if (link != null) {
                link.send(
                        new TaskMessage.MeasureUsage(
                                survey.number,
                                wanted,
                                window,
                                minAge,
                                byTask,
                                machines.containsKey(node),
                                machines.getOrDefault(node, List.of())));
            }
        });
        return survey;
    }

    private static Set<NodeId> nodesOf(View view, ServiceId service) {
        var nodes = new HashSet<NodeId>();
        for (Task task : view.tasksOf(service)) {
            NodeId node = task.nodeId();
            if (node != null && task.state() == TaskState.RUNNING) {
                nodes.add(node);
            }
        }
        return nodes;
    }

    /// One measurement. A node is heard once, and only about what it was asked.
    final class Survey {
        private final long number;
        private final Map<NodeId, List<ServiceId>> awaited;
        private final boolean byTask;
        private final CountDownLatch answers;
        private final List<Usage> tasks = new ArrayList<>();
        private final Map<ServiceId, Usage> sums = new HashMap<>();
        private final Map<NodeId, List<String>> wantedMachines;
        private final Map<NodeId, MachineUsage> machines = new HashMap<>();

        private Survey(
                long number,
                Map<NodeId, List<ServiceId>> asked,
                Map<NodeId, List<String>> wantedMachines,
                boolean byTask) {
            this.wantedMachines = wantedMachines;
            this.number = number;
            this.awaited = new HashMap<>(asked);
            this.byTask = byTask;
            this.answers = new CountDownLatch(asked.size());
        }

        private synchronized void add(NodeId node, TaskMessage.UsageReport report) {
            List<ServiceId> asked = awaited.remove(node);
            if (asked == null) {
                return;
            }
            var services = new HashSet<>(asked);
            for (Usage usage : report.usages()) {
                boolean plausible =
                        isAmount(usage.tasks())
                                && isAmount(usage.nanoCpus())
                                && isAmount(usage.memoryBytes());
                if (plausible && byTask && services.contains(usage.service())) {
                    tasks.add(usage);
                } else if (plausible && services.remove(usage.service())) {
                    sums.compute(
                            usage.service(),
                            (id, sum) -> (sum == null ? Usage.none(id) : sum).plus(usage));
                }
            }
            MachineUsage machine = report.machine();
            List<String> volumes = wantedMachines.get(node);
            if (machine != null
                    && volumes != null
                    && volumes.equals(
                            machine.volumes().stream().map(MachineUsage.Volume::name).toList())) {
                machines.put(node, machine);
            }
            answers.countDown();
        }

        private synchronized ClusterUsage endWithMachines() {
            return new ClusterUsage(end(), machines);
        }

        private static boolean isAmount(long amount) {
            return amount >= 0 && amount <= MAX_AMOUNT;
        }

        private void await(Duration timeout) throws InterruptedException {
            boolean _ = answers.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
        }

        /// What has arrived; later answers are dropped.
        synchronized List<Usage> end() {
            open.remove(number);
            return List.copyOf(byTask ? tasks : sums.values());
        }
    }
}
