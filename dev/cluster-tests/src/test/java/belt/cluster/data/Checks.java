package belt.cluster.data;

import belt.core.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;

/// Assertions and waits. A violation that a background thread reports ends any wait. Thread-safe.
final class Checks {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final List<String> violations = new CopyOnWriteArrayList<>();

    static void require(boolean condition, String failure) {
        if (!condition) {
            throw new AssertionError(failure);
        }
    }

    void report(String violation) {
        violations.add(violation);
    }

    /// Waits for a condition. One that throws an `IOException` does not hold yet.
    void await(String what, Callable<Boolean> condition) throws Exception {
        Deadline deadline = Deadline.in(TIMEOUT);
        for (long pauseMillis = 50; ; pauseMillis = Math.min(400, pauseMillis + 25)) {
            String reason = "";
            boolean holds = false;
            try {
                holds = condition.call();
            } catch (IOException e) {
                reason = ": " + e.getMessage();
            }
            require(violations.isEmpty(), String.join("; ", violations));
            if (holds) {
                return;
            }
            require(
                    deadline.pause(Duration.ofMillis(pauseMillis)),
                    "timed out waiting until " + what + reason);
        }
    }
}
