package belt.operations.applications.service;

import belt.client.ServiceSummary;
import belt.client.TaskSummary;
import belt.model.ServiceMode;
import belt.model.TaskState;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// The progress of a job's present run. Its tasks are meant to end.
///
/// @param completed how many are done
/// @param wanted how many are wanted; -1 while no task is there
/// @param open the tasks of the run that are not done, in any other state
/// @param error why one failed; empty if no task reports an error
public record JobRun(long completed, long wanted, List<TaskSummary> open, String error) {

    private static final DateTimeFormatter NEXT =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm VV", Locale.ROOT);

    /// @param tasks all of the service's present version
    static JobRun of(ServiceSummary service, List<TaskSummary> tasks) {
        long run = service.jobIteration();
        var places = new HashMap<String, Boolean>();
        List<TaskSummary> present =
                tasks.stream().filter(task -> task.jobIteration() == run).toList();
        boolean global = service.spec().mode().isPerNode();
        present.forEach(task -> places.merge(place(task, global), done(task), Boolean::logicalOr));
        List<TaskSummary> open =
                present.stream().filter(task -> !isDone(places, place(task, global))).toList();
        String error =
                open.stream()
                        .map(task -> task.status().error())
                        .filter(text -> !text.isEmpty())
                        .findFirst()
                        .orElse("");
        long completed = places.values().stream().filter(done -> done).count();
        return new JobRun(completed, wanted(service, places.size()), open, error);
    }

    /// When a job with a schedule runs next, in words.
    public static Optional<String> findNext(ServiceSummary service) {
        return service.schedule()
                .map(schedule ->
                        "next run at "
                                + NEXT.format(
                                        schedule.after(service.updatedAt())
                                                .atZone(schedule.zone())));
    }

    private static boolean isDone(Map<String, Boolean> places, String place) {
        return places.getOrDefault(place, false);
    }

    private static boolean done(TaskSummary task) {
        return task.state() == TaskState.COMPLETE;
    }

    /// Tasks of global jobs have a node and no slot.
    private static String place(TaskSummary task, boolean global) {
        return global ? task.nodeId() : Long.toString(task.slot());
    }

    private static long wanted(ServiceSummary service, int places) {
        if (service.spec().mode() instanceof ServiceMode.ReplicatedJob job) {
            return job.totalCompletions();
        }
        return places == 0 ? -1 : places;
    }

    /// Whether a task has failed and no other one will be tried.
    boolean failed() {
        return !open.isEmpty()
                && open.stream().allMatch(task -> task.desired() == TaskState.SHUTDOWN);
    }

    boolean complete() {
        return completed == wanted;
    }

    String text() {
        return completed
                + " of "
                + Math.max(0, wanted)
                + " runs done"
                + (error.isEmpty() ? "" : " (" + error + ")");
    }
}
