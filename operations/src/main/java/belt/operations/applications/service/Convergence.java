package belt.operations.applications.service;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.client.TaskSummary;
import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.core.Deadline;
import belt.model.NodeState;
import belt.model.RestartCondition;
import belt.model.ServiceSpec;
import belt.model.TaskOption;
import belt.model.TaskState;
import belt.model.UpdateConfig;
import belt.model.UpdateStatus;
import belt.model.state.GroupPolicy;
import belt.model.state.GroupStatus;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.access.api.Polling;
import belt.operations.machines.machine.StoredGroups;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Waits until services match their spec and have stayed so for the monitor time, as the docker CLI counts.
public final class Convergence {

    /// How long the autoscaler may take to react to pending tasks: its longest pause, and as long again to start and decide.
    private static final Duration CONTROLLER = GroupStatus.BEAT.plus(GroupStatus.BEAT);

    private static final Duration MAX_QUICK_START = Duration.ofSeconds(1);

    private static final Set<TaskState> STARTED =
            Set.of(TaskState.STARTING, TaskState.RUNNING, TaskState.COMPLETE, TaskState.FAILED);

    /// The progress of a service.
    ///
    /// @param error why a task does not run; empty if no task reports an error
    /// @param since when the youngest running task began to run
    /// @param ended how many have ended with 0 and are not to be restarted
    private record Count(long running, long ended, long wanted, String error, Instant since) {
        boolean complete() {
            return wanted >= 0 && running + ended == wanted;
        }

        String text() {
            return running
                    + " of "
                    + Math.max(0, wanted)
                    + " tasks running"
                    + (ended == 0 ? "" : ", " + ended + " completed")
                    + (error.isEmpty() ? "" : " (" + error + ")");
        }
    }

    private final Polling polling;
    private final InstantSource clock;
    private final Apis apis;

    /// @param apis finds a manager for every poll: the previous one may be gone
    public Convergence(Apis apis, Polling polling, InstantSource clock) {
        this.polling = polling;
        this.clock = clock;
        this.apis = apis;
    }

    /// Waits for services, all at once.
    ///
    /// @param services ids or names
    /// @param progress shows how far they are
    /// @param unchanged whether nothing was changed before: tasks that have run for long enough then need not be watched
    /// @throws BeltException.StillRunning after the invocation's timeout: the cluster continues
    /// @throws BeltException.OperationFailed if an update stopped because of failures, or if waiting cannot help
    public void await(List<String> services, Progress progress, boolean unchanged)
            throws InterruptedException {
        if (!unchanged) {
            progress.expect(services.size());
        }
        Instant now = clock.instant();
        var waits =
                services.stream()
                        .map(name -> new Wait(name, unchanged ? now : Instant.MIN))
                        .collect(Collectors.toCollection(ArrayList::new));
        boolean converged =
                polling.until(() -> {
                    ServicePoll poll = poll(waits.stream().map(wait -> wait.name).toList());
                    Iterator<Wait> each = waits.iterator();
                    for (ServiceSummary service : poll.services()) {
                        if (each.next().isOver(poll, service, progress)) {
                            each.remove();
                        }
                    }
                    return waits.isEmpty();
                });
        if (!converged) {
            waits.forEach(wait -> progress.failed(wait.name, wait.last.text()));
            Wait first = waits.getFirst();
            throw new BeltException.StillRunning(
                            CoreProblem.DEADLINE,
                            first.name + " has not converged: " + first.last.text())
                    .withDetail("the operation continues in the background")
                    .withRemedy("belt service ps " + first.name);
        }
    }

