package belt.control.reaper;

import belt.control.loop.ControlLoop;
import belt.control.loop.Outbox;
import belt.control.ops.TaskCapacity;
import belt.control.slot.SlotKey;
import belt.model.Cluster;
import belt.model.ClusterSpec;
import belt.model.ContainerReuse;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.Task;
import belt.model.TaskState;
import belt.store.Action;
import belt.store.Change;
import belt.store.Store;
import belt.store.View;
import belt.store.Watch;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Deletes task records that are no longer needed (swarm-semantics §1.10): tasks with desired state REMOVE as soon as
/// they have ended, the tasks of removed services, and all but the latest tasks of each slot. Slots keep
/// fewer than the cluster asks for when the managers' memory would not hold them.
public final class Reaper implements ControlLoop {
    /// Histories are trimmed this long after the first task ended, or at once when many slots wait.
    private static final Duration PAUSE = Duration.ofMillis(250);

    /// Trimming reads all tasks of a service, so the more there are, the rarer it is.
    private static final Duration PAUSE_PER_TASK = Duration.ofNanos(10_000);

    /// The failure of a task that ran this long begins a new crash loop.
    private static final Duration STABLE_RUN = Duration.ofMinutes(10);

    private static final int MANY_SLOTS = 1_000;
    private static final int NUMBERS_PER_CHANGE = 1_000;

    /// Oldest first, by when the state was observed.
    private static final Comparator<Task> AGE =
            Comparator.<Task, Instant>comparing(task -> task.status().at())
                    .thenComparingLong(Task::number);

    private final Outbox outbox;
    private final InstantSource clock;
    private final TaskCapacity capacity;
    private @Nullable Store store;
    private Map<ServiceId, Set<SlotKey>> dirty = new HashMap<>();
    private int dirtySlots;

    /// In the cluster, at the last trim.
    private int tasks;

    private Set<Long> deletable = new LinkedHashSet<>();
    private Set<Long> underWay = new HashSet<>();
    private @Nullable Instant trimAt;

    /// How many tasks a slot keeps, the live one included.
    private long kept = Long.MAX_VALUE;

    public Reaper(Outbox outbox, InstantSource clock, TaskCapacity capacity) {
        this.capacity = capacity;
        this.outbox = outbox;
        this.clock = clock;
    }

    @Override
    public String name() {
        return "reaper";
    }

    @Override
    public Watch open(Store opened) {
        store = opened;
        dirty = new HashMap<>();
        dirtySlots = 0;
        deletable = new LinkedHashSet<>();
        underWay = new HashSet<>();
        trimAt = null;
        return opened.watch(
                view -> {
                    kept = kept(view);
                    view.tasks().forEach(this::look);
                },
                Change.OfTask.class,
                Change.OfCluster.class);
    }

    @Override
    public void observe(List<Change> changes) {
        for (Change change : changes) {
            if (change instanceof Change.OfTask(var before, var after)
                    && after != null
                    && (before == null
                            || before.state() != after.state()
                            || before.desired() != after.desired())) {
                look(after);
            }
        }
    }

    private void look(Task task) {
        if (task.number() == 0 || !task.state().terminal()) {
            return;
        }
        if (task.desired() == TaskState.REMOVE) {
            deletable.add(task.number());
            return;
        }
        if (dirty.computeIfAbsent(task.serviceId(), _ -> new HashSet<>()).add(slot(task))) {
            dirtySlots++;
        }
        if (trimAt == null) {
            trimAt = clock.instant().plus(PAUSE).plus(PAUSE_PER_TASK.multipliedBy(tasks));
        }
    }

    /// Slot 0 belongs to a global service, whose slots are identified by their nodes.
    private static SlotKey slot(Task task) {
        return new SlotKey(task.slot(), task.slot() == 0 ? task.nodeId() : null);
    }

    @Override
    public void decide() {
        boolean due =
                trimAt != null
                        && (!clock.instant().isBefore(trimAt)
                                || dirtySlots > MANY_SLOTS + tasks / 4);
        if (store != null && (due || trimAt == null)) {
            store.read(this::followLimit);
        }
        if (due) {
            trimAt = null;
            trim();
        }
        var numbers = new ArrayList<Long>();
        deletable.forEach(number -> {
            if (underWay.add(number)) {
                numbers.add(number);
            }
        });
        deletable.clear();
        for (int from = 0; from < numbers.size(); from += NUMBERS_PER_CHANGE) {
            delete(
                    List.copyOf(
                            numbers.subList(
                                    from, Math.min(numbers.size(), from + NUMBERS_PER_CHANGE))));
        }
    }

    /// @return whether slots have to keep fewer than before
    private boolean followLimit(View view) {
        long before = kept;
        kept = kept(view);
        boolean fewer = kept < before && ended(view) > 0;
        if (fewer) {
            view.tasks().forEach(this::look);
        }
        return fewer;
    }

