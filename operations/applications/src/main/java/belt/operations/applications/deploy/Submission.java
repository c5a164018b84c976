package belt.operations.applications.deploy;

import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.model.deploy.DeploymentKind;
import belt.model.deploy.DeploymentState;
import belt.model.deploy.Expectation;
import belt.model.deploy.Failure;
import belt.model.deploy.Report;
import belt.model.deploy.request.DeploymentRequest;
import belt.operations.Progress;
import belt.operations.applications.project.OneOff;
import belt.operations.applications.service.Convergence;
import belt.operations.applications.service.LeaderReports;
import java.util.List;
import java.util.Objects;

/// A deployment that the leader has stored. It continues whatever becomes of this command. Not thread-safe.
public final class Submission {
    private final String id;
    private final String stack;
    private final DeploymentKind kind;
    private final List<Expectation> verification;
    private final LeaderReports reports;
    private final DeploymentOperations leader;

    /// Whether it ends with a one-off container, which must not start after its command has ended.
    private final boolean attended;

    private Work whenApplied = () -> {};

    interface Work {
        void run() throws InterruptedException;
    }

    Submission(DeploymentRequest request, DeploymentOperations leader) {
        this.id = request.id();
        this.stack = request.stack();
        this.kind = request.kind();
        this.verification = request.verification();
        this.reports = leader.convergence().reports().get();
        this.leader = leader;
        this.attended =
                request.steps().stream()
                        .flatMap(step -> step.deployed().stream())
                        .anyMatch(OneOff::isOne);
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
        if (attended && report.stage() == Report.Stage.OVERDUE) {
            cancel();
            Failure late = Objects.requireNonNull(report.failure());
            throw new BeltException.StillRunning(CoreProblem.DEADLINE, late.message())
                    .withDetail("the one-off container was not started");
        }
        if (!report.applied() || verification.isEmpty()) {
            leader.requireSuccess(reports, report, kind, stack, id);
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
        leader.requireSuccess(reports, report, kind, stack, id);
    }

    private void applied() throws InterruptedException {
        Work due = whenApplied;
        whenApplied = () -> {};
        due.run();
    }

    private void cancel() throws InterruptedException {
        try {
            leader.apis().recentManager().deployments().cancel(id);
        } catch (BeltException e) {
            leader.out().warn("the one-off container may still start: " + e.getMessage());
        }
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
            if (attended) {
                cancel();
            } else {
                String condition =
                        reports.latest().stage() == Report.Stage.QUEUED
                                ? ", unless its stack changes before its turn"
                                : "";
                leader.out()
                        .warn(
                                "the deployment continues in the cluster"
                                        + condition
                                        + "; to stop it, run belt op cancel "
                                        + operation());
            }
            throw e;
        } catch (BeltException.Unreachable | BeltException.StillRunning e) {
            throw e.withDetail("the deployment continues as soon as the cluster has a leader")
                    .withRemedy("belt op attach " + operation());
        }
    }
}
