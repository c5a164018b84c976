package belt.operations.applications.service;

import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.client.TaskSummary;
import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.core.Deadline;
import belt.model.ServiceSpec;
import belt.model.TaskOption;
import belt.model.TaskState;
import belt.model.UpdateConfig;
import belt.model.UpdateStatus;
import belt.model.health.ServiceCause;
import belt.model.health.ServiceVerdict;
import belt.model.state.GroupPolicy;
import belt.model.state.GroupStatus;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.access.api.Polling;
import belt.operations.machines.machine.StoredGroups;
import belt.operations.workspace.cluster.HelloSource;
import belt.operations.workspace.invocation.Reporter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Waits until services match their spec and have stayed so for the monitor time, as the docker CLI counts.
public final class Convergence {

    /// How long the autoscaler may take to react to pending tasks: its longest pause, and as long again to start and decide.
    private static final Duration CONTROLLER = GroupStatus.BEAT.plus(GroupStatus.BEAT);

    private static final Duration MAX_QUICK_START = Duration.ofSeconds(1);

    private static final Set<TaskState> STARTED =
            Set.of(TaskState.STARTING, TaskState.RUNNING, TaskState.COMPLETE, TaskState.FAILED);

    /// The longest time for which the running tasks of a service in a crash loop are watched for another failure.
    private static final Duration LOOP_MONITOR = Duration.ofSeconds(30);

    private final AtomicLong advances = new AtomicLong();
    private final Polling polling;
    private final InstantSource clock;
    private final Apis apis;
    private final Reporter out;

    /// @param apis finds a manager for every poll: the previous one may be gone
    /// @param extendsTimeout whether the timeout starts again when more tasks run than ever before
    public Convergence(
            Apis apis, Polling polling, boolean extendsTimeout, InstantSource clock, Reporter out) {
        this.polling = extendsTimeout ? polling.whileAdvancing(advances::get) : polling;
        this.clock = clock;
        this.apis = apis;
        this.out = out;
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
        await(services, progress, unchanged, false);
    }

    /// @param skipDownNodes whether a service that needs a node that is down causes only a warning, unless that node blocks the
    ///     update of its other tasks
    public void await(
            List<String> services, Progress progress, boolean unchanged, boolean skipDownNodes)
            throws InterruptedException {
        if (!unchanged) {
            progress.expect(services.size());
        }
        Instant now = clock.instant();
        var waits =
                services.stream()
                        .map(name -> new Wait(name, unchanged ? now : Instant.MIN))
                        .toList();
        awaitAll(waits, progress, skipDownNodes);
    }

    /// Waits for services whose tasks start again without a change of their spec, for example on another node. An update or
    /// rollback that had already paused causes only a warning.
    ///
    /// @throws BeltException as {@link #await}
    public void awaitRestart(List<String> services) throws InterruptedException {
        awaitAll(
                services.stream().map(name -> new Wait(name, Instant.MIN, true)).toList(),
                Progress.NONE,
                false);
    }

    private void awaitAll(List<Wait> all, Progress progress, boolean skipDownNodes)
            throws InterruptedException {
        var waits = new ArrayList<>(all);
        boolean converged =
                polling.until(() -> {
                    ServicePoll poll = poll(waits.stream().map(wait -> wait.name).toList());
                    Iterator<Wait> each = waits.iterator();
                    for (ServiceSummary service : poll.services()) {
                        Wait wait = each.next();
                        try {
                            if (wait.isOver(poll, service, progress)) {
                                each.remove();
                            }
                        } catch (BeltException.OperationFailed e) {
                            if (!skipDownNodes
                                    || !needsDownNode(poll, service)
                                    || poll.tasksOf(service).hasSlotsToUpdate()) {
                                throw e;
                            }
                            out.warn(String.valueOf(e.getMessage()));
                            each.remove();
                        }
                    }
                    return waits.isEmpty();
                });
        if (!converged) {
            waits.forEach(wait -> progress.failed(wait.name, wait.last));
            Wait first = waits.getFirst();
            throw new BeltException.StillRunning(
                            CoreProblem.DEADLINE, first.name + " has not converged: " + first.last)
                    .withDetail("the operation continues in the background")
                    .withRemedy("belt why " + first.name);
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

    /// Whether a service is failing only because a node is down.
    public boolean isNodeDown(String service) throws InterruptedException {
        ServicePoll poll = poll(List.of(service));
        return needsDownNode(poll, poll.services().getFirst());
    }

    private boolean needsDownNode(ServicePoll poll, ServiceSummary service) {
        ServiceVerdict verdict = poll.tasksOf(service).verdict(clock.instant());
        return verdict.isFailing()
                && verdict.findings().stream()
                        .map(ServiceVerdict.Finding::cause)
                        .allMatch(cause ->
                                cause == ServiceCause.NODE_DOWN
                                        || (cause == ServiceCause.UNSCHEDULABLE
                                                && poll.fitsDownNode(service)));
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
                    return wait.isDone(poll, now, Progress.NONE);
                });
    }

