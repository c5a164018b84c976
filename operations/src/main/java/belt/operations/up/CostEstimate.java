package belt.operations.up;

import belt.operations.machines.machine.Cost;
import belt.operations.machines.machine.MachineCreator;
import belt.operations.machines.node.NodeBundles;
import belt.operations.workspace.invocation.Environment;
import belt.operations.workspace.invocation.Reporter;
import belt.provider.CreatePlan;
import java.util.LinkedHashSet;
import java.util.List;

/// Prices the new machines of a plan. Their providers also validate each order; nothing is created.
public record CostEstimate(MachineCreator creator, Environment environment, Reporter out) {
    public Cost of(List<UpStep> steps) throws InterruptedException {
        Cost sum = Cost.NONE;
        var notes = new LinkedHashSet<String>();
        for (UpStep step : steps) {
            if (step instanceof UpStep.MakeMachines(var group, var names)) {
                CreatePlan plan =
                        creator.plan(group.provider(), MachineChanges.request(group, names));
                NodeBundles.of(environment).requireFit(plan);
                sum = sum.plus(Cost.of(plan));
                notes.addAll(plan.notes());
            }
        }
        notes.forEach(out::say);
        return sum;
    }
}
