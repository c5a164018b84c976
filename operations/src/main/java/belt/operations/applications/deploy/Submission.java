package belt.operations.applications.deploy;

import belt.core.BeltException;
import belt.model.deploy.DeploymentState;
import belt.model.deploy.Expectation;
import belt.model.deploy.Report;
import belt.operations.Progress;
import belt.operations.applications.service.Convergence;
import belt.operations.applications.service.LeaderReports;
import belt.operations.workspace.invocation.Reporter;
import java.util.List;

/// A deployment that the leader has stored. It continues whatever becomes of this command. Not thread-safe.
public final class Submission {
    private final String id;
    private final List<Expectation> verification;
    private final LeaderReports reports;
    private final Reporter out;
    private Work whenApplied = () -> {};

    interface Work {
        void run() throws InterruptedException;
    }

    Submission(String id, List<Expectation> verification, LeaderReports reports, Reporter out) {
        this.id = id;
        this.verification = verification;
        this.reports = reports;
        this.out = out;
    }

    void whenApplied(Work work) {
        whenApplied = work;
    }

    /// Its ID in `belt op`.
    public String operation() {
        return DeploymentState.operation(id);
    }

    /// Waits until all its changes are made.
    public void awaitChanges() throws InterruptedException {
        Report report = follow(!verification.isEmpty(), Progress.NONE);
        if (!report.applied() || verification.isEmpty()) {
            reports.requireSuccess(report);
        }
        applied();
    }

    /// Waits until its services are as expected.
    public void awaitEnd(Progress progress) throws InterruptedException {
        Convergence.announce(verification, progress);
        Report report = follow(false, progress);
        if (report.applied()) {
            applied();
        }
        reports.requireSuccess(report);
    }

    private void applied() throws InterruptedException {
        Work due = whenApplied;
        whenApplied = () -> {};
        due.run();
    }

    private Report follow(boolean untilApplied, Progress progress) throws InterruptedException {
        try {
            return reports.follow(
                    (client, each) -> client.follow(id, untilApplied, each),
                    report ->
                            report.stage() == Report.Stage.OVERDUE
                                    || (untilApplied && report.applied()),
                    progress);
        } catch (InterruptedException e) {
            out.warn(
                    "the deployment continues in the cluster; to stop it, run belt op cancel "
                            + operation());
            throw e;
        } catch (BeltException.Unreachable | BeltException.StillRunning e) {
            throw e.withDetail("the deployment continues as soon as the cluster has a leader")
                    .withRemedy("belt op attach " + operation());
        }
    }
}
