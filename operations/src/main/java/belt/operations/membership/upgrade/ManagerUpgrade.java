package belt.operations.membership.upgrade;

import belt.core.BeltException;
import belt.core.Outcome;
import belt.operations.Progress;
import belt.operations.access.api.Managers;
import belt.operations.machines.machine.MachineOperations;
import belt.operations.machines.machine.OutcomeSummary;
import belt.operations.machines.node.NodeProvisioning;
import belt.operations.membership.power.Batch;
import belt.operations.membership.power.MachineSteps;
import belt.operations.membership.power.RecoveryWaiter;
import belt.operations.membership.power.ResizeOrder;
import belt.operations.membership.power.ResizeRun;
import belt.operations.membership.power.RollingOperation;
import belt.operations.membership.power.StageProgress;
import belt.operations.membership.upgrade.ManagerUpgradePlan.Step;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.cluster.StoppedMachines;
import belt.provider.Machine;
import belt.provision.step.Plan;
import java.util.List;

/// Upgrades managers while the cluster works: each is demoted, changed and promoted before the next one begins. A label on the
/// node remembers that it was a manager, so that any operator can finish an interrupted upgrade.
///
/// @param clusterContext the cluster
/// @param progress shows how far each manager is
/// @param command continues with the upgrade; the label's value
public record ManagerUpgrade(ClusterContext clusterContext, Progress progress, String command) {
    /// Ends at the first manager that does not come back: the next one might be one too many.
    ///
    /// @throws BeltException if one of them was not upgraded
    public void run(ManagerUpgradePlan plan) throws InterruptedException {
        progress.expect(plan.steps().size());
        new RollingOperation(clusterContext, progress)
                .run(
                        plan.steps().stream().map(List::of).toList(),
                        Step::machine,
                        one -> steps(one.getFirst()));
    }

    private List<RollingOperation.Step> steps(Step step) {
        var members = new MemberSteps(clusterContext, progress);
        boolean demotes = step.node().manager() && step.changesMachine();
        RollingOperation.Step requirePlan = _ -> requirePlan(step.machine());
        RollingOperation.Step change = batch -> change(step, batch);
        return List.of(
                members.requireQuorumWithout(step.node()).onlyIf(demotes),
                requirePlan.onlyIf(demotes && step.change() == null),
                members.demote(step.node(), command).onlyIf(demotes || !step.node().manager()),
                change.onlyIf(step.changesMachine()),
                members.promote(step.node()),
                batch -> {
                    batch.findProblem(step.machine().name())
                            .ifPresent(problem -> {
                                throw problem;
                            });
                    progress.done(step.machine().name(), "upgraded, manager again");
                });
    }

    /// A manager that cannot be upgraded is not demoted: it must be possible to log in, and the node bundle must be
    /// whole. One that gets another size may be stopped.
    private void requirePlan(Machine machine) throws InterruptedException {
        var provisioning = new NodeProvisioning(clusterContext, Progress.NONE);
        for (Outcome<Plan> outcome : provisioning.pending(List.of(machine))) {
            if (outcome instanceof Outcome.Failed<Plan>(_, var problem)) {
                throw problem;
            }
        }
    }

    /// A failure is only recorded: the node becomes a manager again if it can.
    private void change(Step step, Batch batch) throws InterruptedException {
        var stage = new StageProgress(progress);
        try {
            if (step.change() != null) {
                new ResizeRun(clusterContext, stage)
                        .run(ResizeOrder.of(List.of(step.change()), Managers.NONE));
            }
            Machine machine = clusterContext.cluster().inventory().latest(step.machine());
            if (StoppedMachines.isRecorded(machine)) {
                progress.state(machine.name(), "starting");
                OutcomeSummary.require(
                        new MachineOperations(clusterContext, stage).start(List.of(machine)),
                        "did not start");
            }
            boolean grewRunning = step.change() != null && !step.change().down();
            new MachineSteps(clusterContext, stage)
                    .updateDaemon(
                            _ -> true,
                            grewRunning
                                    ? RecoveryWaiter.Daemon.RESTARTED
                                    : RecoveryWaiter.Daemon.UPDATED)
                    .run(batch);
        } catch (BeltException e) {
            batch.fail(step.machine().name(), e);
        }
    }
}
