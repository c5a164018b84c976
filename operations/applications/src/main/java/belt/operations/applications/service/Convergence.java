package belt.operations.applications.service;

import belt.core.BeltException;
import belt.model.deploy.Expectation;
import belt.model.deploy.TimeLimit;
import belt.model.deploy.WaitRequest;
import belt.operations.Progress;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Gatherers;

/// Waits for services, which the leader watches. All methods throw {@link BeltException.StillRunning} after the invocation's timeout, and
/// {@link BeltException.OperationFailed} if an update stopped because of failures, or if waiting cannot help.
public record Convergence(Supplier<LeaderReports> reports, TimeLimit limit) {
    /// Waits until services match their spec and have stayed so for the monitor time.
    ///
    /// @param services ids or names
    /// @param unchanged whether nothing was changed before: tasks that have run for long enough then need not be watched
    public void await(List<String> services, Progress progress, boolean unchanged)
            throws InterruptedException {
        await(Expectation.of(services, Expectation.Goal.CONVERGED, !unchanged), progress);
    }

    public void awaitRestart(List<String> services) throws InterruptedException {
        await(Expectation.of(services, Expectation.Goal.RESTARTED, true), Progress.NONE);
    }

    /// @param changed whether it was changed just now: then a rollback is a failure
    public void await(Dependency dependency, boolean changed) throws InterruptedException {
        await(List.of(dependency.expectation(changed)), Progress.NONE);
    }

    public void awaitRun(String job) throws InterruptedException {
        await(List.of(new Expectation(job, Expectation.Goal.RUN_COMPLETED, false)), Progress.NONE);
    }

    public void awaitUp(Collection<String> services, Collection<String> changed)
            throws InterruptedException {
        await(Expectation.up(services, changed), Progress.NONE);
    }

    public void await(List<Expectation> expectations, Progress progress)
            throws InterruptedException {
        announce(expectations, progress);
        for (List<Expectation> some :
                expectations.stream()
                        .gather(Gatherers.windowFixed(WaitRequest.MAX_EXPECTATIONS))
                        .toList()) {
            LeaderReports leader = reports.get();
            leader.requireSuccess(
                    leader.follow(
                            (client, each) -> client.await(new WaitRequest(some, limit), each),
                            _ -> false,
                            progress));
        }
    }

    /// Tells a display how many services will report that they are done.
    public static void announce(List<Expectation> expectations, Progress progress) {
        int monitored =
                (int)
                        expectations.stream()
                                .filter(each -> each.changed() && each.goal().isMonitored())
                                .count();
        if (monitored > 0) {
            progress.expect(monitored);
        }
    }
}
