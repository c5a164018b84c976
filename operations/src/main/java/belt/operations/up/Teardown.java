package belt.operations.up;

import belt.core.StopRequest;
import belt.operations.Progress;
import belt.operations.machines.machine.MachineRemover;
import belt.operations.membership.member.NodeCleanup;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.Workspace;
import belt.provider.Machine;
import java.util.List;

/// Removes machines, and a cluster that has none left.
public record Teardown(
        Workspace workspace,
        ClusterState cluster,
        NodeCleanup cleanup,
        MachineRemover remover,
        StopRequest stop,
        Progress progress) {
    void remove(List<String> names) throws InterruptedException {
        stop.check();
        List<Machine> machines = cluster.inventory().require(names);
        progress.expect(names.size());
        cleanup.run(machines);
        OutcomeSummary.require(remover.delete(machines), "were not removed");
        names.forEach(name -> progress.done(name, "removed"));
    }

    void forgetCluster() throws InterruptedException {
        stop.check();
        remover.forgetCluster();
        cluster.remove();
        workspace.removeIfEmpty();
    }
}
