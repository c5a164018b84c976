package belt.operations.membership.upgrade;

import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.Words;
import belt.model.upgrade.WavePace;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.membership.tracking.UpgradeLock;
import belt.operations.workspace.plan.PlannedChange;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.StateProblem;
import belt.provision.neighbour.SiteCarriers;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Carries out an {@link UpgradePlan}.
///
/// @param carriers distribute the bundle over SSH, and are closed at the end
public record UpgradeRun(
        ClusterState cluster,
        Apis apis,
        UpgradeLock lock,
        SiteCarriers carriers,
        ManagerUpgrade managers,
        SelfUpgrade workers,
        NodeUpgrade inPlace,
        Progress progress) {
    public void run(UpgradePlan plan) throws InterruptedException {
        var result = new UpgradeResult();
        try (carriers) {
            if (!plan.managers().steps().isEmpty()) {
                lock.run(() -> {
                    requireSameManagers(plan);
                    managers.run(plan.managers(), result);
                });
            }
            upgradeInPlace(plan, result);
        }
        if (result.untouched() > 0) {
            progress.note(Words.count(result.untouched(), "machine") + " left untouched");
        }
        result.require(
                cluster, plan.planned().stream().map(PlannedChange::name).distinct().count());
    }

    private void upgradeInPlace(UpgradePlan plan, UpgradeResult result)
            throws InterruptedException {
        new TreeMap<>(plan.inPlace().obstacles()).forEach(result::skip);
        int overSsh = plan.inPlace().feasible().size();
        if (plan.workers().everyWorker() && plan.workers().isEmpty()) {
            workers.endOutdatedCatchUp(progress);
        } else if (overSsh > 0 || !plan.workers().isEmpty()) {
            workers.endContraryCatchUp(progress);
        }
        Waves.Pace pace = plan.pace();
        int tolerated = pace.tolerated().of(plan.workers().workers().size() + overSsh);
        if (!plan.workers().isEmpty()
                && !workers.run(
                        plan.workers(),
                        new WavePace(pace.canary(), pace.restarts(), tolerated),
                        progress,
                        result)) {
            result.stoppedBefore(overSsh);
        } else if (!plan.inPlace().steps().isEmpty()) {
            inPlace.run(plan, pace.tolerating(Math.max(0, tolerated - result.failures())), result);
        }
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
