package belt.operations.applications.stack;

import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.client.TaskSamples;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.model.Dialect;
import belt.model.ServiceSpec;
import belt.model.state.StackReleases;
import belt.operations.access.api.Polling;
import belt.operations.applications.service.ServiceOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Keeps a deployment from interrupting a migration, which is a job that another service waits for. Not thread-safe.
final class MigrationWait {
    /// How long another deployment is given while no migration runs. Its process may have been killed, so it holds no lock.
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(20);

    private final StackRun run;
    private final StackPlan plan;
    private final Polling polling;
    private Deadline grace = Deadline.in(GRACE_PERIOD);
    private boolean waited;

    MigrationWait(StackRun run, StackPlan plan, Polling polling) {
        this.run = run;
        this.plan = plan;
        this.polling = polling;
    }

    /// Begins the deployment once the stack's migrations, and the deployment that runs them, have ended.
    ///
    /// @throws BeltException.Conflict with {@link StackProblem#OUTDATED} if that deployment has changed services meanwhile
    void awaitTurn(ReleaseStep.RecordRelease step) throws InterruptedException {
        UnaryOperator<ServiceSpec> complete = spec -> run.complete(spec, "");
        boolean changes =
                !plan.removed().isEmpty() || !plan.services().allMatch(ReleaseState::isOneOff);
        if (!changes
                || Stream.concat(
                                step.stack().services().values().stream(),
                                step.seen().current().specs())
                        .noneMatch(this::isMigration)) {
            run.releases().beginDeployment(run.manager(), step, complete, _ -> true);
            return;
        }
        grace = Deadline.in(GRACE_PERIOD);
        try {
            await(
                    _ -> true,
                    () ->
                            run.releases()
                                    .beginDeployment(
                                            run.manager(), step, complete, this::mayTakeOver));
        } catch (BeltException.Conflict e) {
            if (e.code() != StackProblem.CONCURRENT
                    || !(waited || step.seen().stored().running())) {
                throw e;
            }
            throw new BeltException.Conflict(
                            StackProblem.OUTDATED,
                            "another deployment has changed stack "
                                    + plan.stack()
                                    + " while this one waited")
                    .withRemedy("belt history");
        }
    }

    /// Called just before a service is updated, because a command that was overtaken may have started it since {@link #awaitTurn}.
    void awaitEnd(ServiceSpec spec) throws InterruptedException {
        if (isMigration(spec)) {
            await(spec.name()::equals, () -> true);
            run.requireLatest();
        }
    }

    private boolean mayTakeOver(StackReleases stored) {
        if (!stored.running() || grace.passed()) {
            return true;
        }
        announce("another deployment of " + plan.stack());
        return false;
    }

    private void await(Predicate<String> selected, Deadline.Condition then)
            throws InterruptedException {
        var running = new ArrayList<String>();
        boolean ended =
                polling.until(() -> {
                    ClusterClient manager = run.manager();
                    List<ServiceSummary> jobs =
                            manager.services().list().stream()
                                    .filter(each ->
                                            selected.test(each.name()) && isMigration(each.spec()))
                                    .toList();
                    TaskSamples tasks = ServiceOutcome.tasks(manager, jobs);
                    running.clear();
                    jobs.stream()
                            .filter(job -> ServiceOutcome.isRunning(tasks, job))
                            .forEach(job -> running.add(job.name()));
                    if (running.isEmpty()) {
                        return then.holds();
                    }
                    announce("job " + running.getFirst());
                    grace = Deadline.in(GRACE_PERIOD);
                    return false;
                });
        if (!ended) {
            throw running.isEmpty()
                    ? run.releases().concurrent()
                    : new BeltException.Conflict(
                                    StackProblem.MIGRATING,
                                    "timed out waiting for job "
                                            + running.getFirst()
                                            + ", which another deployment has started")
                            .withDetail(
                                    "deploy again when it has finished, or abort it with belt service rm "
                                            + running.getFirst())
                            .withRemedy("belt logs " + running.getFirst());
        }
    }

    private void announce(String what) {
        if (!waited) {
            run.out().say("waiting for " + what + " to finish");
        }
        waited = true;
    }

    /// A project's job also counts if the new files no longer define it as one.
    private boolean isMigration(ServiceSpec spec) {
        return spec.job()
                && spec.schedule().isEmpty()
                && LiveStack.belongs(spec.labels(), plan.stack())
                && !ReleaseState.isOneOff(spec)
                && BackupSpecs.findVolume(spec).isEmpty()
                && plan.findRelease()
                        .filter(step ->
                                step.stack().isAwaitedJob(spec.name())
                                        || (spec.dialect().has(Dialect.Rule.JOBS_FROM_DEPENDENCIES)
                                                && plan.removed().contains(spec.name())))
                        .isPresent();
    }
}
