package belt.operations.membership.upgrade;

import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.Outcome;
import belt.operations.Progress;
import belt.operations.access.api.Managers;
import belt.operations.machines.machine.MachinePower;
import belt.operations.machines.node.NodeProvisioning;
import belt.operations.membership.power.ResizeOrder;
import belt.operations.membership.power.ResizePlan;
import belt.operations.membership.power.ResizeRun;
import belt.operations.membership.rolling.Batch;
import belt.operations.membership.rolling.MachineSteps;
import belt.operations.membership.rolling.RecoveryWaiter;
import belt.operations.membership.rolling.RollingOperation;
import belt.operations.membership.upgrade.ManagerUpgradePlan.Step;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.operations.workspace.cluster.StoppedMachines;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import belt.provision.step.Plan;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Upgrades managers while the cluster works: each is demoted, changed and promoted before the next one begins. A label on the
/// node remembers that it was a manager, so that any operator can finish an interrupted upgrade.
///
/// @param progress shows how far each manager is
/// @param command continues with the upgrade; the label's value
public record ManagerUpgrade(
        ClusterState cluster,
        RollingOperation rolling,
        MemberSteps members,
        MachineSteps machines,
        MachinePower power,
        ResizeRun resize,
        NodeProvisioning provisioning,
        Progress progress,
        String command) {
    /// Ends at the first manager that does not come back: the next one might be one too many.
    ///
    /// @throws BeltException if one of them was not upgraded
    void run(ManagerUpgradePlan plan, UpgradeResult result) throws InterruptedException {
        var turns = new ArrayList<List<Step>>();
        for (Step step : plan.steps()) {
            BeltException obstacle = step.obstacle();
            if (obstacle == null) {
                turns.add(List.of(step));
            } else {
                result.skip(step.machine().name(), obstacle);
            }
        }
        progress.expect(turns.size());
        rolling.run(
                        turns,
                        Step::machine,
                        one -> List.of(batch -> one.getFirst().execute(new Turn(batch))))
                .forEach(result::add);
    }

    /// What a step can do to the manager whose turn it is.
    public final class Turn {
        private final Batch batch;

        private Turn(Batch batch) {
            this.batch = batch;
        }

        void requireQuorumWithout(NodeSummary node) throws InterruptedException {
            members.requireQuorumWithout(node).run(batch);
        }

        void demote(NodeSummary node) throws InterruptedException {
            members.demote(node, command).run(batch);
        }

        void promote(NodeSummary node, Machine machine) throws InterruptedException {
            members.promote(node).run(batch);
            batch.findProblem(machine.name())
                    .ifPresent(problem -> {
                        throw problem;
                    });
            progress.done(machine.name(), "upgraded, manager again");
        }

        /// A manager that cannot be upgraded is not demoted: it must be possible to log in, and the node bundle must be
        /// whole. One that gets another size may be stopped.
        void requireUpgradable(Machine machine) throws InterruptedException {

            for (Outcome<Plan> outcome : provisioning.pending(List.of(machine))) {
                if (outcome instanceof Outcome.Failed<Plan>(_, var problem)) {
                    throw problem;
                }
            }
        }

        /// A failure is only recorded: the node becomes a manager again if it can.
        void change(Machine planned, ResizePlan.@Nullable Change size) throws InterruptedException {

            try {
                if (size != null) {
                    resize.run(ResizeOrder.of(List.of(size), Managers.NONE));
                }
                Machine machine = cluster.inventory().latest(planned);
                if (StoppedMachines.isRecorded(machine)) {
                    progress.state(machine.name(), "starting");
                    OutcomeSummary.require(power.start(List.of(machine)), "did not start");
                }
                boolean grewRunning = size != null && !size.down();
                machines.updateDaemon(
                                _ -> true,
                                grewRunning
                                        ? RecoveryWaiter.Daemon.RESTARTED
                                        : RecoveryWaiter.Daemon.UPDATED)
                        .run(batch);
            } catch (BeltException e) {
                batch.fail(planned.name(), e);
            }
        }
    }
}
