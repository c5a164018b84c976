package belt.control.deploy;

import belt.control.wait.Failed;
import belt.control.wait.Lines;
import belt.control.wait.Wait;
import belt.core.BeltException;
import belt.model.Deployment;
import belt.model.deploy.DeploymentKind;
import belt.model.deploy.DeploymentState;
import belt.model.deploy.Expectation;
import belt.model.deploy.Failure;
import belt.model.deploy.Report;
import belt.model.deploy.TimeLimit;
import belt.model.deploy.request.DeploymentRequest;
import belt.model.deploy.request.DeploymentStep;
import belt.model.state.ProjectPreview;
import belt.store.Action;
import belt.store.ChangeAuthor;
import belt.store.Proposer;
import belt.store.Store;
import belt.store.View;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Takes one deployment through its phases. What it does next follows from the store; it keeps only waits and their clocks in memory.
/// One thread at a time may call {@link #advance}, and any thread {@link #report}.
final class DeploymentRun {
    private static final Logger LOG = LoggerFactory.getLogger(DeploymentRun.class);

    /// What all runs share.
    record Context(
            Store store,
            Proposer log,
            ObjectWrites objects,
            NodeSessions nodes,
            InstantSource clock) {}

    private final Context context;
    private final String id;
    private final Lines lines = new Lines();
    private @Nullable DeploymentRequest request;
    private @Nullable Wait wait;

    /// The version of the stored state to which the wait and its clock belong.
    private long waitingIn;

    private Instant waitingSince = Instant.EPOCH;
    private volatile @Nullable Failure overdue;

    DeploymentRun(Context context, String id) {
        this.context = context;
        this.id = id;
    }

    Report report(DeploymentState state) {
        List<Report.Line> all =
                Stream.concat(lines.list().stream(), state.traces().notices().stream()).toList();
        Failure late = overdue;
        boolean applied = state.next() > 0 && state.next() >= state.header().steps();
        return switch (state.phase()) {
            case APPLYING ->
                    new Report(
                            late == null ? Report.Stage.RUNNING : Report.Stage.OVERDUE,
                            applied,
                            all,
                            late);
            case QUEUED -> new Report(Report.Stage.QUEUED, false, all, null);
            case VERIFYING, UNDOING -> new Report(Report.Stage.RUNNING, applied, all, null);
            case SUCCEEDED -> new Report(Report.Stage.SUCCEEDED, true, all, null);
            case FAILED -> new Report(Report.Stage.FAILED, applied, all, state.failure());
        };
    }

    /// Continues until the deployment ends or has to wait.
    ///
    /// @return how long it took to find that out
    Duration advance() throws InterruptedException {
        long lookedAtNanos = System.nanoTime();
        try {
            while (step()) {
                lookedAtNanos = System.nanoTime();
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
            }
        } catch (BeltException.Unreachable | BeltException.StillRunning e) {
            LOG.debug("deployment {}: the outcome of a step is unknown: {}", id, e.getMessage());
        }
        return Duration.ofNanos(System.nanoTime() - lookedAtNanos);
    }

    private boolean step() throws InterruptedException {
        StateWriter writer =
                context.store()
                        .read(view -> view.resource(DeploymentState.KIND, id))
                        .map(stored -> new StateWriter(context.store(), context.log(), stored))
                        .orElse(null);
        if (writer == null || writer.state().hasEnded()) {
            request = null;
            wait = null;
            return false;
        }
        DeploymentState state = writer.state();
        if (writer.version() != waitingIn) {
            waitingIn = writer.version();
            waitingSince = context.clock().instant();
            wait = null;
            overdue = null;
        }
        DeploymentState.Header header = state.header();
        try (var _ =
                new ChangeAuthor(
                                header.who(),
                                header.command(),
                                header.attributed() ? identity(state) : null)
                        .begin()) {
            return attempt(writer);
        } catch (StateWriter.Stale _) {
            return true;
        }
    }

    private Deployment identity(DeploymentState state) {
        return new Deployment(
                state.header().stack(),
                id,
                state.header().kind() == DeploymentKind.ROLLBACK,
                state.header().revision());
    }

