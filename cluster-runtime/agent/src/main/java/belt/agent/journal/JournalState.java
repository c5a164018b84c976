package belt.agent.journal;

import belt.agent.task.TaskJournal;
import belt.api.SessionMessage.ManagerAddress;
import belt.api.TaskMessage.AssignedTask;
import belt.api.TaskMessage.SpecDelivery;
import belt.api.TaskMessage.TaskUpdate;
import belt.model.GenericResource;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.TaskId;
import belt.model.TaskState;
import belt.model.TaskStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The state that results from a journal's entries. Not thread-safe.
final class JournalState {
    private record SpecKey(ServiceId service, long version) {}

    private final Map<SpecKey, ServiceSpec> specs = new LinkedHashMap<>();
    private final Map<TaskId, AssignedTask> tasks = new LinkedHashMap<>();
    private final Map<TaskId, TaskStatus> statuses = new LinkedHashMap<>();
    private final Map<TaskId, List<GenericResource>> named = new LinkedHashMap<>();
    private List<ManagerAddress> managers = List.of();

    void apply(JournalEntry journalEntry) {
        switch (journalEntry) {
            case JournalEntry.Spec(var spec) ->
                    specs.put(new SpecKey(spec.serviceId(), spec.version()), spec.spec());
            case JournalEntry.Task(var task) -> tasks.put(task.id(), task);
            case JournalEntry.Status(var update) -> {
                if (tasks.containsKey(update.id())) {
                    statuses.put(update.id(), update.status());
                }
                if (update.status().state().terminal()) {
                    named.remove(update.id());
                }
            }
            case JournalEntry.Removed(var id) -> {
                tasks.remove(id);
                statuses.remove(id);
                named.remove(id);
            }
            case JournalEntry.Managers(var list) -> managers = list;
            case JournalEntry.Named(var id, var resources) -> {
                if (tasks.containsKey(id)) {
                    named.put(id, resources);
                }
            }
        }
    }

    boolean knowsSpec(AssignedTask task, ServiceSpec spec) {
        return spec.equals(specs.get(key(task)));
    }

    List<ManagerAddress> managers() {
        return managers;
    }

    Map<TaskId, List<GenericResource>> named() {
        return Map.copyOf(named);
    }

    List<TaskJournal.Held> tasks() {
        var found = new ArrayList<TaskJournal.Held>();
        for (AssignedTask task : tasks.values()) {
            ServiceSpec spec = specs.get(key(task));
            if (spec != null) {
                TaskStatus status = statuses.get(task.id());
                found.add(
                        new TaskJournal.Held(
                                task,
                                spec,
                                status == null
                                        ? TaskStatus.of(TaskState.ASSIGNED, Instant.EPOCH)
                                        : status));
            }
        }
        return found;
    }

    /// The minimal entries for the current state; specs that no task needs are left out.
    List<JournalEntry> condensed() {
        Set<SpecKey> needed = new HashSet<>();
        tasks.values().forEach(task -> needed.add(key(task)));
        specs.keySet().retainAll(needed);
        var entries = new ArrayList<JournalEntry>();
        entries.add(new JournalEntry.Managers(managers));
        specs.forEach((key, spec) ->
                entries.add(
                        new JournalEntry.Spec(
                                new SpecDelivery(key.service(), key.version(), spec))));
        tasks.values().forEach(task -> entries.add(new JournalEntry.Task(task)));
        statuses.forEach(
                (id, status) -> entries.add(new JournalEntry.Status(new TaskUpdate(id, status))));
        named.forEach((id, resources) -> entries.add(new JournalEntry.Named(id, resources)));
        return entries;
    }

    int size() {
        return 1 + specs.size() + 2 * tasks.size();
    }

    private static SpecKey key(AssignedTask task) {
        return new SpecKey(task.serviceId(), task.specVersion());
    }
}
