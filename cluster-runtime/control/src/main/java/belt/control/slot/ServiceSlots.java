package belt.control.slot;

import belt.model.Service;
import belt.model.Task;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A service with its slots, and what must be reconciled.
public final class ServiceSlots {
    /// How many tasks of a service wait for a node at a time. A service with more gets them in portions: each is small
    /// in memory, and once it is in the log, no change of the leader repeats it.
    public static final int MAX_WAITING = 20_000;

    private final Map<SlotKey, Slot> slots = new LinkedHashMap<>();
    private Set<Slot> touched = new LinkedHashSet<>();
    private Service service;
    private boolean touchedWhole = true;
    private int waiting;

    /// Slots that the last portion left empty.
    private long missing;

    /// No slot below this number is empty; valid while slots are missing.
    private long nextNumber = 1;

    public ServiceSlots(Service service) {
        this.service = service;
    }

    public Service service() {
        return service;
    }

    public void service(Service other) {
        service = other;
        touchedWhole = true;
    }

    /// Whether it is global, with one slot per node.
    public boolean global() {
        return service.spec().mode().isPerNode();
    }

    public Collection<Slot> slots() {
        return Collections.unmodifiableCollection(slots.values());
    }

    public Optional<Slot> slot(SlotKey key) {
        return Optional.ofNullable(slots.get(key));
    }

    public Slot slotOf(Task task) {
        return slotAt(SlotKey.of(task, global()));
    }

    public Slot slotAt(SlotKey key) {
        return slots.computeIfAbsent(key, Slot::new);
    }

    /// Adds or updates a task, without marking its slot.
    ///
    /// @return the previous version of the task; null if it is new
    public @Nullable Task put(Task task) {
        Task before = slotOf(task).put(task);
        waiting += waits(task) - waits(before);
        return before;
    }

    private static int waits(@Nullable Task task) {
        return task != null && task.number() == 0 ? 1 : 0;
    }

    /// Removes a task, and its slot with the last one.
    public void remove(Task task) {
        SlotKey key = SlotKey.of(task, global());
        Slot slot = slots.get(key);
        if (slot != null) {
            waiting -= waits(slot.find(task.id()).orElse(null));
            slot.remove(task.id());
            if (slot.tasks().isEmpty()) {
                slots.remove(key);
                touched.remove(slot);
            }
        }
    }

    /// How many of the missing slots to fill now. The others follow when enough tasks have a node ({@link #isPortionDue}).
    public long portion(long allMissing) {
        long portion = Math.clamp(allMissing, 0, Math.max(0, MAX_WAITING - waiting));
        missing = Math.max(0, allMissing) - portion;
        return portion;
    }

    public boolean isPortionDue() {
        return missing > 0 && waiting <= MAX_WAITING / 2;
    }

    /// The slots that the last portion left empty.
    public long missing() {
        return missing;
    }

    /// Where the search for empty slots continues.
    public long nextNumber() {
        return nextNumber;
    }

    public void nextNumber(long number) {
        nextNumber = number;
    }

    /// Marks one slot for reconciliation.
    public void touch(Slot slot) {
        touched.add(slot);
    }

    /// Marks the whole service for reconciliation: the number of slots may be wrong.
    public void touchWhole() {
        touchedWhole = true;
    }

    /// Returns and clears whether the whole service must be reconciled.
    public boolean takeTouchedWhole() {
        boolean was = touchedWhole;
        touchedWhole = false;
        return was;
    }

    /// Returns and clears the slots to reconcile.
    public Set<Slot> takeTouched() {
        Set<Slot> was = touched;
        touched = new LinkedHashSet<>();
        return was;
    }
}