    /// Waits until a service is as far as another one needs it, without the monitor time.
    ///
    /// @param changed whether it was changed just now: then a rollback is a failure
    /// @throws BeltException as {@link #await}
    public void await(Dependency dependency, boolean changed) throws InterruptedException {
        var wait = new Wait(dependency.service(), Instant.MAX);
        Deadline starting = Deadline.in(MAX_QUICK_START);
        polling.require(
                dependency.text(),
                CoreProblem.DEADLINE,
                () -> {
                    ServicePoll poll = poll(List.of(dependency.service()));
                    ServiceSummary now = poll.services().getFirst();
                    if (changed
                            && hasUpdateState(
                                    now,
                                    UpdateStatus.State.ROLLBACK_STARTED,
                                    UpdateStatus.State.ROLLBACK_PAUSED,
                                    UpdateStatus.State.ROLLBACK_COMPLETED)) {
                        var problem =
                                new BeltException.OperationFailed(
                                        ServiceProblem.DOES_NOT_RUN,
                                        "the update of " + now.name() + " was rolled back");
                        now.updateStatus()
                                .flatMap(UpdateStatus::findObstacle)
                                .or(() -> Stalled.lastFailure(poll.client(), now))
                                .ifPresent(problem::withDetail);
                        throw problem.withRemedy("belt why " + now.name());
                    }
                    if (dependency.condition() == Dependency.Condition.SERVICE_UP
                            && isUp(poll, now)) {
                        return true;
                    }
                    if (changed
                            && dependency.condition() == Dependency.Condition.SERVICE_UP
                            && now.spec().replicated()
                            && !starting.passed()) {
                        return false; // too early to look for the cause of a delay
                    }
                    return dependency.condition() == Dependency.Condition.SERVICE_STARTED
                                    && poll.tasks().of(now).stream()
                                            .anyMatch(task ->
                                                    STARTED.contains(task.state())
                                                            && !task.stranded())
                            || wait.isOver(poll, now, Progress.NONE);
                });
    }

    /// Waits for the end of a job's present run, also if it has a schedule.
    ///
    /// @throws BeltException as {@link #await}
    public void awaitRun(String job) throws InterruptedException {
        var wait = new Wait(job, Instant.MAX);
        polling.require(
                job + " has completed",
                CoreProblem.DEADLINE,
                () -> {
                    ServicePoll poll = poll(List.of(job));
                    ServiceSummary now = poll.services().getFirst();
                    return wait.isDone(
                            poll.client(), now, JobRun.of(now, poll.tasks()), Progress.NONE);
                });
    }

    /// Waits until the containers of these services have started.
    ///
    /// @param changed those that were just created or updated
    public void awaitUp(Collection<String> services, Collection<String> changed)
            throws InterruptedException {
        var pending = new LinkedHashSet<>(services);
        List<String> unchanged = services.stream().filter(each -> !changed.contains(each)).toList();
        polling.require(
                "a manager responds",
                CoreProblem.DEADLINE,
                () -> {
                    ServicePoll poll = poll(unchanged);
                    for (ServiceSummary service : poll.services()) {
                        if (isUp(poll, service)
                                || new Wait(service.name(), Instant.MAX)
                                        .isOver(poll, service, Progress.NONE)) {
                            pending.remove(service.name());
                        }
                    }
                    return true;
                });
        for (String service : pending) {
            await(
                    new Dependency(service, Dependency.Condition.SERVICE_UP, true),
                    changed.contains(service));
        }
    }

    private ServicePoll poll(List<String> services) throws InterruptedException {
        return ServicePoll.of(apis.recentManager(), services);
    }

    /// Waiting for one service.
    private final class Wait {

        private final Instant begun;
        private final Stability stable = new Stability();
        private final StallDetector stalls = new StallDetector();
        private String name;

        /// Whether its update was paused at every look, the first one too.
        private boolean pausedBefore = true;

        private Count last = new Count(0, 0, -1, "", Instant.MAX);

        /// When the controller of groups was last seen at work, or first looked for.
        private @Nullable Instant controllerSeen;

        /// @param begun tasks that had run for the monitor time by then are stable
        Wait(String service, Instant begun) {

            this.begun = begun;
            this.name = service;
        }

        boolean isOver(ServicePoll poll, ServiceSummary now, Progress progress) {
            ClusterClient client = poll.client();
            name = now.name();
            TaskSummary.Sample sample = poll.tasks().sample(now);
            List<TaskSummary> tasks = sample.tasks();
            Optional<String> next = JobRun.findNext(now);
            if (next.isPresent()) {
                if (begun.equals(Instant.MIN)) {
                    progress.done(name, next.get());
                }
                return true;
            }
            if (now.isJob()) {
                checkUpdate(client, now);
                return isDone(client, now, JobRun.of(now, poll.tasks()), progress);
            }
            last = count(poll, now, sample);
            // an update that had paused before is no failure once all tasks run as the spec says
            pausedBefore &= hasUpdateState(now, UpdateStatus.State.PAUSED);
            if (!pausedBefore || !last.complete()) {
                checkUpdate(client, now);
            }
            boolean complete = last.complete() && !isUpdating(now);
            if (complete && !last.since().plus(monitor(now)).isAfter(begun)) {
                return true;
            }
            if (stable.holds(complete, monitor(now))) {
                progress.done(name, "converged: " + last.text());
                return true;
            }
            progress.state(
                    name,
                    complete
                            ? "verifying that the tasks are stable"
                            : (isUpdating(now) ? "updating: " : "") + last.text());
            if (!complete) {
                endIfStalled(client, now, tasks, progress);
            }
            return false;
        }

