package belt.control.update;

import belt.control.restart.RestartSupervisor;
import belt.control.slot.Decisions;
import belt.control.slot.OrchestratorState;
import belt.control.slot.ServiceSlots;
import belt.control.slot.Slot;
import belt.control.slot.SlotKey;
import belt.control.slot.Timers;
import belt.control.update.UpdateRun.Worker;
import belt.model.Availability;
import belt.model.ContainerReuse;
import belt.model.FailureAction;
import belt.model.Node;
import belt.model.RestartCondition;
import belt.model.SecretReferences;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.Task;
import belt.model.TaskId;
import belt.model.TaskOption;
import belt.model.TaskRuntime;
import belt.model.TaskState;
import belt.model.UpdateStatus;
import belt.model.UpdateStatus.State;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Rolls out a changed spec over a service's slots (swarm-semantics §2.5). Part of the orchestrator's loop.
public final class Updater {
    private static final Logger LOG = LoggerFactory.getLogger(Updater.class);

    private static final int FEW_WORKERS = 200;
    private static final Duration ALL_WORKERS_INTERVAL = Duration.ofMillis(250);

    private final OrchestratorState orchestratorState;
    private final Decisions decisions;
    private final RestartSupervisor restarts;
    private final Timers timers;
    private final Prefetch.Context prefetching;
    private final Map<ServiceId, UpdateRun> runs = new HashMap<>();

    public Updater(
            OrchestratorState orchestratorState,
            Decisions decisions,
            RestartSupervisor restarts,
            Timers timers,
            Prefetch.Context prefetching) {
        this.prefetching = prefetching;
        this.orchestratorState = orchestratorState;
        this.decisions = decisions;
        this.restarts = restarts;
        this.timers = timers;
    }

    public void forget(ServiceId service) {
        runs.remove(service);
        prefetching.replacements().remove(service);
    }

    /// Whether an update of this slot is in progress.
    public boolean working(ServiceSlots slots, Slot slot) {
        UpdateRun run = runs.get(slots.service().id());
        return run != null && run.workers.containsKey(slot.key());
    }

    /// Starts, continues or ends an update, after the whole service was reconciled.
    ///
    /// @param standing the slots that the service has
    public void consider(ServiceSlots slots, Collection<Slot> standing) {
        Service service = slots.service();
        UpdateStatus status = decisions.status(service);
        if (frozen(status) || decisions.replacing(service)) {
            return;
        }
        UpdateRun run = runs.get(service.id());
        if (run != null && run.specVersion == service.specVersion()) {
            advance(slots, run, standing);
            return;
        }
        forget(service.id());
        boolean moving = orchestratorState.moves().has(service);
        boolean back = !moving && UpdateRun.rollingBack(status);
        List<SlotKey> stale =
                standing.stream()
                        .filter(slot -> open(slots, slot) && stale(slots, slot, back))
                        .map(Slot::key)
                        .toList();
        if (stale.isEmpty()) {
            if (moving) {
                orchestratorState.moves().remove(service.id());
            }
            complete(service, status);
            return;
        }
        if (status == null) {
            decisions.status(service, UpdateTexts.started(decisions.now()));
        }
        run = new UpdateRun(service, back, moving, stale);
        runs.put(service.id(), run);
        LOG.info("updating service {}: {} slots", service.spec().name(), stale.size());
        advance(slots, run, List.of());
    }

    /// Continues the update, if there is one.
    public void advance(ServiceSlots slots, Collection<Slot> touched) {
        UpdateRun run = runs.get(slots.service().id());
        if (run != null && run.specVersion == slots.service().specVersion()) {
            advance(slots, run, touched);
        }
    }

    private void advance(ServiceSlots slots, UpdateRun run, Collection<Slot> touched) {
        for (Slot slot : List.copyOf(touched)) {
            lookForFailures(slots, run, slot);
            stopStragglers(slots, run, slot);
        }
        for (SlotKey key : dueWorkers(slots, run, touched)) {
            step(slots, run, key);
        }
        while (run.roomForWorker()) {
            SlotKey key = run.queue.remove();
            slots.slot(key)
                    .filter(slot -> open(slots, slot))
                    .ifPresent(slot -> begin(slots, run, slot));
        }
        finish(slots, run);
    }

