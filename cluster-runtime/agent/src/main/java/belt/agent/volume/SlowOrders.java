package belt.agent.volume;

import belt.core.BeltException;
import belt.model.DiskOrder;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Runs the slow part of orders in the background, one at a time for each volume, because no task with a volume can start while an order
/// is carried out. Callers serialize the calls.
final class SlowOrders {
    /// Quick work finishes within one call.
    private static final long WAIT_MILLIS = 100;

    @FunctionalInterface
    interface Work {
        void run() throws InterruptedException;
    }

    private record Run(String order, FutureTask<Boolean> task) {}

    /// The latest one of each volume.
    private final Map<String, Run> runs = new ConcurrentHashMap<>();

    boolean isBusy(String volume) {
        Run run = runs.get(volume);
        return run != null && !run.task().isDone();
    }

    /// Starts the work unless an earlier call has.
    ///
    /// @return whether it has finished
    /// @throws BeltException if it has failed. The next call starts it again
    boolean advance(DiskOrder order, Work work) throws InterruptedException {
        Run run = runs.get(order.volume());
        if (run == null || !run.order().equals(order.id())) {
            if (isBusy(order.volume())) {
                return false;
            }
            run = new Run(order.id(), start(work));
            runs.put(order.volume(), run);
        }
        try {
            return run.task().get(WAIT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException _) {
            return false;
        } catch (ExecutionException e) {
            runs.remove(order.volume());
            throw e.getCause() instanceof BeltException problem
                    ? problem
                    : new BeltException.Bug(
                            "preparing volume " + order.volume() + " failed: " + e.getCause(), e);
        }
    }

    private static FutureTask<Boolean> start(Work work) {
        var task =
                new FutureTask<>(() -> {
                    work.run();
                    return true;
                });
        Thread.ofVirtual().name("volume-order").start(task);
        return task;
    }
}