    private boolean attempt(StateWriter writer) throws InterruptedException {
        Failure failure;
        try {
            return proceed(writer);
        } catch (BeltException.Unreachable | BeltException.StillRunning | StateWriter.Stale e) {
            throw e;
        } catch (Failed e) {
            failure = e.failure();
        } catch (BeltException e) {
            failure = Failure.of(e);
        } catch (RuntimeException e) {
            LOG.error("deployment {} has an internal error", id, e);
            failure = new Failure(Failure.Kind.FAILED, "internal error in the leader: " + e);
        }
        if (Thread.interrupted()) {
            throw new InterruptedException(); // the leadership has ended, which is not the
            // deployment's failure
        }
        Failure first = writer.state().failure();
        if (first == null) {
            writer.store(writer.state().failing(failure));
        } else {
            end(
                    writer,
                    request == null
                            ? first
                            : first.leaving(steps(writer, request).leftAfter(failure)));
        }
        return true;
    }

    private Steps steps(StateWriter writer, DeploymentRequest known) {
        return new Steps(
                context.objects(),
                context.nodes(),
                writer,
                known,
                new StepClock(
                        Duration.between(waitingSince, context.clock().instant()),
                        known.limit(),
                        lines));
    }

    private boolean proceed(StateWriter writer) throws InterruptedException {
        DeploymentState state = writer.state();
        if (!context.store()
                .read(DeploymentOps::incarnation)
                .equals(state.header().incarnation())) {
            // The original cluster has continued it, and may still be running.
            var restored =
                    new Failure(
                            Failure.Kind.CANCELED,
                            "the cluster was restored from a backup that was taken during this deployment");
            writer.store(
                    state.failing(restored).in(DeploymentState.Phase.FAILED),
                    context.store().read(view -> cleaningUp(view, state)));
            return true;
        }
        if (request == null) {
            request =
                    new DeploymentOps(context.store(), context.log())
                            .read(id, state.header().parts());
        }
        Steps steps = steps(writer, request);
        Failure failure = state.failure();
        if (failure != null) {
            Optional<Boolean> undone = steps.undo(failure);
            if (undone.isEmpty()) {
                end(writer, failure);
            }
            return undone.orElse(true);
        }
        if (state.phase() == DeploymentState.Phase.QUEUED) {
            return begin(steps);
        }
        if (state.next() < request.steps().size()) {
            DeploymentStep step = request.steps().get(state.next());
            return step instanceof DeploymentStep.Await await
                    ? await(steps, await)
                    : steps.execute(step);
        }
        if (state.phase() == DeploymentState.Phase.APPLYING && !request.verification().isEmpty()) {
            writer.store(state.in(DeploymentState.Phase.VERIFYING));
            return true;
        }
        if (!waitFor(request.verification(), request.limit()).isOver()) {
            return false;
        }
        end(writer, null);
        return true;
    }

    private Wait waitFor(List<Expectation> expectations, TimeLimit limit) {
        if (wait == null) {
            wait = new Wait(context.store(), context.clock(), expectations, limit, lines);
        }
        return wait;
    }

    /// The transaction with which a deployment gets its turn.
    private record Beginning(DeploymentState state, List<Action> actions) {}

    private boolean begin(Steps steps) {
        Optional<Beginning> beginning = context.store().read(view -> findBeginning(view, steps));
        beginning.ifPresent(each -> steps.writer().store(each.state(), each.actions()));
        return beginning.isPresent();
    }

    private Optional<Beginning> findBeginning(View view, Steps steps) {
        DeploymentState state = steps.writer().state();
        view.find(ProjectPreview.KIND, state.header().stack())
                .filter(_ -> state.header().kind() != DeploymentKind.REMOVAL)
                .flatMap(preview -> preview.findLateness(context.clock().instant()))
                .ifPresent(reason -> {
                    throw new Failed(
                            new Failure(Failure.Kind.CANCELED, reason).withRemedy("belt stack ls"));
                });
        var turns = new Turns(view, id, state, steps.request());
        Turns.Obstacle obstacle = turns.findObstacle().orElse(null);
        List<Action> stops = turns.stopEarlier();
        // An outdated rollback must not stop anything.
        if ((obstacle == null || !stops.isEmpty())
                && DeploymentOps.isOutdated(view, steps.request())) {
            throw new Failed(
                    new Failure(
                                    Failure.Kind.OUTDATED,
                                    "another command has changed stack "
                                            + state.header().stack()
                                            + " since this one made its plan")
                            .withRemedy("belt history"));
        }
        if (!stops.isEmpty()) {
            return Optional.of(new Beginning(state, stops));
        }
        if (obstacle == null) {
            return Optional.of(
                    new Beginning(state.in(DeploymentState.Phase.APPLYING), turns.holdOthers()));
        }
        if (steps.patience().exceeds(steps.request().limit().duration())) {
            throw new Failed(obstacle.timeout());
        }
        if (!turns.takesOver()) {
            lines.add(Report.Line.note(obstacle.note()));
        }
        return Optional.empty();
    }

