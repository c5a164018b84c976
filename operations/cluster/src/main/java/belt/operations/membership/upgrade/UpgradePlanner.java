package belt.operations.membership.upgrade;

import belt.client.NodeSummary;
import belt.operations.access.api.Apis;
import belt.operations.access.api.MachineNodes;
import belt.operations.applications.relocation.Relocation;
import belt.operations.workspace.cluster.ClusterProviders;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Decides which nodes an upgrade changes, and in which way. Changes nothing.
///
/// @param nodes all nodes of the cluster
/// @param rebooted the names of the nodes that an unfinished run of the same command has rebooted
public record UpgradePlanner(
        ClusterState cluster,
        ClusterProviders providers,
        Apis apis,
        PendingUpdates pending,
        List<NodeSummary> nodes,
        NodeUpgradePlan.Scope scope,
        Waves.Pace pace,
        Set<String> rebooted) {
    /// Fewer managers have no majority without one of them.
    private static final int MIN_MANAGERS_TO_DEMOTE = 3;

    private static final ManagerUpgradePlan NO_MANAGERS =
            new ManagerUpgradePlan(List.of(), List.of(), null, null);

    /// Managers get their beltd by demotion if there are enough of them; all other work is done in place.
    ///
    /// @param named empty for all nodes
    /// @param all the cluster's machines
    public UpgradePlan cluster(List<Machine> named, List<Machine> all) throws InterruptedException {
        List<Machine> chosen = named.isEmpty() ? among(all, _ -> true) : named;
        boolean demote =
                nodes.stream().filter(ManagerUpgradePlan::isManager).count()
                        >= MIN_MANAGERS_TO_DEMOTE;
        List<Machine> managers =
                among(
                        chosen,
                        demote ? ManagerUpgradePlan::isManager : ManagerUpgradePlan::isMarked);
        boolean onlyBeltd = !scope.packages() && !scope.reboot();
        return plan(
                managers.isEmpty()
                        ? NO_MANAGERS
                        : ManagerUpgradePlan.of(
                                cluster, providers, pending, managers, nodes, Optional.empty()),
                chosen.stream().filter(each -> !onlyBeltd || !managers.contains(each)).toList(),
                !named.isEmpty());
    }

    /// Only managers, by demotion.
    ///
    /// @param named empty for all managers
    /// @param size their new size; empty if they keep theirs
    public UpgradePlan managers(List<Machine> named, Optional<String> size)
            throws InterruptedException {
        return plan(
                ManagerUpgradePlan.of(cluster, providers, pending, named, nodes, size),
                List.of(),
                false);
    }

    /// Each node in place.
    ///
    /// @param named empty for all workers
    /// @param all the cluster's machines
    public UpgradePlan nodes(List<Machine> named, List<Machine> all) throws InterruptedException {
        return plan(
                NO_MANAGERS,
                named.isEmpty() ? among(all, node -> !node.manager()) : named,
                !named.isEmpty());
    }

    private UpgradePlan plan(ManagerUpgradePlan managers, List<Machine> others, boolean named)
            throws InterruptedException {
        NodeUpgradePlan inPlace =
                NodeUpgradePlan.of(cluster, pending, others, nodes, scope, named, rebooted);
        return new UpgradePlan(
                nodes,
                managers,
                managers.steps().isEmpty() ? Relocation.NONE : managers.relocation(apis),
                inPlace,
                inPlace.relocation(apis, pace, !managers.steps().isEmpty()),
                pace);
    }

    private List<Machine> among(List<Machine> machines, Predicate<NodeSummary> wanted) {
        MachineNodes mapping = MachineNodes.of(cluster, nodes);
        return machines.stream()
                .filter(machine -> mapping.find(machine.name()).filter(wanted).isPresent())
                .toList();
    }
}
