package belt.control.orchestrator;

import belt.control.slot.Decisions;
import belt.control.slot.OrchestratorState;
import belt.control.slot.ServiceSlots;
import belt.control.slot.Slot;
import belt.control.slot.SlotKey;
import belt.control.update.Updater;
import belt.model.Node;
import belt.model.ServiceSpec;
import belt.model.Task;
import belt.model.TaskState;
import belt.model.route.ProxyLabels;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Keeps one task of a global service on every eligible node (swarm-semantics §1.7). Resources and ports are checked by
/// the scheduler: a task that lacks them waits on its node.
final class GlobalReconciler {
    private final OrchestratorState orchestratorState;
    private final Decisions decisions;
    private final SlotKeeper keeper;
    private final Updater updater;
    private final StrandedTasks stranded;

    GlobalReconciler(
            OrchestratorState orchestratorState,
            Decisions decisions,
            SlotKeeper keeper,
            Updater updater,
            StrandedTasks stranded) {
        this.orchestratorState = orchestratorState;
        this.decisions = decisions;
        this.keeper = keeper;
        this.updater = updater;
        this.stranded = stranded;
    }

    /// Reconciles all nodes and slots.
    void reconcile(ServiceSlots slots) {
        Set<SlotKey> keys = new LinkedHashSet<>();
        orchestratorState.nodes().forEach(node -> keys.add(new SlotKey(0, node.id())));
        slots.slots().forEach(slot -> keys.add(slot.key()));
        keys.forEach(key -> look(slots, key));
        updater.consider(slots, List.copyOf(slots.slots()));
    }

    /// Reconciles some slots.
    void reconcile(ServiceSlots slots, Collection<Slot> touched) {
        touched.forEach(slot -> look(slots, slot.key()));
        updater.advance(slots, touched);
    }

    /// Reconciles one node's slot.
    void look(ServiceSlots slots, SlotKey key) {
        Node node = orchestratorState.node(key.node());
        Optional<Slot> slot = slots.slot(key);
        if (node == null) {
            slot.ifPresent(some -> forget(slots, some));
        } else if (!eligible(slots, node)) {
            slot.ifPresent(some -> stop(slots, some, isHandingOver(slots, node)));
        } else if (!node.takesTasks()) {
            slot.ifPresent(some -> stop(slots, some, true));
        } else if (slot.filter(this::stands).isPresent()) {
            keeper.keep(slots, slot.get(), true);
        } else {
            decisions.create(slots, key, TaskState.RUNNING);
        }
    }

    private boolean eligible(ServiceSlots slots, Node node) {
        return !node.invalid(slots.service().spec().task().runtime())
                && orchestratorState.meetsConstraints(slots.service(), node);
    }

    /// The proxy keeps serving on a drained node until its placement excludes that node, which happens once it runs elsewhere.
    private boolean isHandingOver(ServiceSlots slots, Node node) {
        ServiceSpec spec = slots.service().spec();
        return ProxyLabels.isProxy(spec.labels())
                && !node.isSilent(spec.task().runtime())
                && orchestratorState.meetsConstraints(slots.service(), node);
    }

    private boolean stands(Slot slot) {
        return slot.tasks().stream().anyMatch(task -> decisions.desired(task) != TaskState.REMOVE);
    }

    private void forget(ServiceSlots slots, Slot slot) {
        List.copyOf(slot.tasks()).forEach(task -> decisions.remove(slots, task));
    }

    private void stop(ServiceSlots slots, Slot slot, boolean onlyEnded) {
        for (Task task : decisions.live(slot)) {
            if ((!onlyEnded && !stranded.keeps(slots.service(), task)) || task.state().terminal()) {
                decisions.desire(slots, task, TaskState.SHUTDOWN);
            }
        }
    }
}
