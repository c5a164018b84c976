package belt.control.restart;

import belt.control.slot.Decisions;
import belt.control.slot.OrchestratorState;
import belt.control.slot.ServiceSlots;
import belt.control.slot.Slot;
import belt.control.slot.Slot.DelayedStart;
import belt.control.slot.Timers;
import belt.model.Availability;
import belt.model.Node;
import belt.model.RestartPolicy;
import belt.model.ServiceVolumes;
import belt.model.Task;
import belt.model.TaskState;
import belt.model.TaskVolume;
import belt.model.route.ProxyLabels;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Replaces tasks that ended and starts the new ones after the restart delay (swarm-semantics §1.8). A replacement is
/// created at once with desired state READY, so that it is placed, pulled and created during the delay. Part of the
/// orchestrator's loop: one owner decides on a slot.
public final class RestartSupervisor {
    private static final Logger LOG = LoggerFactory.getLogger(RestartSupervisor.class);

    /// Maximum time that a replacement waits for the old task to end, unless they write to the same volume.
    static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final OrchestratorState orchestratorState;
    private final Decisions decisions;
    private final Timers timers;

    public RestartSupervisor(
            OrchestratorState orchestratorState, Decisions decisions, Timers timers) {
        this.orchestratorState = orchestratorState;
        this.decisions = decisions;
        this.timers = timers;
    }

    /// Whether the restart policy allows no replacement of the task.
    public boolean forbidsRestart(ServiceSlots slots, Slot slot, Task task) {
        return !RestartRule.restarts(
                orchestratorState.specOf(slots.service(), task).task(), slot, task);
    }

    /// Stops a task that ended or must leave its node, and creates its replacement if the policy requires one. A task
    /// that ended during its own restart delay is replaced only after that delay: this throttles a service whose image
    /// does not exist.
    public void restart(ServiceSlots slots, Slot slot, Task old) {
        DelayedStart start = slot.start();
        if (start != null && start.task().equals(old.id())) {
            if (decisions.now().isBefore(start.at())) {
                return;
            }
            slot.start(null);
        }
        boolean again = !forbidsRestart(slots, slot, old);
        decisions.desire(slots, old, TaskState.SHUTDOWN);
        if (again) {
            Duration delay = drained(old) ? Duration.ZERO : policy(slots, old).delayOrDefault();
            logReplacement(slots, old, delay);
            replace(slots, slots.slotAt(slot.key()), decisions.now().plus(delay));
        }
    }

    /// Creates the replacement for a slot without a live task: the previous leader failed before it was stored.
    public void replaceLost(ServiceSlots slots, Slot slot, Task last) {
        boolean failed =
                last.state() == TaskState.COMPLETE
                        || last.state() == TaskState.FAILED
                        || last.state() == TaskState.REJECTED;
        Duration delay =
                failed && !drained(last) ? policy(slots, last).delayOrDefault() : Duration.ZERO;
        logReplacement(slots, last, delay);
        replace(slots, slot, last.status().at().plus(delay));
    }

    private static void logReplacement(ServiceSlots slots, Task old, Duration delay) {
        LOG.debug(
                "replacing task {} ({}) of service {}, restart delay {}",
                old.id(),
                old.state(),
                slots.service().spec().name(),
                delay);
    }

    /// Creates a task for the slot that starts at the given time, once the slot's old tasks have ended.
    public Task replace(ServiceSlots slots, Slot slot, Instant at) {
        if (!decisions.now().isBefore(at) && !oldOnesLeft(slots, slot)) {
            return decisions.create(slots, slot.key(), TaskState.RUNNING);
        }
        Task next = decisions.create(slots, slot.key(), TaskState.READY);
        startLater(slots, slot, next, at);
        return next;
    }

    /// Starts a task at READY at the given time, once the slot's old tasks have ended.
    public void startLater(ServiceSlots slots, Slot slot, Task task, Instant at) {
        Instant now = decisions.now();
        Instant giveUp = now.plus(TIMEOUT);
        slot.start(new DelayedStart(task.id(), at, giveUp));
        if (at.isAfter(now)) {
            timers.add(at, slots.service().id(), slot.key());
        }
        timers.add(giveUp, slots.service().id(), slot.key());
        release(slots, slot);
    }

    /// Starts the slot's waiting task if it is due.
    public void release(ServiceSlots slots, Slot slot) {
        DelayedStart start = slot.start();
        if (start == null) {
            return;
        }
        Optional<Task> task = slot.find(start.task());
        if (task.isEmpty() || isReleased(task.get())) {
            slot.start(null);
            return;
        }
        Instant now = decisions.now();
        boolean due = !now.isBefore(start.at());
        boolean timedOut =
                !now.isBefore(start.giveUp())
                        && new ServiceVolumes(slots.service().spec())
                                .inSlot(slot.key().number()).stream()
                                        .noneMatch(TaskVolume::isExclusive);
        if (due && (timedOut || !oldOnesLeft(slots, slot))) {
            decisions.desire(slots, task.get(), TaskState.RUNNING);
        }
    }

    /// Whether the task can no longer return to READY. Until its start is stored, a pending placement may set it back.
    private boolean isReleased(Task task) {
        return task.number() != 0 && decisions.desired(task).after(TaskState.READY);
    }

    /// Schedules the start of a task that a former leader left at READY.
    public void adopt(ServiceSlots slots, Slot slot, Task task) {
        Duration delay = policy(slots, task).delayOrDefault();
        startLater(slots, slot, task, task.status().at().plus(delay));
    }

    /// Whether old tasks of the slot are still stopping. A drained node still stops its tasks; a node that is down
    /// reports nothing more about them.
    private boolean oldOnesLeft(ServiceSlots slots, Slot slot) {
        if (ProxyLabels.isProxy(slots.service().spec().labels())) {
            // Replaced proxies can run for days, and hold nothing that a new one needs.
            return false;
        }
        for (Task task : slot.tasks()) {
            boolean there = task.number() != 0 && !task.state().terminal();
            if (there
                    && !decisions.live(task)
                    && !orchestratorState.isSilent(slots.service(), task)) {
                return true;
            }
        }
        return false;
    }

    private boolean drained(Task task) {
        Node node = orchestratorState.node(task.nodeId());
        return node != null && node.spec().availability() == Availability.DRAIN;
    }

    private RestartPolicy policy(ServiceSlots slots, Task task) {
        return orchestratorState.specOf(slots.service(), task).task().restart();
    }
}
