package belt.operations.membership.power;

import belt.core.Outcome;
import belt.operations.Progress;
import belt.operations.access.api.Managers;
import belt.operations.membership.rolling.Batch;
import belt.operations.membership.rolling.MachineSteps;
import belt.operations.membership.rolling.PowerChange;
import belt.operations.membership.rolling.RecoveryWaiter;
import belt.operations.membership.rolling.RollingOperation;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.cluster.Nodes;
import belt.provider.Machine;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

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
        boolean restart = change == PowerChange.RESTART;
        Set<String> members =
                restart
                        ? new RecoveryWaiter(clusterContext, progress, RecoveryWaiter.Daemon.KEPT)
                                .members()
                        : Set.of();
        var steps = new MachineSteps(clusterContext, progress);
        Predicate<Machine> noNode =
                each ->
                        !members.contains(each.name())
                                && !Nodes.isNode(clusterContext.cluster(), each);
        return new RollingOperation(clusterContext, progress)
                .run(
                        restart ? managers.inTurn(machines, Machine::name) : List.of(machines),
                        each -> each,
                        _ ->
                                List.of(
                                        steps.power(change, "", _ -> true),
                                        change.up()
                                                ? steps.done("runs", noNode)
                                                : steps.done(change.done(), _ -> true),
                                        steps.recover(members, Batch::isSound, _ -> true)
                                                .onlyIf(change.up())));
    }
}
