package belt.operations.membership.power;

import belt.core.Outcome;
import belt.operations.access.api.Managers;
import belt.operations.membership.rolling.Batch;
import belt.operations.membership.rolling.MachineSteps;
import belt.operations.membership.rolling.PowerChange;
import belt.operations.membership.rolling.RollingOperation;
import belt.operations.workspace.cluster.Nodes;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// Changes the power of machines. Waits for those that run afterwards: for a node until its daemon answers, for a
/// restarted one until the cluster reports it ready. The caller holds the cluster's lock.
public final class PowerRun {

    private final ClusterState cluster;
    private final MachineSteps steps;
    private final RollingOperation rollingOperation;

    public PowerRun(ClusterState cluster, MachineSteps steps, RollingOperation rollingOperation) {
        this.cluster = cluster;
        this.steps = steps;
        this.rollingOperation = rollingOperation;
    }

    /// @param managers the cluster's managers: they restart sequentially, each when the previous one is back
    /// @return one outcome a machine, except for those not tried because the previous one did not come back
    public List<Outcome<Machine>> run(PowerChange change, List<Machine> machines, Managers managers)
            throws InterruptedException {
        boolean restart = change == PowerChange.RESTART;
        Set<String> members = restart ? steps.members() : Set.of();
        Predicate<Machine> noNode =
                each -> !members.contains(each.name()) && !Nodes.isNode(cluster, each);
        return rollingOperation.run(
                restart ? managers.inTurn(machines, Machine::name) : List.of(machines),
                each -> each,
                _ ->
                        List.of(
                                change.down() && managers.findLeader().isPresent()
                                        ? steps.withdrawFromDns(change, _ -> true)
                                        : steps.leaveInDns(change),
                                steps.power(change, "", _ -> true),
                                change.up()
                                        ? steps.done("runs", noNode)
                                        : steps.done(change.done(), _ -> true),
                                steps.recover(members, Batch::isSound, _ -> true)
                                        .onlyIf(change.up())));
    }
}
