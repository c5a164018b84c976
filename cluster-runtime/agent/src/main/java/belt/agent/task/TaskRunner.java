package belt.agent.task;

import belt.agent.ingress.PrivatePorts;
import belt.agent.timer.Timer;
import belt.api.TaskMessage.AssignedTask;
import belt.core.BeltException;
import belt.model.TaskId;
import belt.model.TaskState;
import belt.model.TaskStatus;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Moves one task towards its desired state, one step at a time. A virtual thread exists only during a step; a running
/// task holds none.
///
/// The lock guards all fields. It is held while the sink and the journal are called, which neither block nor call back,
/// but never while the controller works.
final class TaskRunner {
    private static final Logger LOG = LoggerFactory.getLogger(TaskRunner.class);

    /// Delay before a retry after a temporary failure (SwarmKit: 1 s).
    private static final Duration RETRY = Duration.ofSeconds(1);

    /// The runner's dependencies.
    ///
    /// @param sink receives each status
    /// @param journal records it
    /// @param timer for retries
    /// @param clock for the statuses' times
    /// @param stopping the node's tasks that are being stopped
    /// @param volumes decides when a task with volumes may start
    record Surroundings(
            StatusSink sink,
            TaskJournal journal,
            Timer timer,
            InstantSource clock,
            StoppingTasks stopping,
            VolumeGate volumes,
            PrivatePorts ports,
            LogKeeper logs) {}

    private final TaskWork work;
    private final @Nullable Controller controller;
    private final Surroundings around;
    private final Runnable onRemoved;
    private final ReentrantLock lock = new ReentrantLock();

    private TaskStatus status;
    private TaskState desired;
    private boolean removing;
    private volatile boolean stoppedForRemoval;
    private volatile boolean logKept;
    private boolean watching;
    private boolean closed;
    private @Nullable Thread worker;
    private Step doing = Step.NOTHING;

    /// @param controller null if it could not be created; `status` then has the reason
    TaskRunner(
            TaskWork work,
            @Nullable Controller controller,
            TaskStatus status,
            Surroundings around,
            Runnable onRemoved) {
        this.work = work;
        this.controller = controller;
        this.status = status;
        this.desired = clamp(work.task().desired());
        this.around = around;
        this.onRemoved = onRemoved;
        if (!desired.before(TaskState.SHUTDOWN)) {
            holdSlot();
        }
    }

    TaskId id() {
        return work.id();
    }

    TaskWork work() {
        return work;
    }

    Optional<Controller> controller() {
        return Optional.ofNullable(controller);
    }

    TaskStatus status() {
        lock.lock();
        try {
            return status;
        } finally {
            lock.unlock();
        }
    }

    /// Continues from the task's current state.
    void begin() {
        lock.lock();
        try {
            wake();
        } finally {
            lock.unlock();
        }
    }

    /// The desired state only rises.
    void desire(AssignedTask wanted) {
        lock.lock();
        try {
            if (wanted.desired() == TaskState.REMOVE) {
                controller().ifPresent(Controller::unlisted);
            }
            TaskState next = clamp(wanted.desired());
            if (next.after(desired)) {
                desired = next;
                Duration timeout = wanted.stopTimeout();
                if (controller != null && timeout != null) {
                    controller.stopWithin(timeout);
                }
                around.journal().assigned(wanted, work.spec());
                if (!desired.before(TaskState.SHUTDOWN)) {
                    holdSlot();
                    cutShort();
                }
                wake();
            }
        } finally {
            lock.unlock();
        }
    }

    /// Stops the task as if the leader had asked for it.
    void shutDown() {
        AssignedTask task = work.task();
        desire(
                new AssignedTask(
                        task.id(),
                        task.serviceId(),
                        task.specVersion(),
                        task.slot(),
                        TaskState.SHUTDOWN,
                        task.attachments()));
    }

    boolean mayBeRunning() {
        lock.lock();
        try {
            return !stoppedForRemoval
                    && (status.state() == TaskState.STARTING
                            || status.state() == TaskState.RUNNING);
        } finally {
            lock.unlock();
        }
    }

    boolean isStopping() {
        lock.lock();
        try {
            return removing || !desired.before(TaskState.SHUTDOWN);
        } finally {
            lock.unlock();
        }
    }

    /// The leader no longer lists the task: stops and removes it.
    void remove() {
        lock.lock();
        try {
            if (!removing) {
                removing = true;
                controller().ifPresent(Controller::unlisted);
                holdSlot();
                cutShort();
                wake();
            }
        } finally {
            lock.unlock();
        }
    }

