package belt.daemon;

import belt.core.Deadline;
import belt.linux.memory.MappedFiles;
import java.io.IOException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gives memory back that the start, or a large deployment, has needed. The heap shrinks only in a collection of all of it, which the
/// collector begins when it is nearly full and an idle process never has. Here one begins when a busy time is over, or the heap has doubled.
final class SpareMemory implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(SpareMemory.class);
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    /// Of processor time in an interval.
    private static final Duration BUSY = INTERVAL.dividedBy(4);

    private static final int IDLE_INTERVALS = 4;

    /// Less growth is not worth a collection.
    private static final long MIN_GROWTH_BYTES = 192 << 20;

    private int idle;

    /// The least of the heap that was in use since the last collection.
    private long least = Long.MAX_VALUE;

    @Override
    public void run() {
        try {
            Duration before = processorTime();
            while (Deadline.in(INTERVAL.multipliedBy(2)).pause(INTERVAL)) {
                idle =
                        processorTime().minus(before).compareTo(BUSY) > 0
                                ? 0
                                : Math.min(idle, IDLE_INTERVALS) + 1;
                look();
                before = processorTime();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static Duration processorTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    }

    private void look() {
        long used = Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
        least = Math.min(least, used);
        if (idle == IDLE_INTERVALS || used - least > Math.max(least, MIN_GROWTH_BYTES)) {
            System.gc(); // G1 does it beside the other threads: see bin/beltd
            least = Long.MAX_VALUE;
        }
        if (idle == IDLE_INTERVALS) {
            try {
                MappedFiles.release();
            } catch (IOException e) {
                LOG.debug("mapped files stay resident: {}", e.getMessage());
            }
        }
    }
}