        private boolean isDone(
                ClusterClient client, ServiceSummary now, JobRun run, Progress progress) {
            last = new Count(run.completed(), 0, run.wanted(), run.error(), Instant.MAX);
            if (run.complete()) {
                progress.done(name, run.text());
                return true;
            }
            if (run.failed() && now.spec().task().restart().isNever()) {
                progress.failed(name, run.error());
                throw Stalled.problem(
                        client, name, new StallDetector.Stall(run.error(), run.open()));
            }
            progress.state(name, run.text());
            endIfStalled(client, now, run.open(), progress);
            return false;
        }

        private void endIfStalled(
                ClusterClient client,
                ServiceSummary now,
                List<TaskSummary> tasks,
                Progress progress) {
            stalls.look(tasks, now.spec().task().restart().delayOrDefault(), clock.instant())
                    // a new leader places no task on nodes that have not found it yet
                    .filter(stall ->
                            !stall.attempts().isEmpty()
                                    || client.nodes().list().stream()
                                            .noneMatch(node ->
                                                    node.state() == NodeState.UNKNOWN
                                                            && !node.waits()))
                    .filter(stall -> !stall.attempts().isEmpty() || !machinesMayCome(client))
                    .ifPresent(stall -> {
                        progress.failed(name, stall.reason());
                        throw Stalled.problem(client, name, stall);
                    });
        }

        private boolean machinesMayCome(ClusterClient client) {
            Instant now = clock.instant();
            StoredGroups groups = StoredGroups.of(client);
            GroupStatus status = groups.visibleStatus();
            if (controllerSeen == null || !status.doing().isEmpty()) {
                controllerSeen = now;
            }
            return autoscalerMayReact(groups.visiblePolicy(), status, controllerSeen, now);
        }
    }

    /// An autoscaler that runs as a service may have been deployed just now, and may not have written a status yet.
    static boolean autoscalerMayReact(
            GroupPolicy policy, GroupStatus status, Instant idleSince, Instant now) {
        return (status.runs(now) || policy.controller() == GroupPolicy.Controller.SERVICE)
                && now.isBefore(idleSince.plus(CONTROLLER));
    }

    /// Since when the service has been complete without interruption.
    private static final class Stability {
        private Deadline until = Deadline.in(Duration.ofDays(1));
        private boolean before;

        boolean holds(boolean complete, Duration monitor) {
            if (complete && !before) {
                until = Deadline.in(monitor);
            }
            before = complete;
            return complete && until.passed();
        }
    }

    /// An update with settings of its own has to finish, because it may still be rolled back.
    private static boolean isUp(ServicePoll poll, ServiceSummary service) {
        return service.spec().replicated()
                && (service.spec().update() == null || !isUpdating(service))
                && startedSlots(service.spec(), poll.tasks().sample(service))
                        >= service.spec().replicas();
    }

    /// A slot whose task has exited counts too, unless its replacement may be among the omitted tasks.
    static long startedSlots(ServiceSpec spec, TaskSummary.Sample sample) {
        long omitted = sample.omittedRunning();
        boolean countExited =
                omitted == 0
                        || spec.task().restart().isNever()
                        || TaskOption.FINAL_EXIT.isSet(spec.container());
        return omitted
                + sample.tasks().stream()
                        .filter(task ->
                                (countExited && task.status().exited())
                                        || (task.running()
                                                && !task.stranded()
                                                && !task.desired().terminal()))
                        .map(TaskSummary::slot)
                        .distinct()
                        .count();
    }

    private static Duration monitor(ServiceSummary service) {
        return Optional.ofNullable(service.spec().update())
                .map(UpdateConfig::monitor)
                .filter(Duration::isPositive)
                .orElse(UpdateConfig.DEFAULT_MONITOR);
    }

    private static boolean hasUpdateState(ServiceSummary service, UpdateStatus.State... states) {
        return service.updateStatus()
                .map(UpdateStatus::state)
                .filter(List.of(states)::contains)
                .isPresent();
    }

    /// Whether an update or a rollback is in progress.
    public static boolean isUpdating(ServiceSummary service) {
        return hasUpdateState(
                service, UpdateStatus.State.UPDATING, UpdateStatus.State.ROLLBACK_STARTED);
    }

