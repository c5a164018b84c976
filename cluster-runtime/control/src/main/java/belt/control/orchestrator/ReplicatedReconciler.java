package belt.control.orchestrator;

import belt.control.slot.Decisions;
import belt.control.slot.OrchestratorState;
import belt.control.slot.ServiceSlots;
import belt.control.slot.Slot;
import belt.control.slot.SlotKey;
import belt.control.update.Updater;
import belt.model.NodeId;
import belt.model.ServiceMode;
import belt.model.Task;
import belt.model.TaskState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the number of slots of a replicated service at its number of replicas (swarm-semantics §1.6).
final class ReplicatedReconciler {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicatedReconciler.class);

    private final OrchestratorState orchestratorState;
    private final Decisions decisions;
    private final SlotKeeper keeper;
    private final Updater updater;

    ReplicatedReconciler(
            OrchestratorState orchestratorState,
            Decisions decisions,
            SlotKeeper keeper,
            Updater updater) {
        this.orchestratorState = orchestratorState;
        this.decisions = decisions;
        this.keeper = keeper;
        this.updater = updater;
    }

    /// Reconciles all slots.
    void reconcile(ServiceSlots slots, ServiceMode.Replicated wanted) {
        List<Slot> standing = standing(slots);
        if (standing.size() > wanted.replicas()) {
            remove(slots, victims(slots, standing, (int) wanted.replicas()));
            standing = standing(slots);
        }
        // new slots are created last: they are up to date and need no further work
        for (Slot slot : standing) {
            keeper.keep(slots, slot, false);
        }
        updater.consider(slots, standing(slots));
        slots.nextNumber(1);
        fill(slots, wanted.replicas() - standing.size());
    }

    /// Reconciles some slots whose tasks changed.
    void reconcile(ServiceSlots slots, Collection<Slot> touched) {
        List<Slot> some = touched.stream().filter(this::stands).toList();
        some.forEach(slot -> keeper.keep(slots, slot, false));
        updater.advance(slots, some);
    }

    private List<Slot> standing(ServiceSlots slots) {
        return slots.slots().stream().filter(this::stands).toList();
    }

    /// A slot exists while it has a task that is not about to be removed.
    private boolean stands(Slot slot) {
        for (Task task : slot.tasks()) {
            if (decisions.desired(task) != TaskState.REMOVE) {
                return true;
            }
        }
        return false;
    }

    /// Fills a portion of the missing slots, without a look at those that earlier portions have filled.
    void fill(ServiceSlots slots, long allMissing) {
        long missing = slots.portion(allMissing);
        if (missing <= 0) {
            return;
        }
        LOG.debug("service {}: adding {} slots", slots.service().spec().name(), missing);
        long number = slots.nextNumber();
        for (long left = missing; left > 0; number++) {
            var key = new SlotKey(number, null);
            if (slots.slot(key).filter(this::stands).isEmpty()) {
                decisions.create(slots, key, TaskState.RUNNING);
                left--;
            }
        }
        slots.nextNumber(number);
    }

    private void remove(ServiceSlots slots, List<Slot> victims) {
        LOG.debug("service {}: removing {} slots", slots.service().spec().name(), victims.size());
        for (Slot slot : victims) {
            for (Task task : List.copyOf(slot.tasks())) {
                decisions.desire(slots, task, TaskState.REMOVE);
            }
        }
    }

    /// Swarm's choice: first slots that are not running or whose node is down, then those on the nodes with most tasks of the service.
    private List<Slot> victims(ServiceSlots slots, List<Slot> standing, int keep) {
        List<Slot> ordered = new ArrayList<>(standing);
        ordered.sort(
                Comparator.<Slot, Boolean>comparing(slot -> !runs(slot))
                        .thenComparingLong(slot -> slot.key().number()));
        Map<NodeId, Integer> perNode = new HashMap<>();
        Map<Slot, Integer> rank = new HashMap<>();
        for (Slot slot : ordered) {
            List<Task> live = decisions.live(slot);
            NodeId node =
                    live.size() == 1
                                    && !orchestratorState.isSilent(slots.service(), live.getFirst())
                            ? live.getFirst().nodeId()
                            : null;
            rank.put(slot, node == null ? Integer.MAX_VALUE : perNode.merge(node, 1, Integer::sum));
        }
        ordered.sort(Comparator.comparingInt(slot -> rank.getOrDefault(slot, Integer.MAX_VALUE)));
        return ordered.subList(keep, ordered.size());
    }

    private boolean runs(Slot slot) {
        for (Task task : decisions.live(slot)) {
            if (task.state() == TaskState.RUNNING) {
                return true;
            }
        }
        return false;
    }
}