    /// Releases the task without stopping it, because beltd ends.
    void abandon() {
        lock.lock();
        try {
            closed = true;
            if (worker != null) {
                worker.interrupt();
            }
        } finally {
            lock.unlock();
        }
    }

    private static TaskState clamp(TaskState wanted) {
        return wanted.after(TaskState.SHUTDOWN) ? TaskState.SHUTDOWN : wanted;
    }

    /// Keeps the slot's next task from starting while this one may still run.
    private void holdSlot() {
        if (status.state() == TaskState.STARTING || status.state() == TaskState.RUNNING) {
            around.stopping().add(work);
        }
    }

    private void cutShort() {
        if (worker != null && doing.interruptible()) {
            worker.interrupt();
        }
    }

    private void wake() {
        if (!closed && worker == null && nextStep() != Step.NOTHING) {
            worker = Thread.ofVirtual().name("task " + work.id()).unstarted(this::run);
            worker.start();
        }
    }

    private Step nextStep() {
        Step next = Step.next(status.state(), desired, removing);
        return next == Step.WATCH && watching ? Step.NOTHING : next;
    }

    private void run() {
        while (true) {
            Step step;
            lock.lock();
            try {
                step = closed ? Step.NOTHING : nextStep();
                doing = step;
                if (step == Step.NOTHING) {
                    worker = null;
                    return;
                }
            } finally {
                lock.unlock();
            }
            if (!attempt(step)) {
                return;
            }
        }
    }

    /// @return whether to determine the next step at once
    private boolean attempt(Step step) {
        try {
            carryOut(step);
            settle();
            return step != Step.REMOVE;
        } catch (InterruptedException e) {
            settle();
            return true; // the desired state changed, or beltd ends: decided at the next step
        } catch (BeltException.Unreachable
                | OutOfMemoryError e) { // or the machine allows no more threads
            settle();
            LOG.info(
                    "task {} cannot continue yet, retrying in 1 s: {}",
                    work.name(),
                    e.getMessage());
            return retryLater();
        } catch (BeltException e) {
            settle();
            return failed(step, e.getMessage() == null ? e.code().id() : e.getMessage());
        } catch (RuntimeException | StackOverflowError e) { // ends this task alone
            settle();
            LOG.error("unexpected failure of task {}", work.name(), e);
            return failed(step, "internal: " + e);
        }
    }

    /// After this call there are no more interrupts, and a late one is cleared.
    private void settle() {
        lock.lock();
        try {
            doing = Step.NOTHING;
            Thread.interrupted();
        } finally {
            lock.unlock();
        }
    }

    private void carryOut(Step step) throws InterruptedException {
        if (controller == null) {
            withoutController(step);
            return;
        }
        switch (step) {
            case NOTHING -> {}
            case ACCEPT -> reached(TaskState.ACCEPTED, null);
            case PREPARE -> {
                reached(TaskState.PREPARING, null);
                around.volumes().awaitContainer(work);
                around.volumes().verify(work);
                reached(TaskState.READY, controller.prepare());
            }
            case START -> {
                around.stopping().awaitSlot(work);
                admit(controller);
                controller.onDelay(this::delayed);
                reached(TaskState.RUNNING, controller.start());
                around.volumes().started(work);
            }
            case WATCH -> {
                reopenPorts();
                watch(controller);
            }
            case STOP -> reached(TaskState.SHUTDOWN, controller.stop());
            case REMOVE -> {
                controller.stop();
                stoppedForRemoval = true;
                around.ports().release(work.id());
                around.stopping().remove(work);
                if (!logKept) {
                    logKept = around.logs().keep(findLog().orElseThrow());
                }
                controller.remove();
                forgetFiles();
                around.journal().removed(work.id());
                onRemoved.run();
            }
        }
    }

    private void admit(Controller starting) throws InterruptedException {
        try {
            around.volumes().admit(work, () -> reached(TaskState.STARTING, null));
            openPorts();
        } catch (BeltException.Unreachable e) {
            throw e;
        } catch (BeltException e) {
            starting.stop(); // it may have been started before beltd restarted
            throw e;
        }
    }

    private void openPorts() {
        around.ports()
                .open(
                        work.task().serviceId(),
                        work.id(),
                        work.spec().privatePorts(),
                        () -> findRunning().map(RunningTask::container));
    }

    /// A port that was taken while beltd was not running is no reason to stop the task.
    private void reopenPorts() {
        try {
            openPorts();
        } catch (BeltException.Conflict e) {
            LOG.warn("task {} has lost a private port: {}", work.name(), e.getMessage());
        }
    }

