package belt.control.orchestrator;

import belt.control.slot.Decisions;
import belt.control.slot.OrchestratorState;
import belt.control.slot.ServiceSlots;
import belt.control.slot.Slot;
import belt.control.slot.SlotKey;
import belt.model.ContainerReuse;
import belt.model.Node;
import belt.model.ServiceMode;
import belt.model.Task;
import belt.model.TaskState;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Runs jobs (swarm-semantics §1.11): every slot, or every eligible node, has a task until one has completed. Each
/// change of the service starts a new run; remaining tasks of the previous run are stopped, and completed ones stay on
/// record.
final class JobReconciler {
    private final OrchestratorState orchestratorState;
    private final Decisions decisions;
    private final SlotKeeper keeper;

    JobReconciler(OrchestratorState orchestratorState, Decisions decisions, SlotKeeper keeper) {
        this.orchestratorState = orchestratorState;
        this.decisions = decisions;
        this.keeper = keeper;
    }

    void reconcile(ServiceSlots slots, ServiceMode.ReplicatedJob job) {
        if (awaitsFirstRun(slots)) {
            return;
        }
        endFormerRuns(slots);
        Set<Long> begun = new HashSet<>();
        long running = 0;
        for (Slot slot : List.copyOf(slots.slots())) {
            if (!isBegun(slots, slot)) {
                continue;
            }
            begun.add(slot.key().number());
            if (!isCompleted(slots, slot)) {
                keeper.keep(slots, slot, false);
                running += decisions.live(slots.slotAt(slot.key())).isEmpty() ? 0 : 1;
            }
        }
        long missing =
                slots.portion(
                        Math.min(
                                job.maxConcurrent() - running,
                                job.totalCompletions() - begun.size()));
        for (long number = 0; missing > 0; number++) {
            if (!begun.contains(number)) {
                decisions.create(slots, new SlotKey(number, null), TaskState.RUNNING);
                missing--;
            }
        }
    }

    void reconcile(ServiceSlots slots) {
        if (awaitsFirstRun(slots)) {
            return;
        }
        endFormerRuns(slots);
        Set<SlotKey> keys = new LinkedHashSet<>();
        orchestratorState.nodes().forEach(node -> keys.add(new SlotKey(0, node.id())));
        slots.slots().forEach(slot -> keys.add(slot.key()));
        keys.forEach(key -> look(slots, key));
    }

    private static boolean awaitsFirstRun(ServiceSlots slots) {
        return slots.service().jobIteration() == 0 && slots.service().spec().schedule().isPresent();
    }

    private void look(ServiceSlots slots, SlotKey key) {
        Node node = orchestratorState.node(key.node());
        Optional<Slot> begun = slots.slot(key).filter(slot -> isBegun(slots, slot));
        if (begun.filter(slot -> isCompleted(slots, slot)).isPresent()) {
            return;
        }
        if (node == null || !fits(slots, node)) {
            begun.ifPresent(slot -> stop(slots, slot));
        } else if (begun.isPresent()) {
            keeper.keep(slots, begun.get(), true);
        } else if (node.takesTasks()) {
            decisions.create(slots, key, TaskState.RUNNING);
        }
    }

    private boolean fits(ServiceSlots slots, Node node) {
        return !node.invalid(slots.service().spec().task().runtime())
                && orchestratorState.meetsConstraints(slots.service(), node);
    }

    private void stop(ServiceSlots slots, Slot slot) {
        decisions.live(slot).forEach(task -> decisions.desire(slots, task, TaskState.SHUTDOWN));
    }

    private void endFormerRuns(ServiceSlots slots) {
        for (Slot slot : List.copyOf(slots.slots())) {
            for (Task task : List.copyOf(slot.tasks())) {
                if (!isOfThisRun(slots, task)) {
                    boolean kept =
                            task.state().terminal()
                                    || ContainerReuse.appliesTo(slots.service().spec());
                    decisions.desire(slots, task, kept ? TaskState.SHUTDOWN : TaskState.REMOVE);
                }
            }
        }
    }

    private static boolean isBegun(ServiceSlots slots, Slot slot) {
        return slot.tasks().stream().anyMatch(task -> isOfThisRun(slots, task));
    }

    private static boolean isCompleted(ServiceSlots slots, Slot slot) {
        return slot.tasks().stream()
                .anyMatch(task -> task.state() == TaskState.COMPLETE && isOfThisRun(slots, task));
    }

    private static boolean isOfThisRun(ServiceSlots slots, Task task) {
        return task.jobIteration() == slots.service().jobIteration();
    }
}
