package belt.operations.applications.service;

import belt.client.ClientProblem;
import belt.client.ClusterClient;
import belt.core.BeltException;
import belt.model.ServiceSpec;
import belt.model.TaskBudget;
import java.util.List;

/// Checks planned changes against the cluster's task limit, in the order in which the leader will receive them.
public final class TaskLimit {
    private TaskLimit() {}

    /// Checks services that will be created or updated.
    public static void check(ClusterClient manager, List<ServiceSpec> specs) {
        TaskBudget budget = manager.services().taskBudget();
        specs.forEach(spec -> reserve(budget, spec));
    }

    /// @throws BeltException.InvalidInput the same error as a request would cause
    public static void reserve(TaskBudget budget, ServiceSpec spec) {
        budget.tryPut(spec)
                .ifPresent(message -> {
                    throw new BeltException.InvalidInput(ClientProblem.REFUSED, message);
                });
    }
}
