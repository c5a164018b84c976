package belt.provision.step;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.LongSupplier;

/// Decides how long to wait for a daemon: until the timeout, unless it is seen to fail. On a busy host a start takes
/// minutes, and killing it would only start it over.
final class StartupWatchdog {
    private static final int RESTARTS = 3;

    private final Duration timeout;
    private final boolean curable;
    private final Duration standstill;
    private final LongSupplier nanoTime;
    private final long began;
    private long since;
    private int restarts;
    private final Set<String> exits = new HashSet<>();
    private String process = "";
    private String work = "";

    StartupWatchdog(Step.WaitFor step, Duration timeout, LongSupplier nanoTime) {
        this.timeout = timeout;
        this.curable = step.curable();
        this.standstill = step.limit();
        this.nanoTime = nanoTime;
        this.began = nanoTime.getAsLong();
        this.since = began;
    }

    /// Records an observation of the daemon.
    ///
    /// @param signs the output of {@link Condition.Ping#signs}; empty if there is no daemon
    void seen(String signs) {
        int end = signs.indexOf('\n');
        String shown = end < 0 ? signs : signs.substring(0, end);
        String now = end < 0 ? "" : signs.substring(end);
        if (shown.startsWith("exited-")) {
            exits.add(shown);
            return;
        }
        if (shown.isEmpty() || shown.equals("0")) {
            return; // it has no process before it is started
        }
        if (!shown.equals(process)) {
            restarts += process.isEmpty() ? 0 : 1;
        } else if (!now.equals(work)) {
            since = nanoTime.getAsLong();
        }
        process = shown;
        work = now;
    }

    Duration waited() {
        return Duration.ofNanos(nanoTime.getAsLong() - began);
    }

    boolean over() {
        return crashes() || (curable && passed(since, standstill)) || passed(began, timeout);
    }

    /// Why the wait was given up.
    String why() {
        if (crashes()) {
            return "its daemon keeps exiting";
        }
        if (since == began) {
            return "timed out after "
                    + (passed(began, timeout) ? timeout : standstill).toSeconds()
                    + " s";
        }
        return passed(since, standstill)
                ? "no progress for "
                        + Duration.ofNanos(nanoTime.getAsLong() - since).toSeconds()
                        + " s"
                : "still starting after the --timeout of " + timeout.toSeconds() + " s";
    }

    private boolean crashes() {
        return Math.max(restarts, exits.size()) >= RESTARTS && passed(began, standstill);
    }

    private boolean passed(long from, Duration time) {
        return nanoTime.getAsLong() - from >= time.toNanos();
    }
}
