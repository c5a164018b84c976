package belt.agent.task;

import belt.agent.timer.Timer;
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

    private final Timer timer;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition ended = lock.newCondition();
    private final Map<SlotKey, Map<TaskId, Timer.Planned>> stopping = new HashMap<>();

    StoppingTasks(Timer timer) {
        this.timer = timer;
    }

    void add(TaskWork work) {
        lock.lock();
        try {
            stopping.computeIfAbsent(new SlotKey(work), _ -> new HashMap<>())
                    .computeIfAbsent(work.id(), _ -> timer.after(TIMEOUT, () -> remove(work)));
        } finally {
            lock.unlock();
        }
    }

    void remove(TaskWork work) {
        lock.lock();
        try {
            var key = new SlotKey(work);
            Map<TaskId, Timer.Planned> tasks = stopping.get(key);
            Timer.Planned timeout = tasks == null ? null : tasks.remove(work.id());
            if (timeout != null) {
                timeout.cancel();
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
            while (stopping.containsKey(new SlotKey(work))) {
                ended.await();
            }
        } finally {
            lock.unlock();
        }
    }
}
