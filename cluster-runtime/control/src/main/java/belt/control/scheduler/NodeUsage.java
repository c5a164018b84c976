package belt.control.scheduler;

import belt.model.Node;
import belt.model.NodeId;
import belt.model.Task;
import belt.model.TaskId;
import belt.model.TaskState;
import java.time.Instant;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The usage of each node: its tasks in the store, and pending placements. A task's reservations count until it has
/// ended, whatever its desired state; it counts as active while it is also desired to run (swarm-semantics §3.2).
final class NodeUsage {
    private enum Charge {
        NOTHING,
        RESERVED,
        ACTIVE
    }

    /// A pending placement.
    record Placement(Need need, NodeId node) {}

    private final NodeTable table;
    private final Needs needs;
    private final Map<TaskId, Placement> underWay = new HashMap<>();

    /// The stored tasks of tied specs whose reservations count.
    private final Set<TaskId> reserving = new HashSet<>();

    /// Nodes with more free capacity than before.
    private BitSet improved = new BitSet();

    NodeUsage(NodeTable table, Needs needs) {
        this.table = table;
        this.needs = needs;
    }

    @Nullable Placement underWay(TaskId task) {
        return underWay.get(task);
    }

    /// Whether a task of a tied spec still holds resources or ports. The store may be ahead of this.
    boolean isReserving(Task task) {
        return reserving.contains(task.id());
    }

    /// Returns and clears the nodes with more free capacity than at the last call.
    BitSet takeImproved() {
        BitSet taken = improved;
        improved = new BitSet();
        return taken;
    }

    void improved(int index) {
        improved.set(index);
    }

    /// Charges a node for a placement that is about to be proposed; takes over the task's reference to its need.
    void place(Task task, Need need, int index) {
        Node node = table.node(index);
        underWay.put(task.id(), new Placement(need, node.id()));
        need.underWay++;
        charge(need, index, 1, 1);
    }

    /// Ends a placement whose proposal has finished.
    ///
    /// @return the placement, if the store skipped it; its charges are released then
    Optional<Placement> settle(TaskId task) {
        Placement failed = underWay.remove(task);
        if (failed == null) {
            return Optional.empty();
        }
        failed.need().underWay--;
        int index = table.indexOf(failed.node());
        if (index >= 0) {
            charge(failed.need(), index, -1, -1);
        }
        return Optional.of(failed);
    }

    /// Updates the usage after a change of a stored task.
    void follow(@Nullable Task before, @Nullable Task after, Instant now) {
        Charge was = charge(before);
        Charge is = charge(after);
        if (after != null && was == Charge.NOTHING && is != Charge.NOTHING) {
            Placement placed = underWay.remove(after.id());
            if (placed != null) {
                placed.need().underWay--;
                was = Charge.ACTIVE; // charged when it was decided, on the same node
                track(after, placed.need(), is);
            }
        }
        Task task = after != null ? after : before;
        boolean wasRunning = before != null && before.state() == TaskState.RUNNING;
        boolean started = !wasRunning && after != null && after.state() == TaskState.RUNNING;
        if (task == null || (was == is && !started)) {
            return;
        }
        Need need = was == Charge.NOTHING ? needs.acquire(task) : needs.find(task);
        if (need == null) {
            return;
        }
        track(task, need, is);
        int index = table.indexOf(task.nodeId());
        if (index >= 0) {
            charge(need, index, reserved(is) - reserved(was), active(is) - active(was));
            if (started) {
                need.failures.started(index);
            } else if (need.anyNode && Failures.isFailure(task)) {
                need.failures.add(index, task, wasRunning, now);
            }
        }
        if (is == Charge.NOTHING) {
            needs.release(need);
        }
    }

    private void track(Task task, Need need, Charge charge) {
        if (charge == Charge.NOTHING) {
            reserving.remove(task.id());
        } else if (need.needsRoom && need.tied != null) {
            reserving.add(task.id());
        }
    }

    private void charge(Need need, int index, int reservations, int active) {
        if (reservations != 0) {
            table.reserve(index, need, reservations);
        }
        if (active != 0) {
            table.addTasks(index, active);
            need.counts.add(index, active);
        }
        if (reservations < 0 || active < 0) {
            improved.set(index);
        }
    }

    /// Counts the failures that a new leader finds in the task history.
    void recallFailures(List<Task> tasks, Instant now) {
        for (Task task :
                tasks.stream()
                        .filter(Failures::isFailure)
                        .sorted(Comparator.comparing(each -> each.meta().updatedAt()))
                        .toList()) {
            Failures failures = needs.findFailures(task);
            int index = table.indexOf(task.nodeId());
            Instant at = task.meta().updatedAt();
            if (failures != null && index >= 0) {
                failures.add(
                        index, task, task.state() == TaskState.FAILED, at.isAfter(now) ? now : at);
            }
        }
    }

    private static Charge charge(@Nullable Task task) {
        if (task == null || task.number() == 0 || task.state().terminal()) {
            return Charge.NOTHING;
        }
        return task.desired().after(TaskState.COMPLETE) ? Charge.RESERVED : Charge.ACTIVE;
    }

    private static int reserved(Charge charge) {
        return charge == Charge.NOTHING ? 0 : 1;
    }

    private static int active(Charge charge) {
        return charge == Charge.ACTIVE ? 1 : 0;
    }
}
