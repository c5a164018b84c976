package belt.control.health;

import belt.model.Node;
import belt.model.NodeId;
import belt.model.RestartCondition;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.Task;
import belt.model.TaskRuntime;
import belt.model.TaskState;
import belt.store.Change;
import belt.store.View;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Answers questions about the tasks of a service from the store's counters and from changes, without reading all tasks. Not thread-safe.
final class TaskIndex {
    private static final List<TaskState> STARTING =
            List.of(
                    TaskState.ASSIGNED,
                    TaskState.ACCEPTED,
                    TaskState.PREPARING,
                    TaskState.READY,
                    TaskState.STARTING);
    private static final List<TaskState> ENDED =
            List.of(TaskState.COMPLETE, TaskState.FAILED, TaskState.REJECTED);

    /// Tasks on nodes that are down are not counted.
    record Counts(long pending, long starting, long running) {
        private static final Counts NONE = new Counts(0, 0, 0);

        long live() {
            return pending + starting + running;
        }

        private Counts plus(Counts other) {
            return new Counts(
                    pending + other.pending, starting + other.starting, running + other.running);
        }
    }

    private final Map<ServiceId, TaskHistory> histories = new HashMap<>();

    /// The tasks that silent nodes last reported. An entry is dropped when its node or one of its tasks changes.
    private final Map<NodeId, Map<ServiceId, Counts>> lostByNode = new HashMap<>();

    private final Map<ServiceId, Counts> lost = new HashMap<>();
    private boolean lostChanged;

    /// Replays the retained history of the services that have ended or pending tasks.
    void load(View view) {
        histories.clear();
        lostByNode.clear();
        lostChanged = true;
        for (Service service : view.services()) {
            if (count(view, service, ENDED) + view.countOf(service.id(), TaskState.PENDING) > 0) {
                // Live tasks matter only where a slot can stay empty. Sorting all others would
                // delay a new leader.
                boolean all =
                        service.spec().global()
                                || (service.spec().task().restart().conditionOrDefault()
                                                != RestartCondition.ANY
                                        && view.countOf(service.id(), TaskState.COMPLETE) > 0);
                view.tasksOf(service.id()).stream()
                        .filter(task ->
                                all
                                        || task.state() == TaskState.PENDING
                                        || ENDED.contains(task.state()))
                        .sorted(
                                Comparator.comparingLong(task ->
                                        task.number() == 0 ? Long.MAX_VALUE : task.number()))
                        .forEach(task -> history(service).add(service, task));
            }
        }
    }

    void observe(View view, Change change) {
        switch (change) {
            case Change.OfTask(var before, var after) -> {
                if (before != null && before.nodeId() != null) {
                    lostChanged |= lostByNode.remove(before.nodeId()) != null;
                }
                if (after != null && isNews(before, after)) {
                    view.service(after.serviceId())
                            .ifPresent(service -> history(service).add(service, after));
                }
            }
            case Change.OfNode(var before, _) when before != null ->
                    lostChanged |= lostByNode.remove(before.id()) != null;
            case Change.OfService(var before, var after) when before != null && after == null ->
                    histories.remove(before.id());
            case Change.OfEverything _ -> load(view);
            default -> {}
        }
    }

    /// The exit of a task that was asked to stop is not a failure.
    private static boolean isNews(@Nullable Task before, Task after) {
        return before == null
                || (!before.desired().after(TaskState.COMPLETE)
                        && (before.state() != after.state() || after.state() == TaskState.PENDING));
    }

    /// Must be called before {@link #counts}.
    void refresh(View view) {
        for (Node node : view.nodes()) {
            if (node.isSilent(TaskRuntime.CONTAINER) && !lostByNode.containsKey(node.id())) {
                lostByNode.put(node.id(), lostOn(view, node));
                lostChanged = true;
            }
        }
        if (lostChanged) {
            lostChanged = false;
            lost.clear();
            lostByNode
                    .values()
                    .forEach(each ->
                            each.forEach((service, counts) ->
                                    lost.merge(service, counts, Counts::plus)));
        }
    }

    private static Map<ServiceId, Counts> lostOn(View view, Node node) {
        var counts = new HashMap<ServiceId, Counts>();
        for (Task task : view.tasksOn(node.id())) {
            if (!task.state().terminal()
                    && view.service(task.serviceId())
                            .filter(service -> node.isSilent(service.spec().task().runtime()))
                            .isPresent()) {
                counts.merge(
                        task.serviceId(),
                        new Counts(
                                task.state() == TaskState.PENDING ? 1 : 0,
                                STARTING.contains(task.state()) ? 1 : 0,
                                task.state() == TaskState.RUNNING ? 1 : 0),
                        Counts::plus);
            }
        }
        return counts;
    }

    Counts counts(View view, Service service) {
        Counts silent = lost.getOrDefault(service.id(), Counts.NONE);
        return new Counts(
                view.countOf(service.id(), TaskState.PENDING) - silent.pending(),
                count(view, service, STARTING) - silent.starting(),
                view.countOf(service.id(), TaskState.RUNNING) - silent.running());
    }

    private static long count(View view, Service service, List<TaskState> states) {
        long sum = 0;
        for (TaskState state : states) {
            sum += view.countOf(service.id(), state);
        }
        return sum;
    }

    TaskHistory history(Service service) {
        return histories.computeIfAbsent(service.id(), _ -> new TaskHistory());
    }
}