    /// Waits until the containers of these services have started. If nothing was changed, a crash loop is an error; otherwise the change may
    /// still fix it, and it is a warning.
    ///
    /// @param changed those that were just created or updated
    public void awaitUp(Collection<String> services, Collection<String> changed)
            throws InterruptedException {
        var pending = new LinkedHashSet<>(services);
        var looping = new LinkedHashSet<String>();
        List<String> unchanged = services.stream().filter(each -> !changed.contains(each)).toList();
        polling.require(
                "a manager responds",
                CoreProblem.DEADLINE,
                () -> {
                    ServicePoll poll = poll(unchanged);
                    for (ServiceSummary service : poll.services()) {
                        ServiceVerdict verdict =
                                service.isJob()
                                        ? ServiceVerdict.HEALTHY
                                        : poll.tasksOf(service).verdict(clock.instant());
                        if (changed.isEmpty() && keepsFailing(verdict)) {
                            looping.add(service.name());
                            pending.remove(service.name());
                        } else if (isUp(poll, service)) {
                            warnIfFailing(service.name(), verdict);
                            pending.remove(service.name());
                        } else if (new Wait(service.name(), Instant.MAX)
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
        if (!looping.isEmpty()) {
            out.say("waiting for " + String.join(", ", looping) + " to stop restarting");
            await(List.copyOf(looping), Progress.NONE, true);
        }
    }

    /// A loop of exits with code 0 may be intended, as with a queue worker or a setup container that has `restart: always`.
    private static boolean keepsFailing(ServiceVerdict verdict) {
        return verdict.find(ServiceCause::isLoop)
                .filter(loop -> loop.hasFailures(slot -> slot.last().state() != TaskState.COMPLETE))
                .isPresent();
    }

    private void warnIfFailing(String service, ServiceVerdict verdict) {
        if (verdict.isFailing()) {
            out.warnOnce(
                    service + ": " + verdict.text() + "; see " + verdict.cause().remedy(service));
        }
    }

    private ServicePoll poll(List<String> services) throws InterruptedException {
        return ServicePoll.of(apis.recentManager(), services);
    }

    /// Waiting for one service.
    private final class Wait {

        private final Instant begun;
        private final Stability stable = new Stability();
        private final Stability stableInLoop = new Stability();
        private final ServiceWatch watch = new ServiceWatch();
        private String name;
        private long mostRunning;
        private final boolean afterRestart;

        /// Whether its update was paused at every look, the first one too.
        private boolean pausedBefore = true;

        private boolean sawUpdate;

        private String last = "no manager has responded";

        /// When the controller of groups was last seen at work, or first looked for.
        private @Nullable Instant controllerSeen;

        /// @param begun tasks that had run for the monitor time by then are stable
        Wait(String service, Instant begun) {
            this(service, begun, false);
        }

        Wait(String service, Instant begun, boolean afterRestart) {
            this.begun = begun;
            this.afterRestart = afterRestart;
            this.name = service;
        }

        boolean isOver(ServicePoll poll, ServiceSummary now, Progress progress) {
            name = now.name();
            if (now.spec().stopped()) {
                progress.done(name, "stopped");
                return true;
            }
            Optional<String> next = JobRun.findNext(now);
            if (next.isPresent()) {
                if (begun.equals(Instant.MIN)) {
                    progress.done(name, next.get());
                }
                return true;
            }
            if (now.isJob()) {
                return isDone(poll, now, progress);
            }
            // an update that had paused before is no failure once all tasks run as the spec says
            pausedBefore &=
                    hasUpdateState(now, UpdateStatus.State.PAUSED)
                            || (afterRestart
                                    && hasUpdateState(now, UpdateStatus.State.ROLLBACK_PAUSED));
            boolean ignoresPause = afterRestart && pausedBefore;
            ServiceTasks tasks = ignoresPause ? poll.tasksOfAnySpec(now) : poll.tasksOf(now);
            ServiceVerdict verdict = watch.observe(tasks, clock.instant());
            if (tasks.counts().running() > mostRunning) {
                mostRunning = tasks.counts().running();
                advances.incrementAndGet();
            }
            boolean hasError = verdict.isFailing() || verdict.cause() == ServiceCause.RESTARTING;
            last =
                    tasks.text()
                            + (hasError ? " (" + verdict.text() + ")" : "")
                            + slowNode(poll, tasks);
            if (verdict.cause().isPausedUpdate()
                    && !ignoresPause
                    && !(pausedBefore && tasks.isComplete())) {
                throw Stalled.paused(poll.client(), now, verdict.cause());
            }
            boolean complete = tasks.isComplete() && !isUpdating(now);
            boolean stableBefore =
                    complete && !tasks.runningSince().plus(monitor(now)).isAfter(begun);
            sawUpdate |= isUpdating(now);
            Duration left =
                    now.updateStatus()
                            .filter(_ -> sawUpdate)
                            .map(UpdateStatus::completedAt)
                            .map(end -> unwatched(monitor(now), tasks.runningSince(), end))
                            .orElse(monitor(now));
            boolean stableNow = stable.holds(complete, left);
            // A dependency only has to be running: the service that waits for it may be the fix.
            boolean looping =
                    !stableInLoop.holds(complete, LOOP_MONITOR)
                            && !begun.equals(Instant.MAX)
                            && keepsFailing(verdict);
            if (!looping && (stableBefore || stableNow)) {
                if (!stableBefore) {
                    progress.done(name, "converged: " + tasks.text());
                }
                warnIfFailing(name, verdict);
                return true;
            }
            progress.state(
                    name,
                    complete
                            ? "verifying that the tasks are stable"
                            : (isUpdating(now) ? "updating: " : "") + last);
            endIfFailing(poll, tasks, verdict, progress);
            return false;
        }

        private String slowNode(ServicePoll poll, ServiceTasks tasks) {
            return new TaskNodes(tasks.bySlot().values(), poll.nodes()).progress(clock.instant());
        }

        private boolean isDone(ServicePoll poll, ServiceSummary now, Progress progress) {
            JobRun run = JobRun.of(now, poll.tasks());
            var tasks =
                    ServiceTasks.of(
                            now,
                            new TaskSummary.Sample(run.open(), poll.tasks().sample(now).omitted()));
            ServiceVerdict verdict = watch.observe(tasks, clock.instant());
            last = run.text() + slowNode(poll, tasks);
            if (verdict.cause().isPausedUpdate()) {
                throw Stalled.paused(poll.client(), now, verdict.cause());
            }
            if (run.complete()) {
                progress.done(name, last);
                return true;
            }
            if (run.failed() && now.spec().task().restart().isNever()) {
                progress.failed(name, run.error());
                throw Stalled.problem(
                        poll.client(),
                        name,
                        new ServiceVerdict.Finding(ServiceCause.JOB_FAILED, run.error()),
                        run.open());
            }
            progress.state(name, last);
            endIfFailing(poll, tasks, verdict, progress);
            return false;
        }

        private void endIfFailing(
                ServicePoll poll, ServiceTasks tasks, ServiceVerdict verdict, Progress progress) {
            watch.findLasting(tasks, verdict, clock.instant())
                    // A database that starts on moved or restored data may need a long recovery.
                    .filter(finding -> !afterRestart || finding.cause() != ServiceCause.UNHEALTHY)
                    .filter(finding -> !awaitsMachines(poll, tasks.service(), finding))
                    .ifPresent(finding -> {
                        progress.failed(name, finding.text("it"));
                        throw Stalled.problem(
                                poll.client(), name, finding, watch.attempts(finding));
                    });
        }

        private boolean awaitsMachines(
                ServicePoll poll, ServiceSummary service, ServiceVerdict.Finding finding) {
            if (finding.failures() == null) {
                return ServiceTasks.awaitsNodes(poll.nodes()) || machinesMayCome(poll.client());
            }
            // The autoscaler uploads the built-in image only after a machine has joined.
            return finding.cause() == ServiceCause.REJECTED
                    && HelloSource.makes(service.image())
                    && machinesMayCome(poll.client());
        }

        private boolean machinesMayCome(ClusterClient client) {
            Instant now = clock.instant();
            StoredGroups groups = StoredGroups.of(client);
            GroupStatus status = groups.status();
            if (controllerSeen == null || !status.doing().isEmpty()) {
                controllerSeen = now;
            }
            return autoscalerMayReact(groups.policy(), status, controllerSeen, now);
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
        if (service.isJob()
                || (isUpdating(service)
                        && (service.spec().update() != null || service.spec().global()))) {
            return false;
        }
        return service.spec().global()
                ? service.updateStatus().filter(UpdateStatus::isPaused).isEmpty()
                        && poll.tasksOf(service).haveAllStarted()
                : startedSlots(service.spec(), poll.tasks().sample(service))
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

    /// The part of the monitor time for which the leader had not watched the tasks when it completed their update.
    static Duration unwatched(Duration monitor, Instant runningSince, Instant completedAt) {
        long watched = Duration.between(runningSince, completedAt).toMillis();
        return monitor.minusMillis(Math.clamp(watched, 0, monitor.toMillis()));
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
}
