package belt.control.wait;

import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.TaskState;
import belt.model.UpdateConfig;
import belt.model.UpdateStatus;
import belt.model.deploy.Expectation;
import belt.model.deploy.Expectation.Goal;
import belt.model.deploy.Failure;
import belt.model.deploy.Report;
import belt.model.health.ServiceCause;
import belt.model.health.ServiceVerdict;
import belt.model.schedule.Schedule;
import belt.model.state.GroupPolicy;
import belt.model.state.GroupStatus;
import belt.store.View;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Waits until one service meets an {@link Expectation}. Not thread-safe.
final class ServiceWait {
    /// How long the autoscaler may take to react to pending tasks: its longest pause, and as long again to start and decide.
    private static final Duration AUTOSCALER = GroupStatus.BEAT.plus(GroupStatus.BEAT);

    /// The longest time for which the running tasks of a service in a crash loop are watched for another failure.
    private static final Duration LOOP_MONITOR = Duration.ofSeconds(30);

    private final Instant begun;
    private final Consumer<Report.Line> out;
    private final ServiceWatch watch = new ServiceWatch();
    private Expectation expected;
    private String last = "";
    private long mostRunning;
    private boolean looked;

    /// Whether its update was paused at every look, the first one too.
    private boolean pausedBefore = true;

    private boolean sawUpdate;
    private boolean needsDownNode;

    /// Since when all its tasks have been running, and when they count as stable.
    private @Nullable Instant completeSince;

    private Instant stableAt = Instant.MAX;

    /// When the autoscaler was last seen at work, or first looked for.
    private @Nullable Instant autoscalerSeen;

    ServiceWait(Expectation expected, Instant begun, Consumer<Report.Line> out) {
        this.expected = expected;
        this.begun = begun;
        this.out = out;
    }

    Expectation expected() {
        return expected;
    }

    /// What it is doing.
    String last() {
        return last;
    }

    long mostRunning() {
        return mostRunning;
    }

    /// Whether it has failed only because a node is down.
    boolean needsDownNode() {
        return needsDownNode;
    }

    /// @throws Failed if waiting cannot help
    boolean isOver(View view, Instant now) {
        Service service =
                view.service(new ServiceId(expected.service()))
                        .or(() -> view.serviceByName(expected.service()))
                        .orElseThrow(() ->
                                new Failed(
                                        new Failure(
                                                Failure.Kind.NOT_FOUND,
                                                "service " + expected.service() + " not found")));
        expected = new Expectation(service.spec().name(), expected.goal(), expected.changed());
        UpdateStatus update = service.updateStatus();
        pausedBefore &=
                update != null
                        && update.isPaused()
                        && (expected.goal() == Goal.RESTARTED || !update.isRollback());
        var tasks = new ServiceTasks(view, service, ignoresPause(), now);
        var stall = new StallReport(view, service);
        ServiceVerdict verdict = watch.observe(tasks, now);
        try {
            return isOver(new Look(view, tasks, verdict, stall, now));
        } catch (Failed e) {
            needsDownNode = needsDownNode(tasks, verdict);
            if (expected.goal() == Goal.CONVERGED_ON_LIVE_NODES
                    && needsDownNode
                    && !tasks.hasSlotsToUpdate()) {
                out.accept(Report.Line.warning(e.failure().message()));
                return true;
            }
            throw e;
        } finally {
            looked = true;
        }
    }

    private record Look(
            View view, ServiceTasks tasks, ServiceVerdict verdict, StallReport stall, Instant now) {
        Service service() {
            return tasks.service();
        }
    }

    private boolean ignoresPause() {
        return expected.goal() == Goal.RESTARTED && pausedBefore;
    }