    private boolean await(Steps steps, DeploymentStep.Await step) {
        StateWriter writer = steps.writer();
        Wait current = waitFor(step.expectations(), steps.request().limit());
        if (steps.request().steps().stream()
                .skip(writer.state().next() + 1L)
                .limit(1)
                .anyMatch(DeploymentStep.CommitAdoption.class::isInstance)) {
            lines.add(Report.Line.note("verifying the new containers"));
        }
        try {
            if (!current.isOver()) {
                return false;
            }
            writer.advance();
        } catch (Failed e) {
            Failure failure = e.failure();
            List<String> remaining = steps.remaining();
            // Giving up would leave the old services with a migrated database.
            if (failure.kind() == Failure.Kind.TIMED_OUT
                    && step.required()
                    && current.awaitsRunningJobs()) {
                overdue =
                        failure.withDetail("the deployment continues when the job has completed")
                                .withRemedy("belt op attach " + DeploymentState.operation(id));
                return false;
            }
            if (step.required() && !(current.needsDownNode() && canSkip(step, remaining))) {
                throw remaining.isEmpty()
                        ? e
                        : new Failed(
                                failure.leaving("not deployed: " + String.join(", ", remaining)));
            }
            String who = remaining.isEmpty() ? "the deployment" : remaining.getFirst();
            writer.store(
                    writer.state()
                            .advanced()
                            .noting(
                                    Report.Line.warning(
                                            who
                                                    + " continues without "
                                                    + step.expectations().getFirst().service()
                                                    + ": "
                                                    + failure.message())));
        }
        return true;
    }

    /// A plain dependency only orders the start, so the loss of its node does not block updates of existing services. It still blocks
    /// jobs, which may have only one attempt.
    private boolean canSkip(DeploymentStep.Await step, List<String> remaining) {
        return step.expectations().stream()
                        .allMatch(each ->
                                !each.changed()
                                        && (each.goal() == Expectation.Goal.STARTED
                                                || each.goal() == Expectation.Goal.UP))
                && remaining.stream()
                        .allMatch(name ->
                                context.objects()
                                        .findService(name)
                                        .filter(each -> !each.spec().job())
                                        .isPresent());
    }

    private List<Action> cleaningUp(View view, DeploymentState state) {
        var actions =
                new ArrayList<>(
                        Deployments.removingParts(view, part -> part.name().startsWith(id + ".")));
        actions.addAll(new DataSnapshots(view, state.header().stack()).withdrawing(id));
        return actions;
    }

    /// Also deletes the request with its secrets.
    private void end(StateWriter writer, @Nullable Failure failure) {
        DeploymentState state = writer.state();
        DeploymentState.Header header = state.header();
        writer.store(
                failure == null
                        ? state.in(DeploymentState.Phase.SUCCEEDED)
                        : state.failing(failure).in(DeploymentState.Phase.FAILED),
                context.store()
                        .read(view -> {
                            var actions = new ArrayList<>(cleaningUp(view, state));
                            if (failure == null && !state.traces().finishedRelease().isEmpty()) {
                                actions.addAll(
                                        new DataSnapshots(view, header.stack())
                                                .settling(id, header.order()));
                            } else if (failure == null) {
                                actions.addAll(
                                        new Releases(view, header.stack())
                                                .discardingSnapshotOf(id));
                            }
                            if (failure != null && spoilsRelease(state, failure)) {
                                var releases = new Releases(view, header.stack());
                                actions.addAll(
                                        releases.finish(state.traces().finishedRelease(), false));
                                actions.addAll(
                                        releases.recordFailure(
                                                identity(state), header.who(), header.command()));
                            }
                            return actions;
                        }));
        LOG.info(
                "deployment {} of stack {} {}",
                id,
                header.stack(),
                failure == null ? "succeeded" : "failed: " + failure.message());
    }

    /// A deployment that never got its turn has changed nothing, and one whose services are rolled back or removed afterward has not failed.
    private static boolean spoilsRelease(DeploymentState state, Failure failure) {
        DeploymentKind kind = state.header().kind();
        return (kind == DeploymentKind.DEPLOYMENT || kind == DeploymentKind.ROLLBACK)
                && !state.header().stack().isEmpty()
                && switch (failure.kind()) {
                    case OUTDATED, MIGRATING -> false;
                    case CANCELED -> state.next() > 0;
                    case CONCURRENT -> state.next() > 0 && state.next() < state.header().steps();
                    case NOT_FOUND -> state.next() < state.header().steps();
                    default -> true;
                };
    }
}
