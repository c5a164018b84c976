package belt.control.wait;

import belt.model.deploy.Expectation;
import belt.model.deploy.Failure;
import belt.model.deploy.Report;
import belt.model.deploy.TimeLimit;
import belt.store.Store;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/// Waits for several services at once. Not thread-safe.
public final class Wait {
    /// A wait without a progress display says what it waits for after this time.
    private static final Duration QUIET = Duration.ofSeconds(10);

    private final Store store;
    private final InstantSource clock;
    private final TimeLimit limit;
    private final Lines lines;
    private final List<ServiceWait> pending = new ArrayList<>();
    private final Instant begun;
    private Instant deadline;

    public Wait(
            Store store,
            InstantSource clock,
            List<Expectation> expectations,
            TimeLimit limit,
            Lines lines) {
        this.store = store;
        this.clock = clock;
        this.limit = limit;
        this.lines = lines;
        this.begun = clock.instant();
        this.deadline = begun.plus(limit.duration());
        expectations.forEach(each -> pending.add(new ServiceWait(each, begun, lines::add)));
    }

    /// Looks at the services again.
    ///
    /// @throws Failed if waiting cannot help, or the time is over
    public boolean isOver() {
        Instant now = clock.instant();
        for (Iterator<ServiceWait> each = pending.iterator(); each.hasNext(); ) {
            ServiceWait wait = each.next();
            long running = wait.mostRunning();
            if (store.read(view -> wait.isOver(view, now))) {
                each.remove();
            }
            if (limit.sliding() && wait.mostRunning() > running) {
                deadline = now.plus(limit.duration());
            }
        }
        if (pending.isEmpty()) {
            return true;
        }
        Expectation first = pending.getFirst().expected();
        if (!now.isBefore(deadline)) {
            throw new Failed(timeout(first));
        }
        if (!first.goal().isMonitored() && now.isAfter(begun.plus(QUIET))) {
            lines.add(Report.Line.note("waiting until " + first.text()));
        }
        return false;
    }

    private Failure timeout(Expectation first) {
        pending.forEach(wait -> wait.show(Report.Line.Kind.FAILED, wait.last()));
        Failure failure =
                first.goal().isMonitored()
                        ? new Failure(
                                        Failure.Kind.TIMED_OUT,
                                        first.service()
                                                + " has not converged: "
                                                + pending.getFirst().last())
                                .withDetail("the operation continues in the background")
                        : new Failure(
                                Failure.Kind.TIMED_OUT,
                                "timed out after "
                                        + limit.duration().toSeconds()
                                        + " s waiting until "
                                        + first.text());
        return failure.withRemedy("belt why " + first.service());
    }

    /// {@link #isOver} for a client.
    public Report report() {
        try {
            Report.Stage stage = isOver() ? Report.Stage.SUCCEEDED : Report.Stage.RUNNING;
            return new Report(stage, true, lines.list(), null);
        } catch (Failed e) {
            return new Report(Report.Stage.FAILED, true, lines.list(), e.failure());
        }
    }

    /// Whether the wait has failed only because a node is down.
    public boolean needsDownNode() {
        return pending.stream().anyMatch(ServiceWait::needsDownNode);
    }

    /// Whether all services that are still waited for are jobs that are running.
    public boolean awaitsRunningJobs() {
        return store.read(view ->
                pending.stream()
                        .allMatch(wait ->
                                view.serviceByName(wait.expected().service())
                                        .filter(job -> JobRun.isRunning(view, job))
                                        .isPresent()));
    }
}
