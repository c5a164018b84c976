package belt.operations.membership.upgrade;

import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.operations.access.api.Apis;
import belt.operations.membership.tracking.UpgradeLock;
import belt.operations.workspace.plan.PlannedChange;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.StateProblem;
import belt.provision.neighbour.SiteCarriers;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Carries out an {@link UpgradePlan}.
///
/// @param carriers distribute the bundle in both phases, and are closed at the end
public record UpgradeRun(
        ClusterState cluster,
        Apis apis,
        UpgradeLock lock,
        SiteCarriers carriers,
        ManagerUpgrade managers,
        NodeUpgrade inPlace) {
    public void run(UpgradePlan plan) throws InterruptedException {
        var result = new UpgradeResult();
        try (carriers) {
            if (!plan.managers().steps().isEmpty()) {
                lock.run(() -> {
                    requireSameManagers(plan);
                    managers.run(plan.managers(), result);
                });
            }
            if (!plan.inPlace().steps().isEmpty()) {
                inPlace.run(plan, result);
            }
        }
        result.require(
                cluster, plan.planned().stream().map(PlannedChange::name).distinct().count());
    }

    /// The plan was made without the lock.
    private void requireSameManagers(UpgradePlan plan) throws InterruptedException {
        if (!managerIds(plan.nodes()).equals(managerIds(apis.manager().client().nodes().list()))) {
            throw new BeltException.Conflict(
                            StateProblem.OUTDATED,
                            "the managers have changed since this command started: nothing was done")
                    .withRemedy(managers.command());
        }
    }

    private static Set<String> managerIds(List<NodeSummary> nodes) {
        return nodes.stream()
                .filter(ManagerUpgradePlan::isManager)
                .map(NodeSummary::id)
                .collect(Collectors.toSet());
    }
}
