package belt.daemon;

import belt.core.Deadline;
import belt.linux.memory.MappedFiles;
import com.sun.management.HotSpotDiagnosticMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gives memory back that the start, or a large deployment, has needed. The heap shrinks only in a collection of all of it, which the
/// collector begins when it is nearly full and an idle process never has. Here one begins when a busy time is over, or the heap of an
/// idle process has grown.
final class SpareMemory implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(SpareMemory.class);

    /// Marking more than this takes seconds.
    private static final long LARGE_BYTES = 280 << 20;

    /// One prepares, and the others empty old regions: see `G1MixedGCCountTarget` in bin/beltd.
    private static final int YOUNG_COLLECTIONS = 5;

    private static final int FILLER_BYTES = 64 << 10;
    private static final String MIN_FREE = "MinHeapFreeRatio";
    private static final String MAX_FREE = "MaxHeapFreeRatio";

    private final Runtime runtime = Runtime.getRuntime();
    private final HotSpotDiagnosticMXBean options =
            ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    private final String usualMinFree = options.getVMOption(MIN_FREE).getValue();
    private final String usualMaxFree = options.getVMOption(MAX_FREE).getValue();
    private boolean roomy;

    /// Keeps the compiler from leaving the allocation out.
    @SuppressWarnings("UnusedVariable")
    private volatile byte[] filler = {};

    @Override
    public void run() {
        var schedule = new CollectionSchedule();
        Duration interval = CollectionSchedule.INTERVAL;
        try {
            Duration before = processorTime();
            while (Deadline.in(interval.multipliedBy(2)).pause(interval)) {
                Duration now = processorTime();
                Duration cpu = now.minus(before);
                if (schedule.isDueAfter(cpu, runtime.totalMemory())) {
                    giveBack();
                    schedule.collected(processorTime().minus(now), runtime.totalMemory());
                } else if (CollectionSchedule.isBusy(cpu) && used() > LARGE_BYTES) {
                    leaveRoom(true);
                } else if (schedule.isIdle()) {
                    leaveRoom(false);
                }
                before = processorTime();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static Duration processorTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    }

    private long used() {
        return runtime.totalMemory() - runtime.freeMemory();
    }

    private void giveBack() {
        leaveRoom(false);
        System.gc(); // G1 does it beside the other threads: see bin/beltd
        if (used() > CollectionSchedule.SMALL_BYTES) {
            compact();
            System.gc();
        }
        try {
            MappedFiles.release();
        } catch (IOException e) {
            LOG.debug("mapped files stay resident: {}", e.getMessage());
        }
    }

    /// G1 has only freed the regions in which nothing lives. It empties the others during the next collections of the young generation,
    /// which an idle process would not have for hours.
    private void compact() {
        for (int i = 0; i < YOUNG_COLLECTIONS; i++) {
            long before;
            do {
                before = used();
                filler = new byte[FILLER_BYTES];
            } while (used() >= before);
        }
    }

    /// Sets how much of the heap stays free after marking, in percent: as at the start, or enough for marking to be rare.
    private void leaveRoom(boolean much) {
        if (much != roomy) {
            roomy = much;
            options.setVMOption(MIN_FREE, "0"); // it must never be above the other
            options.setVMOption(MAX_FREE, much ? "70" : usualMaxFree);
            options.setVMOption(MIN_FREE, much ? "60" : usualMinFree);
        }
    }
}
