package belt.control.drain;

import belt.model.Availability;
import belt.model.Node;
import belt.model.NodeState;
import belt.model.RestartCondition;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.Task;
import belt.model.TaskState;
import belt.model.drain.DisruptionLimit;
import belt.model.health.ServiceFacts;
import belt.model.health.ServiceVerdict;
import belt.model.health.TaskHistory;
import belt.model.route.ProxyLabels;
import belt.store.View;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Which slots of a replicated service lack a running task outside the drained nodes, and why. The proxy has one slot, which any of its
/// tasks fills. Valid only while the view may be read.
final class SlotSurvey {
    /// How long a cause other than a crash loop has to last. A node may be joining, for example.
    private static final Duration LASTING = Duration.ofSeconds(10);

    private final View view;
    private final ServiceId id;
    private final ServiceSpec spec;
    private final TaskSurvey round;
    private final boolean proxy;
    private final BitSet served = new BitSet();

    /// The slots that have a task that runs or is on its way, or that need none because theirs has finished.
    private final BitSet occupied = new BitSet();

    /// The tasks of the slots that are not served, oldest first.
    private final Map<Long, List<Task>> unserved = new HashMap<>();

    private final long desired;
    private final boolean hasVacancies;

    SlotSurvey(View view, Service service, TaskSurvey round) {
        this.view = view;
        this.id = service.id();
        this.spec = service.spec();
        this.round = round;
        this.proxy = ProxyLabels.isProxy(spec.labels());
        var idle = new ArrayList<Task>();
        long live = 0;
        for (Task task : view.tasksOf(service.id())) {
            if (isLive(task)) {
                live++;
                occupied.set(index(task.slot()));
            }
            if (serves(task)) {
                served.set(index(task.slot()));
            } else if (task.desired() != TaskState.REMOVE) {
                idle.add(task);
            }
        }
        idle.stream()
                .filter(task -> !served.get(index(task.slot())))
                .sorted(Comparator.comparing(task -> task.meta().createdAt()))
                .forEach(task ->
                        unserved.computeIfAbsent(task.slot(), _ -> new ArrayList<>()).add(task));
        unserved.forEach((slot, tasks) -> {
            if (hasFinished(tasks.getLast())) {
                served.set(index(slot));
                occupied.set(index(slot));
            }
        });
        if (proxy && view.nodes().stream().noneMatch(SlotSurvey::couldTakeProxy)) {
            served.set(0);
        }
        this.desired = proxy ? live : spec.stopped() ? 0 : spec.replicas();
        this.hasVacancies = occupied.cardinality() < desired;
    }

    /// Whether a drain waits until the service's tasks run elsewhere. Global services and jobs only have to stop.
    static boolean appliesTo(ServiceSpec spec) {
        return spec.replicated() || ProxyLabels.isProxy(spec.labels());
    }

    private static int index(long slot) {
        return Math.toIntExact(slot);
    }

    private static boolean isLive(Task task) {
        return !task.desired().after(TaskState.RUNNING) && !task.state().terminal();
    }

    private boolean serves(Task task) {
        return task.state() == TaskState.RUNNING
                && task.desired() == TaskState.RUNNING
                && findNode(task).filter(node -> !node.invalid(spec.task().runtime())).isPresent();
    }

    private boolean hasFinished(Task last) {
        return last.state() == TaskState.COMPLETE
                && spec.task().restart().conditionOrDefault() != RestartCondition.ANY;
    }

    private static boolean couldTakeProxy(Node node) {
        return node.takesTasks() && node.status().state() != NodeState.DOWN;
    }

    private Optional<Node> findNode(Task task) {
        return Optional.ofNullable(task.nodeId()).flatMap(view::node);
    }

    ServiceId id() {
        return id;
    }

    String name() {
        return spec.name();
    }

    /// How many slots may lack their task.
    long limit() {
        return DisruptionLimit.of(spec, desired);
    }

    /// False also for a slot that was scaled away.
    boolean lacksTask(long slot) {
        return !served.get(index(slot))
                && (proxy || (desired > 0 && (occupied.get(index(slot)) || hasVacancies)));
    }

    /// The slots that lack a running task, for whatever reason.
    List<Long> lacking() {
        return unserved.keySet().stream().filter(this::lacksTask).toList();
    }

    /// How many more slots lack a task that has not even been created, as after a leader change.
    long uncreated() {
        return proxy ? 0 : Math.max(0, desired - served.cardinality() - lacking().size());
    }

    /// Whether the slot waits for a volume on a node that is drained or has left the cluster.
    boolean waitsForVolume(long slot) {
        return new ServiceVolumes(spec)
                .usedIn(slot).stream()
                        .flatMap(volume -> view.claim(volume).stream())
                        .anyMatch(claim ->
                                view.node(claim.node())
                                        .filter(node ->
                                                node.spec().availability() != Availability.DRAIN)
                                        .isEmpty());
    }

    /// Why the slot will not get a running task by itself.
    ///
    /// @param since earlier failures are ignored
    Optional<ServiceVerdict.Finding> findLastingFailure(long slot, Instant since) {
        List<Task> tasks = unserved.getOrDefault(slot, List.of());
        ServiceVerdict verdict = facts(tasks, since).verdict(round.now());
        Instant changed =
                Stream.concat(
                                Stream.of(since),
                                tasks.stream()
                                        .map(task ->
                                                task.status().unhealthy()
                                                        ? task.status().at()
                                                        : task.meta().createdAt()))
                        .max(Comparator.naturalOrder())
                        .orElseThrow();
        return verdict.find(cause ->
                verdict.isFailing() && (cause.isLoop() || round.hasLasted(changed, LASTING)));
    }

    private ServiceFacts facts(List<Task> tasks, Instant since) {
        var history = new TaskHistory();
        tasks.stream()
                .filter(task -> !task.meta().createdAt().isBefore(since))
                .filter(task -> isLive(task) || TaskHistory.ENDED.contains(task.state()))
                .forEach(task -> history.add(spec, task));
        List<Task> live = tasks.stream().filter(SlotSurvey::isLive).toList();
        live.forEach(task -> history.follow(spec, task));
        List<Task> pending =
                live.stream().filter(task -> task.state().before(TaskState.ASSIGNED)).toList();
        Predicate<Task> stranded =
                task ->
                        task.state() == TaskState.RUNNING
                                && findNode(task)
                                        .filter(node -> node.isSilent(spec.task().runtime()))
                                        .isPresent();
        long kept = live.stream().filter(stranded).count();
        return new ServiceFacts(
                spec,
                0,
                null,
                1,
                new ServiceFacts.Counts(
                        pending.size(), live.size() - pending.size() - kept, 0, kept),
                live.isEmpty(),
                pending.isEmpty() ? "" : pending.getLast().status().error(),
                history.failures(spec, round.now(), _ -> false),
                history.unhealthy());
    }
}