    /// Of thousands of workers, those whose slots have changed, and all of them a few times a second: their delays end, and their slots may vanish.
    private List<SlotKey> dueWorkers(ServiceSlots slots, UpdateRun run, Collection<Slot> touched) {
        Instant now = decisions.now();
        if (run.workers.size() <= FEW_WORKERS
                || (run.lookAtAll != null && !now.isBefore(run.lookAtAll))) {
            run.lookAtAll = null;
            return List.copyOf(run.workers.keySet());
        }
        if (run.lookAtAll == null) {
            run.lookAtAll = now.plus(ALL_WORKERS_INTERVAL);
            timers.add(run.lookAtAll, slots.service().id(), null);
        }
        return touched.stream().map(Slot::key).toList();
    }

    /// Whether the slot still exists: a global service's node may have been drained, paused, or lost a label.
    private boolean open(ServiceSlots slots, Slot slot) {
        Node node = orchestratorState.node(slot.key().node());
        return !slots.global() || (node != null && updatesOn(slots, node));
    }

    /// Whether an update of a global service includes this node.
    public boolean updatesOn(ServiceSlots slots, Node node) {
        return node.spec().availability() == Availability.ACTIVE
                && !node.invalid(slots.service().spec().task().runtime())
                && orchestratorState.meetsConstraints(slots.service(), node);
    }

    private void step(ServiceSlots slots, UpdateRun run, SlotKey key) {
        Worker worker = run.workers.get(key);
        if (worker == null) {
            return;
        }
        if (worker.prefetch != null) {
            awaitImages(slots, run, key, worker.task, worker.prefetch);
            return;
        }
        Optional<Slot> slot = slots.slot(key);
        slot.ifPresent(some -> followMove(slots, run, worker, some));
        Task task = slot.flatMap(some -> some.find(worker.task)).orElse(null);
        if (worker.restUntil == null) {
            boolean arrived =
                    task == null || !task.state().before(TaskState.RUNNING) || isGivenUp(run, task);
            // A task that has lost its node and has no replacement never starts.
            boolean lost =
                    task != null
                            && (slots.global() || !decisions.live(task))
                            && orchestratorState.onInvalidNode(slots.service(), task);
            if (!arrived && !lost) {
                return;
            }
            if (task != null && task.state() == TaskState.RUNNING && slot.isPresent()) {
                run.made.computeIfPresent(worker.task, (_, _) -> decisions.now());
                stopOthers(slots, slot.get(), task);
            }
            prefetching.replacements().remove(slots.service().id(), key.number());
            worker.restUntil = decisions.now().plus(run.config.delay());
            if (run.config.delay().isPositive()) {
                timers.add(worker.restUntil, slots.service().id(), null);
            }
        }
        if (!decisions.now().isBefore(worker.restUntil)) {
            run.workers.remove(key);
        }
    }

    private void awaitImages(
            ServiceSlots slots, UpdateRun run, SlotKey key, TaskId old, Prefetch prefetch) {
        Slot slot =
                slots.slot(key)
                        .filter(each ->
                                open(slots, each)
                                        && each.tasks().stream()
                                                .anyMatch(task ->
                                                        decisions.desired(task)
                                                                != TaskState.REMOVE))
                        .orElse(null);
        if (slot == null) {
            abandon(slots, run, key);
        } else if (findServing(slots, slot).filter(task -> task.id().equals(old)).isEmpty()) {
            abandon(slots, run, key);
            begin(slots, run, slot);
        } else {
            switch (prefetch.advance()) {
                case WAITING -> {}
                case READY -> watch(run, slot, successor(slots, run, slot));
                case FAILED -> {
                    abandon(slots, run, key);
                    String cause = prefetch.failure();
                    run.obstacle = cause;
                    if (run.countFailure()) {
                        stop(slots, run, cause);
                    }
                }
            }
        }
    }

