package belt.control.ops;

import belt.model.ServiceSpec;
import belt.model.TaskBudget;
import belt.store.View;
import java.util.HashMap;

/// How many tasks the managers' memory holds. With more, their heaps would fill, and leader after leader would stop for
/// seconds at a time.
///
/// @param tasks the greatest number
public record TaskCapacity(long tasks) {
    public static TaskCapacity ofThisHeap() {
        return new TaskCapacity(TaskBudget.limitOfHeap(Runtime.getRuntime().maxMemory()));
    }

    /// Refuses a service that would take the cluster beyond this number. One that does not grow is never refused.
    ///
    /// @throws belt.core.BeltException.InvalidInput with the number that fits
    void check(View view, ServiceSpec spec) {
        var demands = new HashMap<String, TaskBudget.Demand>();
        view.services()
                .forEach(
                        each -> demands.put(each.spec().name(), TaskBudget.Demand.of(each.spec())));
        new TaskBudget(tasks, view.nodes().size(), demands)
                .tryPut(spec)
                .ifPresent(message -> {
                    throw SwarmTexts.tooManyTasks(message);
                });
    }
}