    private static void checkUpdate(ClusterClient client, ServiceSummary service) {
        if (hasUpdateState(
                service, UpdateStatus.State.PAUSED, UpdateStatus.State.ROLLBACK_PAUSED)) {
            String what =
                    hasUpdateState(service, UpdateStatus.State.PAUSED) ? "update" : "rollback";
            var problem =
                    new BeltException.OperationFailed(
                            ServiceProblem.UPDATE_PAUSED,
                            "the "
                                    + what
                                    + " of "
                                    + service.name()
                                    + " is paused: "
                                    + service.updateStatus().orElseThrow().message());
            if (service.updateStatus().flatMap(UpdateStatus::findPullFailure).isPresent()) {
                throw problem.withDetail(
                                "the old tasks keep running; correct the image or the login, and deploy again")
                        .withRemedy("belt help images");
            }
            if (service.updateStatus().flatMap(UpdateStatus::findVolumeConflict).isPresent()) {
                throw problem.withDetail(
                                "the old tasks keep running; stop that container, and deploy again")
                        .withRemedy("belt help " + ServiceProblem.FOREIGN_WRITER.id());
            }
            Stalled.lastFailure(client, service).ifPresent(problem::withDetail);
            throw problem.withRemedy("belt service ps " + service.name());
        }
    }

    private static Count count(
            ServicePoll poll, ServiceSummary service, TaskSummary.Sample sample) {
        Set<String> usable =
                poll.nodes().all().stream()
                        .filter(node -> node.state() != NodeState.DOWN)
                        .map(NodeSummary::id)
                        .collect(Collectors.toSet());
        var bySlot = new HashMap<String, TaskSummary>();
        for (TaskSummary task : sample.tasks()) {
            String slot = TaskName.slotOf(task);
            bySlot.merge(slot, task, Convergence::present);
        }
        List<TaskSummary> running =
                bySlot.values().stream()
                        .filter(task ->
                                usable.contains(task.nodeId())
                                        && !task.desired().terminal()
                                        && task.running())
                        .toList();
        String error =
                bySlot.values().stream()
                        .map(task -> task.status().error())
                        .filter(text -> !text.isEmpty())
                        .findFirst()
                        .orElse("");
        Instant since =
                running.stream()
                        .map(task -> task.status().at())
                        .max(Comparator.naturalOrder())
                        .orElse(Instant.EPOCH);
        boolean mayEnd =
                service.spec().task().restart().conditionOrDefault() != RestartCondition.ANY;
        long ended =
                (mayEnd ? sample.omitted(TaskState.COMPLETE, TaskState.SHUTDOWN) : 0)
                        + bySlot.values().stream()
                                .filter(task ->
                                        mayEnd
                                                && task.state() == TaskState.COMPLETE
                                                && task.desired() != TaskState.REMOVE)
                                .count();
        return new Count(
                running.size() + sample.omittedRunning(),
                ended,
                wanted(poll, service, bySlot, ended),
                error,
                since);
    }

    /// The task of a slot that is meant to run; the newer one if both or neither are.
    private static TaskSummary present(TaskSummary a, TaskSummary b) {
        boolean first = !a.desired().terminal();
        boolean second = !b.desired().terminal();
        if (first != second) {
            return first ? a : b;
        }
        return a.createdAt().isAfter(b.createdAt()) ? a : b;
    }

    private static long wanted(
            ServicePoll poll, ServiceSummary service, Map<String, TaskSummary> bySlot, long ended) {
        if (!service.spec().global()) {
            return service.desired();
        }
        if (bySlot.isEmpty()) {
            // either no node is meant, or the managers have not evaluated the nodes yet
            boolean none =
                    poll.nodes().all().stream()
                                    .noneMatch(node ->
                                            node.state() == NodeState.UNKNOWN && !node.waits())
                            && poll.client().services().placement(service).stream()
                                    .noneMatch(node -> node.obstacles().isEmpty());
            return none ? 0 : -1;
        }
        return ended
                + poll.tasks().sample(service).omitted().stream()
                        .filter(each ->
                                !each.desired().terminal() && each.state() != TaskState.COMPLETE)
                        .mapToLong(TaskSummary.Omitted::count)
                        .sum()
                + bySlot.values().stream()
                        .filter(task ->
                                !task.desired().terminal()
                                        && task.state() != TaskState.COMPLETE
                                        && !task.stranded())
                        .count();
    }
}
