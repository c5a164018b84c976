package belt.agent.task;

import belt.model.ServiceId;
import belt.model.TaskId;
import belt.model.UpdateConfig;
import belt.model.UpdateOrder;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/// Holds a task back while a former task of its slot is still stopping on this node. The leader does not wait for the
/// tasks of a node that was down; when that node returns and gets the replacement too, both would use the same volumes
/// and ports.
final class StoppingTasks {
    /// The longest wait from the begin of a stop, as on the leader.
    static final Duration TIMEOUT = Duration.ofMinutes(1);

    private record SlotKey(ServiceId service, long slot) {
        SlotKey(TaskWork work) {
            this(work.task().serviceId(), work.task().slot());
        }
    }

    private final Duration timeout;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition ended = lock.newCondition();

    /// When each stop began, in nanoseconds.
    private final Map<SlotKey, Map<TaskId, Long>> stopping = new HashMap<>();

    StoppingTasks(Duration timeout) {
        this.timeout = timeout;
    }

    void add(TaskWork work) {
        lock.lock();
        try {
            stopping.computeIfAbsent(new SlotKey(work), _ -> new HashMap<>(2))
                    .putIfAbsent(work.id(), System.nanoTime());
        } finally {
            lock.unlock();
        }
    }

    void remove(TaskWork work) {
        lock.lock();
        try {
            var key = new SlotKey(work);
            Map<TaskId, Long> tasks = stopping.get(key);
            if (tasks != null && tasks.remove(work.id()) != null) {
                stopping.remove(key, Map.of());
                ended.signalAll();
            }
        } finally {
            lock.unlock();
        }
    }

    /// Waits until the task may start. A service that is updated `start-first` accepts an overlap.
    void awaitSlot(TaskWork work) throws InterruptedException {
        UpdateConfig update = work.spec().update();
        if (update != null && update.order() == UpdateOrder.START_FIRST) {
            return;
        }
        lock.lockInterruptibly();
        try {
            var key = new SlotKey(work);
            for (long left = nanosLeft(key); left > 0; left = nanosLeft(key)) {
                ended.awaitNanos(left);
            }
        } finally {
            lock.unlock();
        }
    }

    private long nanosLeft(SlotKey slot) {
        long left = 0;
        for (long began : stopping.getOrDefault(slot, Map.of()).values()) {
            left = Math.max(left, timeout.toNanos() - (System.nanoTime() - began));
        }
        return left;
    }
}
