package belt.agent.task;

import belt.api.TaskMessage.AssignedTask;
import belt.model.GenericResource;
import belt.model.ServiceSpec;
import belt.model.TaskId;
import belt.model.TaskStatus;
import java.util.List;
import java.util.Map;

/// Persists tasks across restarts of beltd. Writing never blocks; a power loss may lose the last writes, which are then
/// recovered from the engine and the leader.
public interface TaskJournal {
    /// A task as recorded.
    record Held(AssignedTask task, ServiceSpec spec, TaskStatus status) {}

    /// Records nothing: for simulated nodes.
    TaskJournal NONE =
            new TaskJournal() {
                @Override
                public void assigned(AssignedTask task, ServiceSpec spec) {}

                @Override
                public void status(TaskId task, TaskStatus status) {}

                @Override
                public void removed(TaskId task) {}

                @Override
                public List<Held> tasks() {
                    return List.of();
                }
            };

    /// Records an assigned task, or its changed desired state.
    void assigned(AssignedTask task, ServiceSpec spec);

    void status(TaskId task, TaskStatus status);

    void removed(TaskId task);

    /// The tasks held when the journal was opened.
    List<Held> tasks();

    /// Records the named resources of the node that a task holds.
    default void named(TaskId task, List<GenericResource> resources) {}

    /// The named resources of each task when the journal was opened.
    default Map<TaskId, List<GenericResource>> named() {
        return Map.of();
    }
}