    private void abandon(ServiceSlots slots, UpdateRun run, SlotKey key) {
        run.workers.remove(key);
        prefetching.replacements().remove(slots.service().id(), key.number());
    }

    /// The outdated task that runs in a slot, unless an up-to-date one runs there too.
    private Optional<Task> findServing(ServiceSlots slots, Slot slot) {
        Service service = slots.service();
        List<Task> running =
                decisions.live(slot).stream()
                        .filter(task ->
                                task.state() == TaskState.RUNNING
                                        && !orchestratorState.onInvalidNode(service, task))
                        .toList();
        return running.stream().anyMatch(task -> orchestratorState.fresh(service, task))
                ? Optional.empty()
                : Slot.newest(running);
    }

    private boolean canPrefetch(ServiceSlots slots, Task old) {
        Node node = orchestratorState.node(old.nodeId());
        return slots.service().spec().task().runtime() == TaskRuntime.CONTAINER
                && node != null
                && node.description().knowsRegistryImages();
    }

    /// Follows a new task that lost its node before it ran: the update then waits for its replacement and monitors it.
    private void followMove(ServiceSlots slots, UpdateRun run, Worker worker, Slot slot) {
        boolean moved =
                slot.find(worker.task)
                        .filter(task -> !task.state().terminal() && !decisions.live(task))
                        .isPresent();
        if (moved) {
            decisions.live(slot).stream()
                    .filter(task -> orchestratorState.fresh(slots.service(), task))
                    .findFirst()
                    .ifPresent(next -> {
                        if (run.made.remove(worker.task, Instant.EPOCH)) {
                            run.made.put(next.id(), Instant.EPOCH);
                        }
                        worker.task = next.id();
                    });
        }
    }

    /// An outdated node gets no new tasks, so one that is stopped there might find no other place.
    private Optional<Node> findOutdatedNode(ServiceSlots slots, Slot slot) {
        return decisions.live(slot).stream()
                .filter(task -> !orchestratorState.onInvalidNode(slots.service(), task))
                .flatMap(task -> Stream.ofNullable(orchestratorState.node(task.nodeId())))
                .filter(node -> node.description().outdated())
                .findFirst();
    }

    private void begin(ServiceSlots slots, UpdateRun run, Slot slot) {
        Optional<Node> outdated = findOutdatedNode(slots, slot);
        if (outdated.isPresent()) {
            run.obstacle = UpdateTexts.outdatedNode(outdated.get().description().hostname());
            return;
        }
        Task serving = findServing(slots, slot).orElse(null);
        if (serving != null && startsFirst(slots, run, slot)) {
            // A former leader or a paused update may have left a replacement that does not run yet.
            watch(
                    run,
                    slot,
                    decisions.live(slot).stream()
                            .filter(task -> isUsable(slots, task))
                            .findFirst()
                            .orElseGet(() -> successor(slots, run, slot)));
        } else if (serving != null && canPrefetch(slots, serving)) {
            stopOthers(slots, slot, serving);
            var worker = new Worker(serving.id());
            worker.prefetch = new Prefetch(prefetching, slots, slot.key(), serving);
            run.workers.put(slot.key(), worker);
            step(slots, run, slot.key());
        } else {
            replaceNow(slots, run, slot);
        }
    }

    private boolean isUsable(ServiceSlots slots, Task task) {
        return !task.state().terminal()
                && orchestratorState.fresh(slots.service(), task)
                && !orchestratorState.onInvalidNode(slots.service(), task);
    }

    private void replaceNow(ServiceSlots slots, UpdateRun run, Slot slot) {
        Task ready = null;
        for (Task task : decisions.live(slot)) {
            boolean usable = isUsable(slots, task);
            if (usable && decisions.desired(task) == TaskState.RUNNING) {
                stopOthers(slots, slot, task);
                run.workers.put(slot.key(), new Worker(task.id()));
                step(slots, run, slot.key());
                return;
            }
            if (usable) {
                ready = task;
            }
        }
        if (ready != null) {
            stopOthers(slots, slot, ready);
            restarts.startLater(slots, slot, ready, decisions.now());
            run.workers.put(slot.key(), new Worker(ready.id()));
            return;
        }
        watch(run, slot, successor(slots, run, slot));
    }

