package belt.operations.membership.upgrade;

import belt.client.NodeSummary;
import belt.operations.access.api.MachineNodes;
import belt.operations.access.ssh.ClusterSsh;
import belt.operations.applications.relocation.Relocation;
import belt.operations.workspace.plan.PlannedChange;
import belt.provider.MachineState;
import belt.provision.neighbour.SiteCarriers;
import java.util.List;
import java.util.stream.Stream;

/// An upgrade of a cluster: first managers by demotion, then the workers that upgrade themselves, then other nodes in their roles over
/// SSH. Any part may be empty.
///
/// @param nodes all nodes as they were when the plan was made
/// @param byDemotion what becomes of the tasks of the first part
/// @param byDrain the same for the last
/// @param passesBundleOn whether workers will get from the managers the bundle that the first part installs
public record UpgradePlan(
        List<NodeSummary> nodes,
        ManagerUpgradePlan managers,
        Relocation byDemotion,
        SelfUpgradePlan workers,
        NodeUpgradePlan inPlace,
        Relocation byDrain,
        Waves.Pace pace,
        boolean passesBundleOn) {
    public List<PlannedChange> planned() {
        return Stream.of(managers.planned(), workers.planned(), inPlace.planned())
                .flatMap(List::stream)
                .toList();
    }

    /// How many nodes it changes.
    public int size() {
        return managers.steps().size() + workers.workers().size() + inPlace.feasible().size();
    }

    /// The machines that an earlier command may have given the bundle first.
    public List<SiteCarriers.Holder> bundleHolders(MachineNodes mapping) {
        return Stream.concat(
                        nodes.stream().filter(ManagerUpgradePlan::isManager),
                        inPlace.current().stream()
                                .flatMap(name -> mapping.findOfMachine(name).stream()))
                .filter(NodeSummary::ready)
                .flatMap(node ->
                        mapping
                                .findCurrentMachine(node)
                                .filter(machine ->
                                        machine.state() == MachineState.ACTIVE
                                                && !machine.addresses().isEmpty())
                                .map(machine ->
                                        new SiteCarriers.Holder(
                                                ClusterSsh.target(machine),
                                                machine.network().clusterAddress().isEmpty()
                                                        ? node.address()
                                                        : machine.network().clusterAddress()))
                                .stream())
                .distinct()
                .toList();
    }
}
