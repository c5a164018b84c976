package belt.operations.membership.upgrade;

import belt.client.NodeSummary;
import belt.core.Outcome;
import belt.operations.access.api.Apis;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import java.util.List;

/// Carries out an {@link UpgradePlan}.
public record UpgradeRun(
        ClusterState cluster, Apis apis, ManagerUpgrade managers, NodeUpgrade inPlace) {
    public void run(UpgradePlan plan) throws InterruptedException {
        List<NodeSummary> nodes = plan.nodes();
        if (!plan.managers().steps().isEmpty()) {
            managers.run(plan.managers());
            if (plan.inPlace().steps().isEmpty()) {
                return;
            }
            nodes = apis.manager().client().nodes().list(); // another manager leads now
        }
        List<Outcome<Machine>> outcomes =
                inPlace.run(plan.inPlace(), nodes, plan.batch(), plan.byDrain());
        OutcomeSummary.remember(cluster, outcomes);
        OutcomeSummary.require(outcomes, "were not upgraded");
    }
}