    private boolean isOver(Look look) {
        ServiceSpec spec = look.service().spec();
        Goal goal = expected.goal();
        if (goal == Goal.RUN_COMPLETED) {
            return hasCompleted(look);
        }
        if (goal == Goal.UP_WITHOUT_LOOP
                && !looked
                && !spec.job()
                && !spec.stopped()
                && keepsFailing(look.verdict())) {
            out.accept(Report.Line.note("waiting for " + spec.name() + " to stop restarting"));
            expected = new Expectation(spec.name(), Goal.CONVERGED, false);
            return hasConverged(look);
        }
        UpdateStatus update = look.service().updateStatus();
        if (!goal.isMonitored() && expected.changed() && update != null && update.isRollback()) {
            throw look.stall().rolledBack();
        }
        if ((goal == Goal.UP || goal == Goal.UP_WITHOUT_LOOP) && look.tasks().isUp()) {
            if (!expected.changed()) {
                warnIfFailing(look.verdict());
            }
            return true;
        }
        if (goal == Goal.STARTED && look.tasks().hasStarted()) {
            return true;
        }
        if (spec.stopped()) {
            show(Report.Line.Kind.DONE, "stopped");
            return true;
        }
        Optional<Schedule> schedule = spec.schedule();
        if (schedule.isPresent()) {
            if (expected.changed()) {
                show(
                        Report.Line.Kind.DONE,
                        schedule.get().nextRun(look.service().meta().updatedAt()));
            }
            return true;
        }
        return spec.job() ? hasCompleted(look) : hasConverged(look);
    }

    private boolean hasConverged(Look look) {
        ServiceTasks tasks = look.tasks();
        ServiceVerdict verdict = look.verdict();
        mostRunning = Math.max(mostRunning, tasks.running());
        boolean hasError = verdict.isFailing() || verdict.cause() == ServiceCause.RESTARTING;
        last =
                tasks.text()
                        + (hasError ? " (" + verdict.text() + ")" : "")
                        + look.stall().slowNode(tasks.bySlot().values(), look.now());
        // An update that had paused before is no failure once all tasks run as the spec says.
        if (verdict.cause().isPausedUpdate()
                && !ignoresPause()
                && !(pausedBefore && tasks.isComplete())) {
            throw look.stall().paused(verdict.cause());
        }
        boolean complete = tasks.isComplete() && !tasks.isUpdating();
        sawUpdate |= tasks.isUpdating();
        if (!complete) {
            completeSince = null;
        } else if (isStable(look)) {
            warnIfFailing(verdict);
            return true;
        }
        show(
                Report.Line.Kind.STATE,
                complete
                        ? "verifying that the tasks are stable"
                        : (tasks.isUpdating() ? "updating: " : "") + last);
        endIfFailing(look);
        return false;
    }

    private boolean isStable(Look look) {
        // A dependency only has to be running: the service that waits for it may be the fix.
        if (!expected.goal().isMonitored()) {
            return true;
        }
        Duration monitor = monitor(look.service().spec());
        Instant running = look.tasks().runningSince();
        if (completeSince == null) {
            UpdateStatus update = look.service().updateStatus();
            Instant completed = sawUpdate && update != null ? update.completedAt() : null;
            completeSince = look.now();
            stableAt =
                    look.now()
                            .plus(
                                    completed == null
                                            ? monitor
                                            : unwatched(monitor, running, completed));
        }
        if (keepsFailing(look.verdict()) && look.now().isBefore(completeSince.plus(LOOP_MONITOR))) {
            return false;
        }
        if (!expected.changed() && !running.plus(monitor).isAfter(begun)) {
            return true;
        }
        if (look.now().isBefore(stableAt)) {
            return false;
        }
        show(Report.Line.Kind.DONE, "converged: " + look.tasks().text());
        return true;
    }

    /// The part of the monitor time for which the updater had not watched the tasks when it completed their update.
    static Duration unwatched(Duration monitor, Instant runningSince, Instant completedAt) {
        long watched = Duration.between(runningSince, completedAt).toMillis();
        return monitor.minusMillis(Math.clamp(watched, 0, monitor.toMillis()));
    }

    private static Duration monitor(ServiceSpec spec) {
        return Optional.ofNullable(spec.update())
                .map(UpdateConfig::monitor)
                .filter(Duration::isPositive)
                .orElse(UpdateConfig.DEFAULT_MONITOR);
    }

