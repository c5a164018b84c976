package belt.operations.up;

import belt.client.ClientProblem;
import belt.core.BeltException;
import belt.model.TaskBudget;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.workspace.cluster.ClusterProviders;
import belt.operations.workspace.invocation.Reporter;
import belt.provider.MachineProvider;
import java.util.Map;

/// Rejects the plan for a new cluster if it exceeds the task limit, before any machine is created.
record TaskLimitCheck(ClusterProviders providers, Reporter out) {
    // beltd's launcher uses a quarter of the machine's memory, within these bounds.
    private static final long MIN_HEAP_BYTES = 64L << 20;
    private static final long MAX_HEAP_BYTES = 2048L << 20;

    public void check(ClusterFile file, Comparison plan) throws InterruptedException {
        if (!plan.whole() || plan.isEmpty() || plan.nodes().exist()) {
            return;
        }

        if (!plan.currentState().machines().isEmpty()) {
            return; // Existing machines may have a custom heap size.
        }
        try {
            reserve(newBudget(file, MIN_HEAP_BYTES), plan);
        } catch (BeltException.InvalidInput _) {
            // Only a plan that does not fit every manager needs the providers' size catalogs.
            reserve(newBudget(file, largestHeap(file)), plan);
        }
    }

    private static TaskBudget newBudget(ClusterFile file, long heapBytes) {
        return new TaskBudget(TaskBudget.limitOfHeap(heapBytes), file.names().size(), Map.of());
    }

    private static void reserve(TaskBudget budget, Comparison plan) {
        plan.servicePlans().stream()
                .flatMap(StackPlan::services)
                .flatMap(spec -> budget.tryPut(spec).stream())
                .findFirst()
                .ifPresent(message -> {
                    throw new BeltException.InvalidInput(ClientProblem.REFUSED, message);
                });
    }

    /// Assumes the maximum if the size of a manager is unknown.
    private long largestHeap(ClusterFile file) throws InterruptedException {
        long memory = 0;
        for (ClusterFile.Machines group : file.machines()) {
            if (!group.manager()) {
                continue;
            }
            try (MachineProvider provider = providers.open(group.provider(), group.options())) {
                long size = provider.size(group.size()).memoryBytes();
                memory = size == 0 ? Long.MAX_VALUE : Math.max(memory, size);
            } catch (BeltException.MissingCredentials
                    | BeltException.Unreachable
                    | BeltException.InvalidInput e) {
                out.warnOnce(
                        "cannot determine the task limit of the new managers: " + e.getMessage());
                return MAX_HEAP_BYTES;
            }
        }
        return memory == 0
                ? MAX_HEAP_BYTES
                : Math.clamp(memory / 4, MIN_HEAP_BYTES, MAX_HEAP_BYTES);
    }
}
