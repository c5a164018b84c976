package belt.http.relay;

import belt.core.Deadline;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/// Closes a connection to a server whose answer is no longer expected. A leader that is cut off sends no reset, so a read
/// would wait until TCP gives up.
final class Watchdog implements AutoCloseable {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /// A leader that hands over still answers the requests that it has.
    private static final Duration GRACE = Duration.ofSeconds(2);

    private final Thread thread;

    /// @param expected whether the server is still the one to answer
    Watchdog(Upstream upstream, BooleanSupplier expected) {
        this.thread =
                Thread.ofVirtual().name("leader-watchdog").start(() -> watch(upstream, expected));
    }

    private static void watch(Upstream upstream, BooleanSupplier expected) {
        try {
            Deadline end = Deadline.in(GRACE);
            while (end.pause(POLL_INTERVAL)) {
                if (expected.getAsBoolean()) {
                    end = Deadline.in(GRACE);
                }
            }
            upstream.abandon();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt(); // the answer came
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
