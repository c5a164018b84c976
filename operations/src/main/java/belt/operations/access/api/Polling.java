package belt.operations.access.api;

import belt.client.ClientProblem;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.ProblemCode;
import belt.operations.workspace.invocation.Invocation;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/// Asks a cluster again and again until something holds, for as long as `--timeout` allows. Managers that elect a leader or
/// restart are waited for, and slow ones are asked less often, so that they have time for the work itself.
public final class Polling {
    private static final Duration MIN_INTERVAL = Duration.ofMillis(200);
    private static final Duration MAX_INTERVAL = Duration.ofSeconds(5);

    private final Invocation invocation;
    private String trouble = "";

    public Polling(Invocation invocation) {
        this.invocation = invocation;
    }

    /// @return false after the timeout
    /// @throws BeltException.Unreachable once no machine at all has answered for a minute
    public boolean until(Deadline.Condition condition) throws InterruptedException {
        Deadline deadline = Deadline.in(invocation.limits().timeout());
        Deadline dead = Deadline.in(ApiWaits.STANDSTILL);
        Deadline quiet = Deadline.in(MAX_INTERVAL);
        long took;
        do {
            invocation.interrupts().check();
            long begun = System.nanoTime();
            try {
                if (condition.holds()) {
                    return true;
                }
                trouble = "";
                quiet = Deadline.in(MAX_INTERVAL);
                dead = Deadline.in(ApiWaits.STANDSTILL);
            } catch (BeltException.Unreachable e) {
                trouble = String.valueOf(e.getMessage());
                if (e.code() != SwarmProblem.NOBODY_ANSWERS
                        && e.code() != ClientProblem.UNREACHABLE) {
                    dead = Deadline.in(ApiWaits.STANDSTILL);
                } else if (dead.passed()) {
                    throw e;
                }
                if (quiet.passed()) {
                    invocation.out().say("waiting for the cluster: " + trouble);
                    quiet = Deadline.in(ApiWaits.STANDSTILL);
                }
            }
            took = System.nanoTime() - begun;
        } while (deadline.pause(
                Duration.ofNanos(
                        Math.clamp(2 * took, MIN_INTERVAL.toNanos(), MAX_INTERVAL.toNanos()))));
        return false;
    }

    /// As {@link #until}.
    ///
    /// @param what the condition in words: `node1 is a manager`
    /// @param code of the failure after the timeout
    public void require(String what, ProblemCode code, Deadline.Condition condition)
            throws InterruptedException {
        Deadline quiet = Deadline.in(MAX_INTERVAL.multipliedBy(2));
        var said = new AtomicBoolean();
        boolean held =
                until(() -> {
                    if (quiet.passed() && !said.getAndSet(true)) {
                        invocation.out().say("waiting until " + what);
                    }
                    return condition.holds();
                });
        if (!held) {
            var late =
                    new BeltException.StillRunning(
                            code,
                            "waited "
                                    + invocation.limits().timeout().toSeconds()
                                    + " s until "
                                    + what);
            throw trouble.isEmpty() ? late : late.withDetail(trouble);
        }
    }
}
