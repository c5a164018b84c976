package belt.operations.access.api;

import belt.client.ClientProblem;
import belt.client.Snapshot;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.ProblemCode;
import belt.core.StopRequest;
import belt.operations.workspace.invocation.Reporter;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;

/// Asks a cluster again and again until something holds, for as long as `--timeout` allows. Managers that elect a leader or
/// restart are waited for, and slow ones are asked less often, so that they have time for the work itself.
public final class Polling {
    private static final Duration FIRST_INTERVAL = Duration.ofMillis(40);
    private static final Duration MIN_INTERVAL = Duration.ofMillis(200);
    private static final Duration MAX_INTERVAL = Duration.ofSeconds(5);

    private final Duration timeout;
    private final Reporter out;
    private final StopRequest stop;
    private final LongSupplier advances;
    private final boolean backsOff;
    private final Snapshot snapshot;

    public Polling(Duration timeout, Reporter out, StopRequest stop) {
        this(timeout, out, stop, new Snapshot());
    }

    /// @param snapshot is ended before the first attempt
    public Polling(Duration timeout, Reporter out, StopRequest stop, Snapshot snapshot) {
        this(timeout, out, stop, snapshot, () -> 0, true);
    }

    private Polling(
            Duration timeout,
            Reporter out,
            StopRequest stop,
            Snapshot snapshot,
            LongSupplier advances,
            boolean backsOff) {
        this.snapshot = snapshot;
        this.backsOff = backsOff;
        this.advances = advances;
        this.timeout = timeout;
        this.out = out;
        this.stop = stop;
    }

    /// The same with a timeout that starts again whenever the counter changes.
    public Polling whileAdvancing(LongSupplier counter) {
        return new Polling(timeout, out, stop, snapshot, counter, backsOff);
    }

    /// The same for a request that the manager holds open on purpose, so that a late response does not lengthen the pause.
    public Polling withoutBackoff() {
        return new Polling(timeout, out, stop, snapshot, advances, false);
    }

    /// @return false after the timeout
    /// @throws BeltException.Unreachable once no machine at all has answered for a minute
    public boolean until(Deadline.Condition condition) throws InterruptedException {
        return until(new AtomicReference<>(""), condition);
    }

    /// @param trouble receives the reason why the last attempt failed
    private boolean until(AtomicReference<String> trouble, Deadline.Condition condition)
            throws InterruptedException {
        snapshot.end();
        Deadline deadline = Deadline.in(timeout);
        Deadline dead = Deadline.in(ApiWaits.STANDSTILL);
        Deadline quiet = Deadline.in(MAX_INTERVAL);
        long started = System.nanoTime();
        long took;
        do {
            stop.check();
            long begun = System.nanoTime();
            long before = advances.getAsLong();
            try {
                if (condition.holds()) {
                    return true;
                }
                trouble.set("");
                quiet = Deadline.in(MAX_INTERVAL);
                dead = Deadline.in(ApiWaits.STANDSTILL);
            } catch (BeltException.Unreachable e) {
                trouble.set(String.valueOf(e.getMessage()));
                if (e.code() != SwarmProblem.NOBODY_ANSWERS
                        && e.code() != ClientProblem.UNREACHABLE) {
                    dead = Deadline.in(ApiWaits.STANDSTILL);
                } else if (dead.passed()) {
                    throw e;
                }
                if (quiet.passed()) {
                    out.say("waiting for the cluster: " + e.getMessage());
                    quiet = Deadline.in(ApiWaits.STANDSTILL);
                }
            }
            took = System.nanoTime() - begun;
            if (advances.getAsLong() != before) {
                deadline = Deadline.in(timeout);
            }
        } while (deadline.pause(interval(System.nanoTime() - started, backsOff ? took : 0)));
        return false;
    }

    /// Short waits poll more often, so that polling adds only a small fraction to them.
    private static Duration interval(long waitedNanos, long attemptNanos) {
        long least = Math.clamp(waitedNanos / 20, FIRST_INTERVAL.toNanos(), MIN_INTERVAL.toNanos());
        return Duration.ofNanos(Math.clamp(2 * attemptNanos, least, MAX_INTERVAL.toNanos()));
    }

    /// As {@link #until}.
    ///
    /// @param what the condition in words: `node1 is a manager`
    /// @param code of the failure after the timeout
    public void require(String what, ProblemCode code, Deadline.Condition condition)
            throws InterruptedException {
        Deadline quiet = Deadline.in(MAX_INTERVAL.plus(MAX_INTERVAL));
        var said = new AtomicBoolean();
        var trouble = new AtomicReference<>("");
        boolean held =
                until(
                        trouble,
                        () -> {
                            if (quiet.passed() && !said.getAndSet(true)) {
                                out.say("waiting until " + what);
                            }
                            return condition.holds();
                        });
        if (!held) {
            var late =
                    new BeltException.StillRunning(
                            code,
                            "timed out after " + timeout.toSeconds() + " s waiting until " + what);
            String why = String.valueOf(trouble.get());
            throw why.isEmpty() ? late : late.withDetail(why);
        }
    }
}
