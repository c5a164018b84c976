package belt.operations.data.backup;

import belt.client.NodeInfo;
import belt.core.BeltException;
import belt.operations.access.api.Apis;
import belt.operations.machines.node.ManagerSearch;
import belt.operations.workspace.cluster.MachineListing;
import belt.operations.workspace.cluster.StoppedMachines;
import belt.operations.workspace.invocation.Risk;
import belt.operations.workspace.invocation.Risks;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import java.util.List;
import java.util.Optional;

/// Checks that restoring on a machine does not create a second live cluster.
public record RestoreCheck(
        ClusterState cluster,
        Apis apis,
        MachineListing listing,
        ManagerSearch managerSearch,
        Risks risks) {
    /// Checks whether a machine may continue a cluster, and asks if managers of the cluster in use still work: belt would
    /// take both for one.
    ///
    /// @return whether such a manager may still be running
    /// @throws BeltException.Conflict if the machine is in a cluster
    public boolean checkRestore(Machine machine) throws InterruptedException {

        NodeInfo node = apis.of(machine).system().node();
        if (node.member()) {
            throw new BeltException.Conflict(
                    BackupProblem.MEMBER,
                    machine.name() + " is already a " + node.role() + " in a cluster");
        }
        List<Machine> others =
                cluster.inventory().machines().stream()
                        .filter(each -> !each.name().equals(machine.name()))
                        .filter(each -> !each.addresses().isEmpty())
                        .toList();
        Optional<String> rival =
                apis.answering(others).stream()
                        .filter(Apis.Reached::manager)
                        .findFirst()
                        .map(manager -> manager.machine().name() + " is a running manager");
        Optional<String> original = rival.isPresent() ? rival : findDoubt();
        original.ifPresent(fact ->
                risks.accept(
                        fact
                                + ": "
                                + cluster.name()
                                + " would split into two clusters, and commands could change either one; use a machine in a"
                                + " separate cluster (belt cluster new)",
                        Risk.DATA_LOSS));
        return original.isPresent();
    }

    /// A machine that runs and is silent may be a slow manager, or a locked one.
    private Optional<String> findDoubt() throws InterruptedException {
        MachineListing.Look look = listing.look(false);
        List<String> running =
                look.machines().stream()
                        .filter(each ->
                                !StoppedMachines.isRecorded(each)
                                        && !look.vanished().contains(each))
                        .map(Machine::name)
                        .toList();
        List<String> silent = managerSearch.all().suspected(running);
        return silent.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "cannot determine whether a manager is running on " + Risks.named(silent));
    }
}
