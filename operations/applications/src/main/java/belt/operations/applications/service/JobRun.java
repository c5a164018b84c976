package belt.operations.applications.service;

import belt.client.ServiceSummary;
import belt.client.TaskGroup;
import belt.client.TaskSamples;
import belt.client.TaskSummary;
import belt.model.ServiceMode;
import belt.model.TaskState;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntBiFunction;

/// The progress of a job's present run. Its tasks are meant to end.
///
/// @param completed how many are done
/// @param wanted how many are wanted; -1 while no task is there
/// @param open the tasks of the run that are not done, in any other state; a sample if the job is large
/// @param error why one failed; empty if no task reports an error
/// @param failed whether a task has failed and no other one will be tried
public record JobRun(
        long completed, long wanted, List<TaskSummary> open, String error, boolean failed) {

    /// @param tasks those of the service's present version
    static JobRun of(ServiceSummary service, TaskSamples tasks) {
        long run = service.jobIteration();
        // Tasks of global jobs have no slot, so their nodes are numbered instead.
        var nodes = new HashMap<String, Integer>();
        ToIntBiFunction<String, Long> place =
                (node, slot) ->
                        service.spec().mode().isPerNode()
                                ? nodes.computeIfAbsent(node, _ -> nodes.size())
                                : Math.toIntExact(slot);
        var all = new BitSet();
        var done = new BitSet();
        var active = new BitSet();
        for (TaskGroup group : tasks.groups(service)) {
            TaskGroup.Key key = group.key();
            for (int index = 0; key.jobIteration() == run && index < group.size(); index++) {
                int number = place.applyAsInt(key.nodeId(), group.slot(index));
                all.set(number);
                if (key.state() == TaskState.COMPLETE) {
                    done.set(number);
                } else if (key.desired() != TaskState.SHUTDOWN) {
                    active.set(number);
                }
            }
        }
        active.andNot(done);
        List<TaskSummary> open =
                tasks.of(service).stream()
                        .filter(task ->
                                task.jobIteration() == run
                                        && !done.get(place.applyAsInt(task.nodeId(), task.slot())))
                        .toList();
        String error =
                open.stream()
                        .map(task -> task.status().briefError())
                        .filter(text -> !text.isEmpty())
                        .findFirst()
                        .orElse("");
        return new JobRun(
                done.cardinality(),
                wanted(service, all.cardinality()),
                open,
                error,
                active.isEmpty() && !all.equals(done));
    }

    /// When a job with a schedule runs next, in words.
    public static Optional<String> findNext(ServiceSummary service) {
        return service.schedule().map(schedule -> schedule.nextRun(service.updatedAt()));
    }

    private static long wanted(ServiceSummary service, int places) {
        if (service.spec().mode() instanceof ServiceMode.ReplicatedJob job) {
            return job.totalCompletions();
        }
        return places == 0 ? -1 : places;
    }

    boolean complete() {
        return completed == wanted;
    }
}
