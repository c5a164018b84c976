package belt.client;

import belt.model.ContainerStatus;
import belt.model.TaskSpec;
import belt.model.TaskState;
import belt.model.TaskStatus;
import java.time.Instant;
import java.util.List;

/// A task. A state that only a newer manager knows is read as starting, and such a desired state as running: the task neither counts as
/// available nor as stopped.
///
/// @param slot 0 for tasks of global services
/// @param nodeId empty while it has no node
/// @param jobIteration the run of a job that it belongs to
/// @param desiredText the desired state as the manager sent it, for display only
/// @param stateText the same for the observed state
public record TaskSummary(
        String id,
        String serviceId,
        long slot,
        String nodeId,
        Instant createdAt,
        TaskSpec spec,
        long jobIteration,
        TaskState desired,
        TaskStatus status,
        String desiredText,
        String stateText) {
    /// The number of tasks in one state that a sample leaves out.
    public record Omitted(TaskState state, TaskState desired, long count) {}

    /// Tasks of a service that may have too many to read them all.
    public record Sample(List<TaskSummary> tasks, List<Omitted> omitted) {
        public long omitted(TaskState state, TaskState desired) {
            return omitted.stream()
                    .filter(each -> each.state() == state && each.desired() == desired)
                    .mapToLong(Omitted::count)
                    .sum();
        }

        public long omittedRunning() {
            return omitted(TaskState.RUNNING, TaskState.RUNNING);
        }
    }

    public TaskState state() {
        return status.state();
    }

    public boolean running() {
        return state() == TaskState.RUNNING;
    }

    /// Whether it is kept on a node that is down, so that its running state is only the last one reported.
    public boolean stranded() {
        return running() && status.error().equals(TaskStatus.NODE_DOWN);
    }

    /// Empty for plain processes.
    public String image() {
        return spec.container().image();
    }

    /// Empty until its container exists.
    public String containerId() {
        ContainerStatus container = status.container();
        return container == null ? "" : container.containerId();
    }

    /// Whether its container was stopped from outside, so that only the engine knows the exit code.
    public boolean interrupted() {
        ContainerStatus container = status.container();
        return state().terminal() && container != null && container.exitCode() < 0;
    }

    /// This task with the container of an earlier one, which it has not taken over. A task that has failed keeps its own outcome.
    public TaskSummary withContainerOf(TaskSummary holder) {
        ContainerStatus container =
                state() == TaskState.FAILED || state() == TaskState.REJECTED
                        ? new ContainerStatus(holder.containerId(), 0, 0)
                        : holder.status.container();
        return new TaskSummary(
                id,
                serviceId,
                slot,
                holder.nodeId,
                createdAt,
                spec,
                jobIteration,
                desired,
                new TaskStatus(
                        state(),
                        status.at(),
                        status.message(),
                        status.error(),
                        container,
                        status.ports()),
                desiredText,
                stateText);
    }
}