    private static void watch(UpdateRun run, Slot slot, Task next) {
        run.made.put(next.id(), Instant.EPOCH);
        run.workers.put(slot.key(), new Worker(next.id()));
    }

    private Task successor(ServiceSlots slots, UpdateRun run, Slot slot) {
        for (Task old : decisions.live(slot)) {
            LOG.debug(
                    "replacing task {} of service {}: the spec has changed",
                    old.id(),
                    slots.service().spec().name());
        }
        if (startsFirst(slots, run, slot)) {
            // an update that this one replaced may have left two
            decisions.live(slot).stream()
                    .max(Comparator.comparing(old -> old.state() == TaskState.RUNNING))
                    .ifPresent(old -> stopOthers(slots, slot, old));
            return decisions.create(slots, slot.key(), TaskState.RUNNING);
        }
        decisions.live(slot).forEach(old -> decisions.desire(slots, old, TaskState.SHUTDOWN));
        return restarts.replace(slots, slots.slotAt(slot.key()), decisions.now());
    }

    private boolean startsFirst(ServiceSlots slots, UpdateRun run, Slot slot) {
        return run.startFirst()
                && !isRestart(slots.service(), slot)
                && !orchestratorState.hasExclusiveClaim(slots.service(), slot.key().number());
    }

    /// A container must stop before it can start again.
    private boolean isRestart(Service service, Slot slot) {
        return decisions.live(slot).stream()
                .map(task -> orchestratorState.specOf(service, task))
                .anyMatch(earlier ->
                        service.spec().runState().isRestartOf(earlier.runState())
                                && ContainerReuse.isSameDefinition(earlier, service.spec()));
    }

    private void stopOthers(ServiceSlots slots, Slot slot, Task keep) {
        for (Task other : decisions.live(slot)) {
            if (!other.id().equals(keep.id())) {
                decisions.desire(slots, other, TaskState.SHUTDOWN);
            }
        }
    }

    /// Stops tasks that were abandoned before their placement, but were placed nevertheless.
    private void stopStragglers(ServiceSlots slots, UpdateRun run, Slot slot) {
        Worker worker = run.workers.get(slot.key());
        if (worker != null && worker.prefetch == null && !startsFirst(slots, run, slot)) {
            followMove(slots, run, worker, slot);
            slot.find(worker.task).ifPresent(next -> stopOthers(slots, slot, next));
        }
    }

    private void lookForFailures(ServiceSlots slots, UpdateRun run, Slot slot) {
        for (Task task : slot.tasks()) {
            boolean byItself =
                    (task.state() == TaskState.COMPLETE && !mayComplete(slots.service().spec()))
                            || task.state() == TaskState.FAILED
                            || task.state() == TaskState.REJECTED;
            if ((byItself || isGivenUp(run, task))
                    && run.made.containsKey(task.id())
                    && run.countsAsFailure(task.id(), decisions.now())
                    && !run.stopped) {
                stop(slots, run, UpdateTexts.taskFailed(task.id()));
            }
        }
    }

    /// An unhealthy task already holds up the update, which continues if it recovers. So it is not a reason to pause.
    private static boolean isGivenUp(UpdateRun run, Task task) {
        return task.status().unhealthy() && run.onFailure() != FailureAction.PAUSE;
    }

    /// Whether this can be a one-shot service of a Compose project.
    private static boolean mayComplete(ServiceSpec spec) {
        return TaskOption.RESUME.isSet(spec.container())
                && spec.task().restart().conditionOrDefault() != RestartCondition.ANY;
    }

    private void stop(ServiceSlots slots, UpdateRun run, String cause) {
        run.stopped = true;
        run.workers.values().removeIf(worker -> worker.prefetch != null);
        Service service = slots.service();
        UpdateStatus status = decisions.status(service);
        boolean asked = run.onFailure() == FailureAction.ROLLBACK;
        if (asked && !UpdateRun.rollingBack(status) && canRollBack(service, status)) {
            rollBack(service, UpdateTexts.rolledBack(status, cause, decisions.now()));
            return;
        }
        pause(service, cause, asked);
    }

