package belt.operations.membership.upgrade;

import belt.client.NodeSummary;
import belt.model.upgrade.InstalledBuilds;
import belt.operations.access.api.Apis;
import belt.operations.access.api.MachineNodes;
import belt.operations.applications.relocation.Relocation;
import belt.operations.machines.node.NodeBundles;
import belt.operations.workspace.cluster.ClusterProviders;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import java.util.List;
import java.util.Map;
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
        NodeBundles bundles,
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

        return plan(
                managers.isEmpty()
                        ? NO_MANAGERS
                        : ManagerUpgradePlan.of(
                                cluster, providers, pending, managers, nodes, Optional.empty()),
                chosen.stream().filter(each -> !isOnlyBeltd() || !managers.contains(each)).toList(),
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
                true);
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

    /// @param named false if `others` includes all workers
    private UpgradePlan plan(ManagerUpgradePlan managers, List<Machine> others, boolean named)
            throws InterruptedException {
        Map<String, InstalledBuilds.Build> builds = builds();
        MachineNodes mapping = MachineNodes.of(cluster, nodes);
        SelfUpgradePlan workers = SelfUpgradePlan.of(others, mapping, builds, bundles, named);
        NodeUpgradePlan inPlace =
                NodeUpgradePlan.of(
                        cluster, pending, workers.others(others), nodes, scope, named, rebooted);
        return new UpgradePlan(
                nodes,
                managers,
                managers.steps().isEmpty() ? Relocation.NONE : managers.relocation(apis),
                workers,
                inPlace,
                inPlace.relocation(apis, pace, !managers.steps().isEmpty()),
                pace,
                !managers.steps().isEmpty()
                        && !SelfUpgradePlan.of(
                                        cluster.inventory().machines(),
                                        mapping,
                                        builds,
                                        bundles,
                                        false)
                                .isEmpty());
    }

    private boolean isOnlyBeltd() {
        return !scope.packages() && !scope.reboot();
    }

    /// Empty unless workers may upgrade themselves. Packages and reboots need a login anyway, and any manager may become the leader.
    private Map<String, InstalledBuilds.Build> builds() throws InterruptedException {
        return isOnlyBeltd()
                        && nodes.stream()
                                .filter(NodeSummary::manager)
                                .allMatch(node -> node.description().knowsUpgrades())
                ? apis.recentManager().upgrades().builds().byNodeId()
                : Map.of();
    }

    private List<Machine> among(List<Machine> machines, Predicate<NodeSummary> wanted) {
        MachineNodes mapping = MachineNodes.of(cluster, nodes);
        return machines.stream()
                .filter(machine -> mapping.find(machine.name()).filter(wanted).isPresent())
                .toList();
    }
}
