package belt.control.scheduler;

import belt.control.loop.Outbox;
import belt.model.Node;
import belt.model.ServiceId;
import belt.model.Task;
import belt.model.TaskId;
import belt.model.TaskState;
import belt.store.Action;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/// Batches placements for the log: grouped by spec, in actions of a few hundred, proposed as soon as they are full so
/// that the first tasks start while the last are still being placed.
final class Assignments {
    private static final int TASKS_PER_CHANGE = 500;

    private record Kind(ServiceId service, long specVersion, long jobIteration) {}

    private final Outbox outbox;
    private final Consumer<List<TaskId>> settled;
    private final LongAdder placements;
    private final Map<Kind, List<Action.NewTask>> open = new LinkedHashMap<>();

    /// @param settled receives the tasks of an action once it was applied
    /// @param placements counts the tasks
    Assignments(Outbox outbox, Consumer<List<TaskId>> settled, LongAdder placements) {
        this.placements = placements;
        this.outbox = outbox;
        this.settled = settled;
    }

    void add(Task task, Node node) {
        var kind = new Kind(task.serviceId(), task.specVersion(), task.jobIteration());
        List<Action.NewTask> tasks = open.computeIfAbsent(kind, _ -> new ArrayList<>());
        tasks.add(new Action.NewTask(task.id(), task.slot(), node.number(), task.desired()));
        if (tasks.size() == TASKS_PER_CHANGE) {
            open.remove(kind);
            propose(kind, tasks);
        }
    }

    /// Proposes a placement together with its claims, and stops the tasks that have to follow it: all is stored, or nothing.
    void addWith(List<Action> claims, List<Long> displaced, Task task, Node node) {
        placements.increment();
        var actions = new ArrayList<>(claims);
        actions.add(
                new Action.AssignTasks(
                        task.serviceId(),
                        task.specVersion(),
                        task.jobIteration(),
                        List.of(
                                new Action.NewTask(
                                        task.id(), task.slot(), node.number(), task.desired()))));
        if (!displaced.isEmpty()) {
            actions.add(new Action.DesireTasks(displaced, TaskState.SHUTDOWN));
        }
        outbox.propose(actions, _ -> settled.accept(List.of(task.id())));
    }

    /// Proposes the remaining placements.
    void flush() {
        open.forEach(this::propose);
        open.clear();
    }

    private void propose(Kind kind, List<Action.NewTask> tasks) {
        placements.add(tasks.size());
        List<TaskId> ids = tasks.stream().map(Action.NewTask::id).toList();
        outbox.propose(
                List.of(
                        new Action.AssignTasks(
                                kind.service(), kind.specVersion(), kind.jobIteration(), tasks)),
                _ -> settled.accept(ids));
    }
}
