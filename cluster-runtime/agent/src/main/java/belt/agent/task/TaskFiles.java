package belt.agent.task;

import belt.core.BeltException;
import belt.model.SecretValues;
import belt.model.TaskId;
import java.nio.file.Path;
import java.util.function.Predicate;

/// Provides the secrets and configs that tasks' services refer to. Not called for tasks without any.
public interface TaskFiles {
    /// For simulated nodes: tasks have none.
    TaskFiles NONE =
            new TaskFiles() {
                @Override
                public Path place(TaskWork work) {
                    throw new BeltException.Bug("task " + work.name() + " has secrets or configs");
                }

                @Override
                public void forget(TaskId task) {}

                @Override
                public void sweep(Predicate<TaskId> held) {}
            };

    /// Ensures that all of a task's files exist.
    ///
    /// @return the folder that holds them, each at its path in a container
    /// @throws BeltException.Unreachable if the leader cannot be reached at the moment
    Path place(TaskWork work) throws InterruptedException;

    /// The current values of the stored secrets that a task's container refers to.
    ///
    /// @throws BeltException.Unreachable if the leader cannot be reached at the moment
    default SecretValues storedSecrets(TaskWork work) throws InterruptedException {
        throw new BeltException.Bug("task " + work.name() + " has stored secrets");
    }

    /// Makes a task's files available at the paths of the ended task that created its container.
    default void link(TaskId creator, TaskId task) throws InterruptedException {}

    /// Removes the files of a task that has ended.
    void forget(TaskId task) throws InterruptedException;

    /// Removes the files of tasks that this node no longer holds.
    void sweep(Predicate<TaskId> held) throws InterruptedException;
}
