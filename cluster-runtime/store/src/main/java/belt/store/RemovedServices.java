package belt.store;

import belt.model.Meta;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.Task;
import belt.model.TaskState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Lets the tasks of removed services be stopped. By the log that happens in the transaction that removes the service. Marking a million takes
/// seconds, so all but the first are marked between later transactions, with the removal's version and time. An action that changes a task takes it
/// through {@link #current}, so the outcome does not depend on how far the marking has come. Not thread-safe.
final class RemovedServices {
    /// So many tasks are marked in one step.
    static final int TASKS_AT_ONCE = 2_000;

    private record Removal(long version, Instant at, Iterator<Task> left) {}

    private final Tables tables;
    private final Map<ServiceId, Removal> open = new HashMap<>();

    /// Tasks that change together share it.
    private Meta lastMeta = Meta.NEW;

    RemovedServices(Tables tables) {
        this.tables = tables;
    }

    /// Nobody may take the stopping tasks for gaps in their service: it is gone when they see the first one.
    void remove(Service service, Instant at, List<Change> changes) {
        open.put(
                service.id(),
                new Removal(
                        tables.version,
                        at,
                        new ArrayList<>(tables.tasksOf(service.id())).iterator()));
        markSome(service.id(), changes);
        tables.remove(service);
        changes.add(new Change.OfService(service, null));
    }

    boolean isUnfinished() {
        return !open.isEmpty();
    }

    /// One more step.
    void markSome(List<Change> changes) {
        open.keySet().stream().findFirst().ifPresent(service -> markSome(service, changes));
    }

    private void markSome(ServiceId service, List<Change> changes) {
        Iterator<Task> left = Objects.requireNonNull(open.get(service)).left();
        for (int i = 0; i < TASKS_AT_ONCE && left.hasNext(); i++) {
            Task listed = left.next();
            if (listed.number() != 0) {
                tables.taskByNumber(listed.number()).ifPresent(task -> current(task, changes));
            } else {
                tables.task(listed.id())
                        .ifPresent(task -> {
                            tables.remove(task);
                            changes.add(new Change.OfTask(task, null));
                        });
            }
        }
        if (!left.hasNext()) {
            open.remove(service);
        }
    }

    /// A stored task as the log has it.
    Task current(Task task, List<Change> changes) {
        Removal removal = open.isEmpty() ? null : open.get(task.serviceId());
        if (removal == null || !TaskState.REMOVE.after(task.desired())) {
            return task;
        }
        Meta meta = task.meta().next(removal.version(), removal.at());
        lastMeta = meta.equals(lastMeta) ? lastMeta : meta;
        Task marked = task.withDesired(TaskState.REMOVE, lastMeta);
        tables.put(marked);
        changes.add(new Change.OfTask(task, marked));
        return marked;
    }
}
