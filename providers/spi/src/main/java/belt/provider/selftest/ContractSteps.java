package belt.provider.selftest;

import belt.provider.Machine;
import belt.provider.MachineProvider;
import belt.provider.Selection;
import java.util.ArrayList;
import java.util.List;

/// The contract's checks in order: the first ones cost nothing, the middle ones share two machines, the last one
/// removes them.
record ContractSteps(ContractBench bench) {
    List<Step> steps() {
        var steps = new ArrayList<Step>();
        steps.addAll(new FreeSteps(bench).steps());
        steps.addAll(new MachineSteps(bench).steps());
        steps.addAll(new PowerSteps(bench).steps());
        return steps;
    }

    Step cleanUp() {
        return bench.step("leaves nothing behind", this::removeAll);
    }

    private void removeAll(MachineProvider provider) throws InterruptedException {
        // A faulty provider may list the whole account as this cluster.
        List<Machine> own =
                provider.list(Selection.cluster()).stream()
                        .filter(each -> bench.test().names().contains(each.name()))
                        .toList();
        ContractBench.values(provider.delete(own));
        bench.awaitNone(provider);
        provider.forgetCluster();
        provider.forgetCluster();
    }
}
