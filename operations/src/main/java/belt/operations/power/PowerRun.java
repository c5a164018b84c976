package belt.operations.power;

import belt.core.BeltException;
import belt.core.Outcome;
import belt.operations.Progress;
import belt.operations.cluster.ClusterContext;
import belt.operations.cluster.Nodes;
import belt.operations.machine.MachineOperations;
import belt.operations.machine.OutcomeSummary;
import belt.provider.Machine;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Changes the power of machines. Waits for those that run afterwards: for a node until its daemon answers, for a
/// restarted one until the cluster reports it ready. The caller holds the cluster's lock.
///
/// @param clusterContext the cluster
/// @param progress shows how far each machine is
public record PowerRun(ClusterContext clusterContext, Progress progress) {
    /// @param managers the cluster's managers: they restart sequentially, each when the previous one is back
    /// @return one outcome a machine, except for those not tried because the previous one did not come back
    public List<Outcome<Machine>> run(PowerChange change, List<Machine> machines, Managers managers)
            throws InterruptedException {
        if (change != PowerChange.RESTART) {
            return new RollingBatches(clusterContext, progress)
                    .run(List.of(machines), group -> together(change, group, Set.of()));
        }
        Set<String> members = new RecoveryWaiter(clusterContext, progress, false).members();
        return new RollingBatches(clusterContext, progress)
                .run(
                        managers.inTurn(machines, Machine::name),
                        group -> together(change, group, members));
    }

    private List<Outcome<Machine>> together(
            PowerChange change, List<Machine> machines, Set<String> members)
            throws InterruptedException {
        var work = new MachineOperations(clusterContext, progress);
        List<Outcome<Machine>> changed =
                switch (change) {
                    case START -> work.start(machines);
                    case STOP -> work.stop(machines);
                    case RESTART -> work.restart(machines);
                    case KILL -> work.kill(machines);
                };
        Map<String, BeltException> failed = new LinkedHashMap<>();
        if (change.up()) {
            failed.putAll(awaitRecovery(OutcomeSummary.values(changed), members));
        }
        var outcomes = new ArrayList<Outcome<Machine>>();
        for (Outcome<Machine> outcome : changed) {
            BeltException problem = failed.get(outcome.node());
            outcomes.add(problem == null ? outcome : new Outcome.Failed<>(outcome.node(), problem));
            if (!change.up() && outcome instanceof Outcome.Done<Machine>(var name, _)) {
                progress.done(name, change.done());
            }
        }
        return outcomes;
    }

    private Map<String, BeltException> awaitRecovery(List<Machine> running, Set<String> members)
            throws InterruptedException {
        var back = new RecoveryWaiter(clusterContext, progress, false);
        var asMembers = new ArrayList<Machine>();
        var asNodes = new ArrayList<Machine>();
        for (Machine machine : running) {
            if (members.contains(machine.name())) {
                asMembers.add(machine);
            } else if (Nodes.isNode(clusterContext.cluster(), machine)) {
                asNodes.add(machine);
            } else {
                progress.done(machine.name(), "runs");
            }
        }
        Map<String, BeltException> failed = new LinkedHashMap<>(back.asNodes(asNodes));
        failed.putAll(back.asMembers(asMembers));
        return failed;
    }
}
