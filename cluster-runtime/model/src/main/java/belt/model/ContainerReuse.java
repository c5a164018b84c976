package belt.model;

import java.util.Collection;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;

/// Decides when a task continues the container of an earlier task. A task is a single run, but a container of a Compose project lasts until
/// its definition changes or its slot moves to another node.
public final class ContainerReuse {
    private ContainerReuse() {}

    /// Each run of a scheduled job has its own container. So does a task with generic resources, which are fixed in the container.
    public static boolean appliesTo(ServiceSpec spec) {
        return spec.dialect().has(Dialect.Rule.CONTAINER_LIFECYCLE)
                && !spec.exec()
                && spec.schedule().isEmpty()
                && spec.task().reservations().generic().isEmpty()
                && !TaskOption.CLIENT_START.isSet(spec.container());
    }

    /// Whether a container that was created from the earlier spec can run a task of the later one. Bind mounts get their files at each start.
    public static boolean isSameDefinition(ServiceSpec earlier, ServiceSpec later) {
        return appliesTo(later)
                && earlier.ports().equals(later.ports())
                && earlier.changeContainer(container ->
                                container.projectMounts(later.container().projectMounts()))
                        .task()
                        .withPlacement(later.task().placement())
                        .equals(later.task());
    }

    /// The task that has a slot's current container. A container that the slot has left is never used again, because its files may no longer
    /// match the volumes.
    ///
    /// @param slot tasks of one slot
    public static Optional<Task> findHolder(Collection<Task> slot) {
        return slot.stream()
                .filter(task -> !task.status().containerId().isEmpty())
                .max(Comparator.comparingLong(Task::number))
                .filter(holder ->
                        slot.stream()
                                .noneMatch(task ->
                                        task.number() > holder.number()
                                                && !Objects.equals(
                                                        task.nodeId(), holder.nodeId())));
    }
}
