package belt.control.wait;

import belt.control.slot.DirtyCheck;
import belt.model.Service;
import belt.model.ServiceMode;
import belt.model.Task;
import belt.model.TaskState;
import belt.store.View;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The progress of a job's current run.
///
/// @param wanted -1 while a global job has no task
/// @param open the tasks of the slots that have not completed
/// @param failed whether a task has failed and no other one will be tried
public record JobRun(long completed, long wanted, List<Task> open, boolean failed) {
    public static JobRun of(View view, Service job) {
        Function<Task, String> place =
                task ->
                        job.spec().mode().isPerNode()
                                ? String.valueOf(task.nodeId())
                                : Long.toString(task.slot());
        List<Task> run =
                view.tasksOf(job.id()).stream()
                        .filter(task ->
                                task.jobIteration() == job.jobIteration()
                                        && DirtyCheck.upToDate(view, job, task))
                        .toList();
        Set<String> done =
                run.stream()
                        .filter(task -> task.state() == TaskState.COMPLETE)
                        .map(place)
                        .collect(Collectors.toSet());
        List<Task> open = run.stream().filter(task -> !done.contains(place.apply(task))).toList();
        long wanted =
                job.spec().mode() instanceof ServiceMode.ReplicatedJob replicated
                        ? replicated.totalCompletions()
                        : run.isEmpty() ? -1 : run.stream().map(place).distinct().count();
        return new JobRun(
                done.size(),
                wanted,
                open,
                !open.isEmpty()
                        && open.stream().allMatch(task -> task.desired() == TaskState.SHUTDOWN));
    }

    /// Whether a service is a job whose run is starting or running. One that cannot start, or that waits for a retry, is not.
    public static boolean isRunning(View view, Service service) {
        if (!service.spec().job() || service.spec().schedule().isPresent()) {
            return false;
        }
        JobRun run = of(view, service);
        boolean troubled = !run.error().isEmpty();
        return run.open.isEmpty()
                ? !service.spec().stopped() && run.completed < run.wanted
                : run.open.stream()
                        .anyMatch(task ->
                                task.state() == TaskState.RUNNING
                                        ? !view.isStranded(task)
                                        : !task.state().terminal() && !troubled);
    }

    public boolean isComplete() {
        return completed == wanted;
    }

    /// Empty if no task reports one.
    String error() {
        return open.stream()
                .map(task -> task.status().briefError())
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
    }

    String text() {
        return completed
                + " of "
                + Math.max(0, wanted)
                + " runs done"
                + (error().isEmpty() ? "" : " (" + error() + ")");
    }
}
