package belt.daemon.testkit;

import belt.core.BeltException;
import belt.core.Deadline;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Waits that follow progress: a slow machine makes them longer, and only a cluster that stands still fails them.
public final class Await {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);
    private static final Duration MAX_POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration STANDSTILL = Duration.ofSeconds(40);

    /// For what changes for ever, as the tasks of a service that always fails.
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private Await() {}

    /// Looks until it sees what is wanted. An API without an answer, as during an election, is one more thing to see.
    ///
    /// @param what the wanted state, for the failure's message
    /// @return what it saw last
    /// @throws AssertionError if that has been the same for 40 s
    public static <T> T until(String what, Supplier<T> look, Predicate<? super T> wanted) {
        return until(what, look, wanted, STANDSTILL);
    }

    /// For a condition that shows no progress.
    public static void until(String what, BooleanSupplier condition) {
        until(what, condition::getAsBoolean, holds -> holds);
    }

    public static <T> T until(
            String what, Supplier<T> look, Predicate<? super T> wanted, Duration standstill) {
        Deadline limit = Deadline.in(LIMIT);
        Deadline patience = Deadline.in(standstill);
        Duration pause = POLL_INTERVAL;
        String last = "";
        while (true) {
            String seen;
            try {
                T now = look.get();
                if (wanted.test(now)) {
                    return now;
                }
                seen = String.valueOf(now);
            } catch (BeltException.Unreachable e) {
                seen = String.valueOf(e.getMessage());
            }
            if (!seen.equals(last)) {
                last = seen;
                patience = Deadline.in(standstill);
                pause = POLL_INTERVAL;
            } else if (pause.compareTo(MAX_POLL_INTERVAL) < 0) {
                pause = pause.plus(POLL_INTERVAL); // looking takes the CPU from the cluster
            }
            try {
                if (limit.passed() || !patience.pause(pause)) {
                    throw new AssertionError(
                            "waited in vain until " + what + "; last seen: " + last);
                }
            } catch (InterruptedException e) {
                throw interrupted(e);
            }
        }
    }

    static AssertionError interrupted(InterruptedException e) {
        Thread.currentThread().interrupt();
        return new AssertionError("the test was interrupted", e);
    }
}