    private long kept(View view) {
        Cluster cluster = view.cluster();
        long wanted =
                (cluster == null ? ClusterSpec.DEFAULT : cluster.spec())
                        .taskHistoryRetentionLimit();
        long live = view.tasks().size() - ended(view);
        // few steps, since each one down is a pass over all tasks
        long room = capacity.tasks() / Math.max(1, live);
        room = room < 8 ? Math.max(1, room) : Long.highestOneBit(room);
        return wanted < 0 ? room : Math.min(wanted, room);
    }

    private static long ended(View view) {
        return Arrays.stream(TaskState.values())
                .filter(TaskState::terminal)
                .mapToLong(view::count)
                .sum();
    }

    private void delete(List<Long> numbers) {
        Set<Long> mine = underWay;
        outbox.propose(
                List.of(new Action.RemoveTasks(numbers)), _ -> numbers.forEach(mine::remove));
    }

    private void trim() {
        if (store == null) {
            return;
        }
        Map<ServiceId, Set<SlotKey>> all = dirty;
        dirty = new HashMap<>();
        dirtySlots = 0;
        tasks =
                store.read(view -> {
                    all.forEach((service, slots) -> trim(view, service, slots));
                    return view.tasks().size();
                });
    }

    private void trim(View view, ServiceId id, Set<SlotKey> slots) {
        Service service = view.service(id).orElse(null);
        if (service == null) {
            view.tasksOf(id).stream()
                    .filter(task -> task.number() != 0 && task.state().terminal())
                    .forEach(task -> deletable.add(task.number()));
            return;
        }
        if (service.spec().mode().isJob()) {
            trimJob(view, service, slots);
            return;
        }
        // the restart supervisor counts attempts in this history
        long attempts = service.spec().task().restart().maxAttempts();
        long limit = attempts > 0 ? attempts + 1 : kept;
        Map<SlotKey, List<Task>> histories = new HashMap<>();
        for (Task task : view.tasksOf(id)) {
            if (slots.contains(slot(task))) {
                histories.computeIfAbsent(slot(task), _ -> new ArrayList<>()).add(task);
            }
        }
        for (List<Task> history : histories.values()) {
            trim(history, limit, attempts == 0 && limit > 2);
            keepContainer(service, history);
        }
    }

    /// A node removes a container together with the task that has it.
    private void keepContainer(Service service, List<Task> history) {
        if (ContainerReuse.appliesTo(service.spec())) {
            ContainerReuse.findHolder(history)
                    .filter(task -> task.desired() != TaskState.REMOVE)
                    .ifPresent(task -> deletable.remove(task.number()));
        }
    }

    /// A slot always keeps its newest task and its last success: without them the job would run again, or count as overdue.
    private void trimJob(View view, Service job, Set<SlotKey> slots) {
        boolean global = job.spec().mode().isPerNode();
        Map<SlotKey, List<Task>> histories = new HashMap<>();
        slots.forEach(slot ->
                histories.put(global ? slot : new SlotKey(slot.number(), null), new ArrayList<>()));
        for (Task task : view.tasksOf(job.id())) {
            List<Task> history = histories.get(SlotKey.of(task, global));
            if (history != null && task.number() != 0) {
                history.add(task);
            }
        }
        histories.values().removeIf(List::isEmpty);
        for (List<Task> history : histories.values()) {
            history.sort(Comparator.comparingLong(Task::number).reversed());
            long attempts =
                    view.spec(job.id(), history.getFirst().specVersion())
                            .orElse(job.spec())
                            .task()
                            .restart()
                            .maxAttempts();
            Task success =
                    history.stream()
                            .filter(task -> task.state() == TaskState.COMPLETE)
                            .findFirst()
                            .orElse(null);
            history.stream()
                    .skip(1)
                    .skip(Math.max(0, Math.max(kept - 1, attempts)))
                    .filter(task -> task.state().terminal() && !task.equals(success))
                    .forEach(task -> deletable.add(task.number()));
            keepContainer(job, history);
        }
    }

    /// @param keepFirstFailure whether one place in the history is reserved for the task that began a crash loop
    private void trim(List<Task> history, long limit, boolean keepFirstFailure) {
        long tooMany = history.size() - limit;
        if (tooMany <= 0) {
            return;
        }
        List<Task> ended =
                history.stream()
                        .filter(task -> task.number() != 0 && task.state().terminal())
                        .filter(task -> task.desired().after(TaskState.RUNNING))
                        .sorted(AGE)
                        .toList();
        Task first = keepFirstFailure ? findFirstFailure(ended) : null;
        ended.stream()
                .filter(task -> !task.equals(first))
                .limit(tooMany)
                .forEach(task -> deletable.add(task.number()));
    }

    /// The task that began the current series of restarts. Its log usually has the cause, and is deleted with the task.
    private static @Nullable Task findFirstFailure(List<Task> oldestFirst) {
        Task first = null;
        for (Task task : oldestFirst.reversed()) {
            if (task.state() == TaskState.REJECTED) {
                continue; // it has no log
            }
            if (task.state() != TaskState.FAILED && task.state() != TaskState.COMPLETE) {
                break;
            }
            first = task;
            if (task.status().at().isAfter(task.meta().createdAt().plus(STABLE_RUN))) {
                break;
            }
        }
        return first;
    }

    @Override
    public @Nullable Instant due() {
        return trimAt;
    }
}
