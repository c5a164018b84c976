package belt.cli.command.service;

import belt.cli.command.Call;
import belt.client.ClusterClient;
import belt.core.ClaimLabel;
import belt.model.ServiceSpec;
import belt.operations.applications.stack.claim.ClaimPlan;
import belt.operations.applications.stack.plan.ClaimStep;
import belt.operations.applications.stack.plan.StackStep;

/// Tells the operator what claims mean for a service that is created or updated.
final class ClaimNotes {
    private ClaimNotes() {}

    /// @throws belt.core.BeltException.Refused if the service's volumes cannot be claimed
    static void show(Call call, ClusterClient manager, ServiceSpec spec) {
        ClaimPlan plan = ClaimPlan.ofService(manager, spec);

        plan.notices().forEach(call.out()::warn);
        for (StackStep step : plan.steps()) {
            if (call.planning()) {
                call.out().plan(step.planned());
            } else if (step instanceof ClaimStep.StopFirst order) {
                call.out()
                        .warn(
                                "updates use "
                                        + order.planned().detail().text()
                                        + "; to allow it, add the label "
                                        + ClaimLabel.OVERLAP
                                        + "="
                                        + order.volume());
            }
        }
    }
}
