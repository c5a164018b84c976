package belt.agent.task;

import belt.model.TaskId;
import java.util.List;
import java.util.function.Predicate;

/// Creates controllers.
public interface Executor {
    /// The controller of a task. The call neither blocks nor changes anything.
    ///
    /// @throws belt.core.BeltException if this node can never run such a task
    Controller controller(TaskWork work);

    /// Removes remains of tasks that this node no longer holds, for example after its state was lost.
    ///
    /// @param held whether a task is held; called after its remains were found
    void sweep(Predicate<TaskId> held) throws InterruptedException;

    /// The tasks that run under the same service name and slot as this one and mount one of the volumes, whether the node holds them or not.
    default List<TaskId> runningInSlot(TaskWork work, List<String> volumes)
            throws InterruptedException {
        return List.of();
    }
}
