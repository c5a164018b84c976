package belt.engine;

import java.util.Optional;

/// Reads the names of task containers, such as `web.1.TASK`. A container's labels identify the task that created it. Its name identifies
/// the task that has it now.
public final class TaskNames {
    private TaskNames() {}

    /// @param firstName the container's label `com.docker.swarm.task.name`
    /// @return the ID of the task; empty if the name does not belong to the same slot
    public static Optional<String> findOwner(String name, String firstName) {
        String slot = firstName.substring(0, firstName.lastIndexOf('.') + 1);
        return !slot.isEmpty() && name.startsWith(slot)
                ? Optional.of(name.substring(slot.length()))
                : Optional.empty();
    }
}
