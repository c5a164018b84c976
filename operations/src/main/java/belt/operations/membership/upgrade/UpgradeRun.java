package belt.operations.membership.upgrade;

import belt.client.NodeSummary;
import belt.core.Outcome;
import belt.operations.Progress;
import belt.operations.access.AccessWiring;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.provider.Machine;
import java.util.List;

/// Carries out an {@link UpgradePlan}.
///
/// @param again the command that continues it after an interruption
public record UpgradeRun(ClusterContext clusterContext, Progress progress, String again) {
    public void run(UpgradePlan plan) throws InterruptedException {
        List<NodeSummary> nodes = plan.nodes();
        if (!plan.managers().steps().isEmpty()) {
            new ManagerUpgrade(clusterContext, progress, again).run(plan.managers());
            if (plan.inPlace().steps().isEmpty()) {
                return;
            }
            nodes =
                    new AccessWiring(clusterContext)
                            .apis()
                            .manager()
                            .client()
                            .nodes()
                            .list(); // another manager leads now
        }
        List<Outcome<Machine>> outcomes =
                new NodeUpgrade(clusterContext, progress, plan.batch(), plan.byDrain())
                        .run(plan.inPlace(), nodes);
        OutcomeSummary.remember(clusterContext.cluster(), outcomes);
        OutcomeSummary.require(outcomes, "were not upgraded");
    }
}