    private boolean hasCompleted(Look look) {
        JobRun run = JobRun.of(look.view(), look.service());
        last = run.text() + look.stall().slowNode(run.open(), look.now());
        if (look.verdict().cause().isPausedUpdate()) {
            throw look.stall().paused(look.verdict().cause());
        }
        if (run.isComplete()) {
            show(Report.Line.Kind.DONE, last);
            return true;
        }
        if (run.failed() && look.service().spec().task().restart().isNever()) {
            show(Report.Line.Kind.FAILED, run.error());
            throw look.stall()
                    .notRunning(
                            new ServiceVerdict.Finding(ServiceCause.JOB_FAILED, run.error()),
                            run.open());
        }
        show(Report.Line.Kind.STATE, last);
        endIfFailing(look);
        return false;
    }

    private void endIfFailing(Look look) {
        watch.findLasting(look.tasks(), look.verdict(), look.now())
                // A database that starts on moved or restored data may need a long recovery.
                .filter(finding ->
                        expected.goal() != Goal.RESTARTED
                                || finding.cause() != ServiceCause.UNHEALTHY)
                .filter(finding -> !awaitsMachines(look, finding))
                .ifPresent(finding -> {
                    show(Report.Line.Kind.FAILED, finding.text("it"));
                    throw look.stall().notRunning(finding, watch.attempts(finding));
                });
    }

    private boolean awaitsMachines(Look look, ServiceVerdict.Finding finding) {
        if (finding.failures() == null) {
            return look.tasks().awaitsNodes() || machinesMayCome(look);
        }
        // The autoscaler uploads the built-in image only after a machine has joined.
        return finding.cause() == ServiceCause.REJECTED
                && look.service().spec().image().matches("hello(:latest)?")
                && machinesMayCome(look);
    }

    private boolean machinesMayCome(Look look) {
        GroupStatus status =
                look.view().find(GroupStatus.KIND, GroupStatus.NAME).orElse(GroupStatus.NONE);
        if (autoscalerSeen == null || !status.doing().isEmpty()) {
            autoscalerSeen = look.now();
        }
        return autoscalerMayReact(
                look.view().find(GroupPolicy.KIND, GroupPolicy.NAME).orElse(GroupPolicy.NONE),
                status,
                autoscalerSeen,
                look.now());
    }

    /// An autoscaler that runs as a service may have been deployed just now, and may not have written a status yet.
    static boolean autoscalerMayReact(
            GroupPolicy policy, GroupStatus status, Instant idleSince, Instant now) {
        return (status.runs(now) || policy.controller() == GroupPolicy.Controller.SERVICE)
                && now.isBefore(idleSince.plus(AUTOSCALER));
    }

    private static boolean needsDownNode(ServiceTasks tasks, ServiceVerdict verdict) {
        return verdict.isFailing()
                && verdict.findings().stream()
                        .map(ServiceVerdict.Finding::cause)
                        .allMatch(cause ->
                                cause == ServiceCause.NODE_DOWN
                                        || (cause == ServiceCause.UNSCHEDULABLE
                                                && tasks.fitsDownNode()));
    }

    /// A loop of exits with code 0 may be intended, as with a queue worker or a setup container that has `restart: always`.
    private static boolean keepsFailing(ServiceVerdict verdict) {
        return verdict.find(ServiceCause::isLoop)
                .filter(loop -> loop.hasFailures(slot -> slot.last().state() != TaskState.COMPLETE))
                .isPresent();
    }

    private void warnIfFailing(ServiceVerdict verdict) {
        if (verdict.isFailing()) {
            out.accept(
                    Report.Line.warning(
                            expected.service()
                                    + ": "
                                    + verdict.text()
                                    + "; see "
                                    + verdict.cause().remedy(expected.service())));
        }
    }

    /// Only waits that include the monitor time have a progress display.
    void show(Report.Line.Kind kind, String text) {
        if (expected.goal().isMonitored()) {
            out.accept(new Report.Line(kind, expected.service(), text));
        }
    }
}
