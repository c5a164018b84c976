package belt.core.testkit;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/// Tries one decoder, in a thread of its own that can be watched.
final class FuzzAttempts implements Runnable {
    private static final int CASES = 2_000;
    private static final Duration SHORT = Duration.ofMillis(250);
    private static final long MAX_ALLOCATED = 64L << 20;
    private static final long MAX_ALLOCATED_PER_BYTE = 4096;
    private static final int SHOWN_BYTES = 500;
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private final Fuzz fuzz;
    private final Fuzz.Decoder decoder;
    private final Mutator mutator;
    private final long firstSeed = Long.getLong("belt.fuzz.seed", 1);
    private final long seconds = Long.getLong("belt.fuzz.seconds", 0);

    private volatile long seed = firstSeed;
    private volatile byte[] input = new byte[0];
    private volatile long begun = System.nanoTime();
    private volatile @Nullable AssertionError failure;

    FuzzAttempts(Fuzz fuzz, Fuzz.Decoder decoder) {
        this.fuzz = fuzz;
        this.decoder = decoder;
        this.mutator = Mutator.of(fuzz.samples(), fuzz.words());
    }

    @Override
    public void run() {
        try {
            for (byte[] sample : fuzz.samples()) {
                if (!accepts(sample)) {
                    throw failure("it refuses a valid input", null);
                }
            }
            long start = System.nanoTime();
            for (long next = firstSeed; goesOn(next, System.nanoTime() - start); next++) {
                seed = next;
                accepts(mutator.next(new Random(next)));
            }
        } catch (AssertionError e) {
            failure = e;
        }
    }

    private boolean goesOn(long next, long nanos) {
        return seconds > 0
                ? nanos < Duration.ofSeconds(seconds).toNanos()
                : next - firstSeed < CASES && nanos < SHORT.toNanos();
    }

    private boolean accepts(byte[] next) {
        input = next;
        begun = System.nanoTime();
        long before = THREADS.getCurrentThreadAllocatedBytes();
        boolean accepted = false;
        try {
            decoder.decode(next);
            accepted = true;
        } catch (Exception | Error e) {
            if (fuzz.refusals().stream().noneMatch(refusal -> refusal.isInstance(e))) {
                throw failure("it throws " + e, e);
            }
        }
        long allocated = THREADS.getCurrentThreadAllocatedBytes() - before;
        if (allocated > MAX_ALLOCATED + next.length * MAX_ALLOCATED_PER_BYTE) {
            throw failure("it allocates " + (allocated >> 20) + " MiB", null);
        }
        return accepted;
    }

    Duration sinceBegin() {
        return Duration.ofNanos(System.nanoTime() - begun);
    }

    void check() {
        AssertionError found = failure;
        if (found != null) {
            throw found;
        }
    }

    AssertionError failure(String what, @Nullable Throwable cause) {
        return new AssertionError(
                what + "; repeat it with -Dbelt.fuzz.seed=" + seed + "\n" + shown(input), cause);
    }

    private static String shown(byte[] input) {
        int length = Math.min(input.length, SHOWN_BYTES);
        String text = new String(input, 0, length, StandardCharsets.UTF_8);
        boolean plain = text.chars().allMatch(c -> c >= ' ' && c != 0xFFFD || c == '\n');
        return (plain ? text : HexFormat.of().formatHex(input, 0, length))
                + (length < input.length ? "… of " + input.length + " bytes" : "");
    }
}
