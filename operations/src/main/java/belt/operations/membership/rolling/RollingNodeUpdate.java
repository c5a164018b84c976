package belt.operations.membership.rolling;

import belt.core.Outcome;
import belt.operations.Progress;
import belt.operations.machines.MachinesWiring;
import belt.operations.workspace.cluster.ClusterContext;
import belt.provider.Machine;
import java.util.List;
import java.util.Set;

/// Provisions nodes again while the cluster works: workers together, managers sequentially, each when the previous one
/// is ready again.
///
/// @param clusterContext the cluster
/// @param progress shows how far each machine is
public record RollingNodeUpdate(ClusterContext clusterContext, Progress progress) {
    /// @return one outcome a machine, except for those not tried because the previous one did not come back
    public List<Outcome<Machine>> run(List<Machine> machines) throws InterruptedException {
        Set<String> members =
                new RecoveryWaiter(clusterContext, progress, RecoveryWaiter.Daemon.KEPT).members();
        var steps = new MachineSteps(clusterContext, progress);
        return new RollingOperation(clusterContext, progress)
                .run(
                        new MachinesWiring(clusterContext)
                                .managerSearch()
                                .all()
                                .inTurn(machines, Machine::name),
                        each -> each,
                        _ -> List.of(steps.updateDaemon(each -> members.contains(each.name()))));
    }
}