    /// A rollback keeps the values of stored secrets. After a rotation, it would only take the old value from the tasks that still work.
    private static boolean canRollBack(Service service, @Nullable UpdateStatus status) {
        ServiceSpec previous = service.previousSpec();
        ServiceSpec current = service.spec();
        return previous != null
                && (status == null || !status.isRotation())
                && !(SecretReferences.applyTo(current.container())
                        && previous.restoredOver(current).task().equals(current.task()));
    }

    private void pause(Service service, String cause, boolean asked) {
        UpdateStatus paused =
                UpdateTexts.paused(decisions.status(service), cause, decisions.now(), asked);
        LOG.warn("service {}: {}", service.spec().name(), paused.message());
        decisions.status(service, paused);
    }

    /// Restores the previous spec; a rollback cannot be rolled back (swarm-semantics §2.2).
    private void rollBack(Service service, UpdateStatus status) {
        LOG.warn("service {}: {}", service.spec().name(), status.message());
        var spec = Objects.requireNonNull(service.previousSpec()).restoredOver(service.spec());
        var back =
                new Service(
                        service.id(),
                        service.meta(),
                        spec,
                        0,
                        null,
                        0,
                        orchestratorState.ports(service, spec),
                        status,
                        service.jobIteration());
        decisions.replace(service, back, () -> rolledBackOrNot(service.id()));
    }

    /// Handles a user's change that was committed first: then that one is rolled out.
    private void rolledBackOrNot(ServiceId service) {
        ServiceSlots slots = orchestratorState.service(service);
        if (slots != null) {
            slots.touchWhole();
        }
    }

    private void finish(ServiceSlots slots, UpdateRun run) {
        if (!run.workers.isEmpty() || (!run.queue.isEmpty() && !run.stopped)) {
            run.finishAt = null;
            return;
        }
        Service service = slots.service();
        if (run.moving) {
            orchestratorState.moves().remove(service.id());
        }
        if (!run.stopped && run.obstacle != null) {
            // The failures were tolerated, but an update that left outdated tasks has not
            // completed.
            run.stopped = true;
            pause(service, run.obstacle, false);
        }
        if (run.stopped) {
            forget(service.id());
            return;
        }
        Instant now = decisions.now();
        if (run.finishAt == null) {
            run.finishAt = now.plus(run.watchAtEnd());
            timers.add(run.finishAt, service.id(), null);
        }
        if (!now.isBefore(run.finishAt)) {
            forget(service.id());
            complete(service, decisions.status(service));
            slots.touchWhole();
        }
    }

    private void complete(Service service, @Nullable UpdateStatus status) {
        if (status != null
                && (status.state() == State.UPDATING || status.state() == State.ROLLBACK_STARTED)) {
            UpdateStatus completed = UpdateTexts.completed(status, decisions.now());
            LOG.info("service {}: {}", service.spec().name(), completed.message());
            decisions.status(service, completed);
        }
    }

    private static boolean frozen(@Nullable UpdateStatus status) {
        return status != null
                && (status.state() == State.PAUSED || status.state() == State.ROLLBACK_PAUSED);
    }

    /// Whether the slot must be updated: it has an outdated task, or more than one. A rollback also replaces tasks
    /// that ended permanently, as Swarm's does, so that the service is complete again.
    private boolean stale(ServiceSlots slots, Slot slot, boolean back) {
        List<Task> live = decisions.live(slot);
        if (live.size() > 1) {
            return true;
        }
        if (live.size() == 1) {
            return !orchestratorState.fresh(slots.service(), live.getFirst());
        }
        return Slot.newest(slot.tasks())
                .filter(last -> decisions.desired(last) != TaskState.REMOVE)
                .filter(last -> restarts.forbidsRestart(slots, slot, last))
                .filter(last -> back || !orchestratorState.fresh(slots.service(), last))
                .isPresent();
    }
}
