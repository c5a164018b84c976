package belt.operations.membership.upgrade;

import belt.core.BeltException;
import belt.core.Outcome;
import belt.operations.Progress;
import belt.operations.machines.MachinesWiring;
import belt.operations.workspace.cluster.ClusterContext;
import belt.provider.Machine;
import belt.provision.problem.ProvisionProblem;
import belt.provision.step.Plan;
import belt.provision.step.Step;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// What provisioning would change on nodes, in the words of an upgrade's plan.
final class PendingUpdates {
    private static final String UNKNOWN = "update beltd and its settings";

    private PendingUpdates() {}

    /// By the names of the machines that are not up to date. One that cannot be asked is among them.
    ///
    /// @throws BeltException if the node bundle is damaged
    static Map<String, String> of(ClusterContext clusterContext, List<Machine> machines)
            throws InterruptedException {
        var updates = new HashMap<String, String>();
        for (Outcome<Plan> outcome :
                new MachinesWiring(clusterContext).provisioning(Progress.NONE).pending(machines)) {
            switch (outcome) {
                case Outcome.Done<Plan>(var name, var plan) -> {
                    if (!plan.isEmpty()) {
                        updates.put(name, describe(plan));
                    }
                }
                case Outcome.Failed<Plan>(var name, var problem) -> {
                    if (problem.code() == ProvisionProblem.BUNDLE_DAMAGED) {
                        throw problem;
                    }
                    updates.put(name, UNKNOWN);
                }
            }
        }
        return updates;
    }

    private static String describe(Plan plan) {
        for (Step step : plan.steps()) {
            if (step instanceof Step.InstallBundle(var bundle, _, String base)) {
                return base.isEmpty() || base.equals(bundle.version())
                        ? "another build of beltd " + bundle.version()
                        : "beltd " + base + " → " + bundle.version();
            }
        }
        return UNKNOWN;
    }
}
