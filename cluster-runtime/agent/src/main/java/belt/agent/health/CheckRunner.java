package belt.agent.health;

import belt.core.BeltException;
import belt.model.NodeCondition.Kind;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the probes of one check, one at a time, and reports a condition while they fail or hang. It reads no clock: time passes only
/// by {@link #tick}, which one thread calls.
final class CheckRunner {
    private static final Logger LOG = LoggerFactory.getLogger(CheckRunner.class);

    static final Duration TICK = Duration.ofSeconds(1);

    /// How long probes may fail, or one may take. Longer than a restart of the engine, and than a session outlives its manager.
    static final Duration LIMIT = Duration.ofSeconds(20);

    private static final Duration RETRY = Duration.ofSeconds(4);

    /// A probe is interrupted after this time, in case only its own connection is stuck.
    private static final Duration GIVE_UP = LIMIT.multipliedBy(2);

    private static final int MIN_FAILURES = 3;
    private static final int PASSES_TO_CLEAR = 2;

    /// On a starved machine, limits last at most this many times as many ticks.
    private static final int MAX_STRETCH = 20;

    /// A tick that is this late counts half.
    private static final Duration HALVING_DELAY = Duration.ofMillis(50);

    /// The share of a stretch that the next tick keeps. Even on a starved machine, many ticks are on time.
    private static final double FADING = 0.9;

    private final class Attempt implements Runnable {
        volatile @Nullable Thread thread;
        volatile boolean done;
        volatile @Nullable String failure;
        Duration age = Duration.ZERO;

        @Override
        public void run() {
            thread = Thread.currentThread();
            try {
                check.probe().run();
            } catch (IOException | BeltException | InterruptedException e) {
                failure = Objects.requireNonNullElse(e.getMessage(), e.toString());
            } catch (RuntimeException | OutOfMemoryError e) { // says nothing about the job
                LOG.warn("probe for {} is broken", check.job(), e);
            } finally {
                done = true;
            }
        }
    }

    private final WorkCheck check;
    private final NodeConditions conditions;
    private final Executor threads;
    private @Nullable Attempt attempt;
    private Duration idle = Duration.ZERO;
    private Duration failing = Duration.ZERO;
    private double stretch = 1;
    private long successes;
    private int failures;
    private int passes;
    private boolean reported;

    /// @param threads gives each probe a thread of its own
    CheckRunner(WorkCheck check, NodeConditions conditions, Executor threads) {
        this.check = check;
        this.conditions = conditions;
        this.threads = threads;
    }

    /// @param delay how much longer than {@link #TICK} the caller has waited for a processor. That time does not count, and the tick
    ///     counts less, since whatever is probed waits too
    void tick(Duration delay) {
        double measured = 1 + (double) delay.toNanos() / HALVING_DELAY.toNanos();
        stretch = Math.clamp(Math.max(measured, stretch * FADING), 1, MAX_STRETCH);
        Duration counted = Duration.ofNanos((long) (TICK.toNanos() / stretch));
        if (failures > 0) {
            failing = failing.plus(counted);
        }
        long proofs = check.successes().getAsLong();
        Attempt current = attempt;
        if (proofs != successes) {
            successes = proofs;
            passed();
            if (current != null) {
                current.age = Duration.ZERO;
            }
        }
        if (current == null) {
            idle = idle.plus(TICK);
            if (failures > 0 || reported
                    ? isPast(idle, RETRY)
                    : isPast(idle, check.interval()) && check.doubted().getAsBoolean()) {
                begin();
            }
        } else if (current.done) {
            attempt = null;
            ended(current);
        } else {
            await(current, counted);
        }
    }

    /// Whether no probe runs, and none has failed.
    boolean isResting() {
        return attempt == null && failures == 0 && !reported;
    }

    /// Lets time pass without ticks while it {@link #isResting rests}.
    void rest(Duration time) {
        idle = idle.plus(time);
    }

    /// Whether time counts toward a condition: probes fail, or one has outlasted a tick.
    boolean isCounting() {
        return failures > 0 || (attempt != null && !attempt.age.isZero());
    }

    private void begin() {
        idle = Duration.ZERO;
        var next = new Attempt();
        try {
            threads.execute(next);
            attempt = next;
        } catch (OutOfMemoryError _) { // the JVM's report of a machine that allows no more threads
            if (check.kind() == Kind.TASK_START) {
                failed(
                        "no thread or process can be created; the limit of processes is probably reached");
            }
        }
    }

    private void await(Attempt running, Duration counted) {
        running.age = running.age.plus(counted);
        if (isPast(running.age, LIMIT)) {
            report(check.job() + " has not finished in " + LIMIT.toSeconds() + " s");
        }
        Thread thread = running.thread;
        if (isPast(running.age, GIVE_UP) && thread != null) {
            thread.interrupt();
        }
    }

    private void ended(Attempt over) {
        String failure = over.failure;
        if (isPast(over.age, LIMIT)) {
            passes = 0;
        } else if (failure == null) {
            passed();
        } else {
            failed(failure);
        }
    }

    private void passed() {
        failures = 0;
        failing = Duration.ZERO;
        if (reported && ++passes >= PASSES_TO_CLEAR) {
            reported = false;
            conditions.clear(check.kind(), check.job());
        }
    }

    private void failed(String why) {
        passes = 0;
        if (++failures >= MIN_FAILURES && isPast(failing, LIMIT)) {
            report(check.job() + " failed: " + why);
        }
    }

    private void report(String cause) {
        passes = 0;
        reported = true;
        conditions.report(check.kind(), check.job(), cause);
    }

    private static boolean isPast(Duration time, Duration limit) {
        return time.compareTo(limit) >= 0;
    }
}
