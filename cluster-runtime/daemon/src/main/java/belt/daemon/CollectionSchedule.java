package belt.daemon;

import java.time.Duration;

/// Decides when {@link SpareMemory} collects the whole heap. Used by one thread.
final class CollectionSchedule {
    static final Duration INTERVAL = Duration.ofSeconds(2);
    static final int IDLE_INTERVALS = 4;

    /// So much of the heap is not worth any work.
    static final long SMALL_BYTES = 32 << 20;

    /// Of CPU time in an interval.
    private static final Duration BUSY = INTERVAL.dividedBy(4);

    /// Light work adds up, too.
    private static final int REPEAT_INTERVALS = 150;

    private long idleIntervals;
    private long settledBytes;
    private boolean uncollectedWork;
    private Duration busyCpu = Duration.ZERO;
    private Duration collectionCpu = Duration.ZERO;

    static boolean isBusy(Duration cpu) {
        return cpu.compareTo(BUSY) > 0;
    }

    /// Records an interval, and returns whether to collect now.
    boolean isDueAfter(Duration cpu, long heapBytes) {
        if (isBusy(cpu)) {
            idleIntervals = 0;
            busyCpu = busyCpu.plus(cpu);
            uncollectedWork = true;
            return false;
        }
        if (++idleIntervals < IDLE_INTERVALS) {
            return false;
        }
        // The collector's own marking of a large heap looks like a busy time, but costs less than a
        // collection here.
        boolean worked = idleIntervals == IDLE_INTERVALS && busyCpu.compareTo(collectionCpu) >= 0;
        busyCpu = Duration.ZERO;
        return worked
                || heapBytes > settledBytes + Math.max(settledBytes / 4, SMALL_BYTES)
                || (idleIntervals % REPEAT_INTERVALS == 0
                        && (uncollectedWork || settledBytes < 2 * SMALL_BYTES));
    }

    boolean isIdle() {
        return idleIntervals >= IDLE_INTERVALS;
    }

    void collected(Duration cpu, long heapBytes) {
        uncollectedWork = false;
        collectionCpu = cpu;
        settledBytes = heapBytes;
    }
}