    private void withoutController(Step step) {
        if (step == Step.REMOVE) {
            around.journal().removed(work.id());
            onRemoved.run();
        } else if (step == Step.STOP) {
            reached(TaskState.SHUTDOWN, Observation.NONE);
        } else {
            throw new BeltException.Bug("task " + work.name() + " has no controller for " + step);
        }
    }

    private void watch(Controller running) {
        lock.lock();
        try {
            watching = true;
        } finally {
            lock.unlock();
        }
        running.exit()
                .whenComplete((exit, failure) -> {
                    if (exit != null) {
                        ended(exit);
                    } else if (failure != null) {
                        ended(new Exit(0, reason(failure), Observation.NONE));
                    }
                });
    }

    private static String reason(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null
                        ? failure.getCause()
                        : failure;
        return cause.getMessage() == null ? cause.toString() : cause.getMessage();
    }

    private void ended(Exit exit) {
        lock.lock();
        try {
            // The exit of a task being stopped is no failure: the step STOP reports SHUTDOWN.
            boolean stopping = removing || !desired.before(TaskState.SHUTDOWN);
            if (closed || stopping || status.state() != TaskState.RUNNING) {
                return;
            }
            boolean well = exit.error().isEmpty();
            TaskState state = well ? TaskState.COMPLETE : TaskState.FAILED;
            Observation seen = exit.seen();
            emit(
                    new TaskStatus(
                            state,
                            around.clock().instant(),
                            well ? state.message() : status.message(),
                            exit.error(),
                            seen.container() == null ? status.container() : seen.container(),
                            seen.ports()));
        } finally {
            lock.unlock();
        }
    }

    private void delayed(String error) {
        lock.lock();
        try {
            if (!closed && status.state() == TaskState.STARTING && !status.error().equals(error)) {
                emit(status.withError(error));
            }
        } finally {
            lock.unlock();
        }
    }

    private void reached(TaskState state, @Nullable Observation seen) {
        lock.lock();
        try {
            if (closed || status.state() == state) {
                return;
            }
            emit(
                    new TaskStatus(
                            state,
                            around.clock().instant(),
                            state.message(),
                            "",
                            seen == null || seen.container() == null
                                    ? status.container()
                                    : seen.container(),
                            seen == null ? status.ports() : seen.ports()));
        } finally {
            lock.unlock();
        }
    }

    /// @return whether to determine the next step at once
    private boolean failed(Step step, String error) {
        if (step == Step.REMOVE) {
            LOG.warn("removing container of task {} failed, retrying: {}", work.name(), error);
            return retryLater();
        }
        lock.lock();
        try {
            if (!closed) {
                boolean early = status.state().before(TaskState.STARTING);
                LOG.info("task {} failed: {}", work.name(), error);
                emit(
                        new TaskStatus(
                                early ? TaskState.REJECTED : TaskState.FAILED,
                                around.clock().instant(),
                                status.message(),
                                error,
                                status.container(),
                                status.ports()));
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    private void emit(TaskStatus next) {
        status = next;
        around.journal().status(work.id(), next);
        around.sink().report(work.id(), next);
        if (next.state().terminal()) {
            around.stopping().remove(work);
        }
        if (next.state().terminal() && work.hasFiles() && !work.keepsFiles()) {
            Thread.ofVirtual().name("forget " + work.id()).start(this::forgetFilesEarly);
        }
    }

    private void forgetFiles() throws InterruptedException {
        if (work.hasFiles()) {
            work.files().forget(work.id());
        }
    }

    /// The record of an ended task may be kept for a long time.
    private void forgetFilesEarly() {
        try {
            forgetFiles();
        } catch (BeltException e) { // retried when the task is removed
            LOG.warn(
                    "removing the secrets and configs of task {} failed: {}",
                    work.name(),
                    e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean retryLater() {
        lock.lock();
        try {
            worker = null;
        } finally {
            lock.unlock();
        }
        around.timer().after(RETRY, this::begin);
        return false;
    }

    Optional<HeldLog> findLog() {
        lock.lock();
        try {
            String id = status.containerId().isEmpty() ? work.id().value() : status.containerId();
            return controller()
                    .map(each ->
                            new HeldLog(work, id, removing || status.state().terminal(), each));
        } finally {
            lock.unlock();
        }
    }

    Optional<RunningTask> findRunning() {
        TaskStatus now = status();
        return Optional.ofNullable(now.container())
                .filter(_ -> now.state() == TaskState.RUNNING)
                .map(container ->
                        new RunningTask(
                                work.id(),
                                work.task().serviceId(),
                                work.spec(),
                                container,
                                now.at()));
    }
}
