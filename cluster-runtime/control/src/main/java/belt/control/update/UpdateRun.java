package belt.control.update;

import belt.control.slot.SlotKey;
import belt.model.FailureAction;
import belt.model.Service;
import belt.model.TaskId;
import belt.model.UpdateConfig;
import belt.model.UpdateOrder;
import belt.model.UpdateStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A rolling update in progress, in the leader's memory. A new leader starts over with the slots that are still
/// outdated.
final class UpdateRun {
    private static final Duration SECOND = Duration.ofSeconds(1);

    /// The update of one slot: it waits for the images, for the new task, and then for the delay.
    static final class Worker {
        TaskId task;
        @Nullable Instant restUntil;

        /// Set while the images are on their way; {@link #task} is then the old task.
        @Nullable Prefetch prefetch;

        Worker(TaskId task) {
            this.task = task;
        }
    }

    final long specVersion;
    final UpdateConfig config;
    final int stale;

    /// Whether it only moves tasks to other nodes.
    final boolean moving;

    final Deque<SlotKey> queue;
    final Map<SlotKey, Worker> workers = new LinkedHashMap<>();

    /// Tasks created by this run, with the time since which they run; EPOCH before that.
    final Map<TaskId, Instant> made = new HashMap<>();

    int failures;

    /// Why a slot kept its old task; null if none did.
    @Nullable String obstacle;

    /// Set by a failure: workers finish, no further slot is started.
    boolean stopped;

    @Nullable Instant finishAt;

    /// When all workers are looked at next, if they are many.
    @Nullable Instant lookAtAll;

    UpdateRun(Service service, boolean rollingBack, boolean moving, Collection<SlotKey> stale) {
        this.moving = moving;
        this.specVersion = service.specVersion();
        UpdateConfig said = rollingBack ? service.spec().rollback() : service.spec().update();
        this.config = said == null ? UpdateConfig.DEFAULT : said;
        this.stale = stale.size();
        this.queue = new ArrayDeque<>(stale);
    }

    static boolean rollingBack(@Nullable UpdateStatus status) {
        return status != null
                && (status.state() == UpdateStatus.State.ROLLBACK_STARTED
                        || status.state() == UpdateStatus.State.ROLLBACK_PAUSED
                        || status.state() == UpdateStatus.State.ROLLBACK_COMPLETED);
    }

    boolean startFirst() {
        return config.order() == UpdateOrder.START_FIRST;
    }

    FailureAction onFailure() {
        FailureAction action = config.failureAction();
        // the previous spec has nothing to do with a move
        return action == null || (moving && action == FailureAction.ROLLBACK)
                ? FailureAction.PAUSE
                : action;
    }

    Duration monitor() {
        Duration said = config.monitor();
        return said == null || said.isZero() ? UpdateConfig.DEFAULT_MONITOR : said;
    }

    /// How long the last new tasks are monitored before the update counts as completed.
    Duration watchAtEnd() {
        return config.delay().compareTo(monitor()) >= 0 ? config.delay().plus(SECOND) : monitor();
    }

    boolean roomForWorker() {
        boolean room = config.parallelism() == 0 || workers.size() < config.parallelism();
        return room && !stopped && !queue.isEmpty();
    }

    /// Counts a task that ended.
    ///
    /// @return whether this exceeds the allowed number of failures
    boolean countsAsFailure(TaskId task, Instant now) {
        Instant ran = made.remove(task);
        boolean inTime =
                ran != null && (ran.equals(Instant.EPOCH) || ran.plus(monitor()).isAfter(now));
        return inTime && countFailure();
    }

    /// @return whether one more failure exceeds the allowed number
    boolean countFailure() {
        if (onFailure() == FailureAction.CONTINUE) {
            return false;
        }
        failures++;
        return (double) failures / stale > config.maxFailureRatio();
    }
}
