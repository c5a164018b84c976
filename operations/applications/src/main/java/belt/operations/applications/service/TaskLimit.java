package belt.operations.applications.service;

import belt.client.ClientProblem;
import belt.core.BeltException;
import belt.model.ServiceSpec;
import belt.model.TaskBudget;

/// Checks planned changes against the cluster's task limit, in the order in which the leader will receive them.
public final class TaskLimit {
    private TaskLimit() {}

    /// @throws BeltException.InvalidInput the same error as a request would cause
    public static void reserve(TaskBudget budget, ServiceSpec spec) {
        budget.tryPut(spec)
                .ifPresent(message -> {
                    throw new BeltException.InvalidInput(ClientProblem.REFUSED, message);
                });
    }
}
