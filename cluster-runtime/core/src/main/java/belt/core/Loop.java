package belt.core;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Work that repeats for as long as a process lives. It survives a round that fails, and shows a watcher when a round
/// does not end or all of them fail. Waiting for work is no part of a round.
///
/// One thread at a time runs rounds, and one other thread calls {@link #check}.
public final class Loop {
    /// The limit of a loop whose rounds take seconds at most.
    public static final Duration DEFAULT_LIMIT = Duration.ofMinutes(1);

    @FunctionalInterface
    public interface Round {
        void run() throws InterruptedException, IOException;
    }

    /// @param hangs whether one round does not end; otherwise rounds end, but fail
    /// @param time how long that has lasted
    /// @param text names the loop, and where it waits or how it fails
    public record Stall(boolean hangs, Duration time, String text) {}

    /// A thread has ended that the process cannot do without.
    public static final class Died extends Error {
        public Died(Throwable cause) {
            super(cause.toString(), cause);
        }
    }

    private final String name;
    private final Duration limit;
    private final BiConsumer<String, Throwable> log;
    private volatile @Nullable Thread working;
    private final AtomicLong rounds = new AtomicLong();
    private final AtomicLong completed = new AtomicLong();
    private volatile String failure = "";

    // of the watcher
    private long seenRounds = -1;
    private long seenCompleted;
    private Duration unchanged = Duration.ZERO;
    private Duration failing = Duration.ZERO;
    private boolean hanging;

    /// @param name what the operator reads: `networks`
    /// @param limit how long a round may take, and rounds may fail
    /// @param log receives a failure unless the round before had the same
    public Loop(String name, Duration limit, BiConsumer<String, Throwable> log) {
        this.name = name;
        this.limit = limit;
        this.log = log;
    }

    public Loop(String name, BiConsumer<String, Throwable> log) {
        this(name, DEFAULT_LIMIT, log);
    }

    /// Marks the body of a thread that the process needs: whatever it throws becomes {@link Died}, unless the thread
    /// was asked to stop.
    public static Runnable vital(Runnable body) {
        return () -> {
            try {
                body.run();
            } catch (RuntimeException | StackOverflowError e) {
                if (!wasInterrupted(e)) {
                    throw new Died(e);
                }
            }
        };
    }

    private static boolean wasInterrupted(Throwable thrown) {
        for (Throwable each = thrown; each != null; each = each.getCause()) {
            if (each instanceof InterruptedException
                    || each instanceof ClosedByInterruptException
                    || each.getClass() == InterruptedIOException.class) {
                return true;
            }
        }
        return Thread.currentThread().isInterrupted();
    }

    public String name() {
        return name;
    }

    /// Runs one round. The JVM throws `OutOfMemoryError` when the machine allows no more threads, which passes; other
    /// errors, such as a class that cannot be initialized, last as long as the process, and end the thread.
    ///
    /// @return false if the round failed; the caller pauses before the next
    public boolean attempt(Round round) throws InterruptedException {
        rounds.incrementAndGet();
        working = Thread.currentThread();
        try {
            round.run();
            failure = "";
            completed.incrementAndGet();
            return true;
        } catch (IOException | RuntimeException | StackOverflowError | OutOfMemoryError e) {
            if (isFromOutside(e)) {
                completed.incrementAndGet(); // the loop does its job, and others report the cause
            }
            if (!failure.equals(e.toString())) {
                failure = e.toString();
                log.accept("loop '" + name + "' failed, retrying", e);
            }
            return false;
        } finally {
            working = null;
        }
    }

    /// Whether a failure is the state of the world, such as a full disk or an absent leader, and no fault of the code.
    public static boolean isFromOutside(Throwable thrown) {
        return thrown instanceof IOException
                || thrown instanceof UncheckedIOException
                || (thrown instanceof BeltException && !(thrown instanceof BeltException.Bug));
    }

    /// Time is counted from the calls, so a process that was frozen or starved does not find its loops late.
    ///
    /// @param interval the nominal time since the last call
    /// @param stretch lengthens the limit on a slow machine
    public Optional<Stall> check(Duration interval, UnaryOperator<Duration> stretch) {
        Thread thread = working;
        long begun = rounds.get();
        long done = completed.get();
        String why = failure;
        Duration patience = stretch.apply(limit);
        unchanged = begun == seenRounds ? unchanged.plus(interval) : Duration.ZERO;
        failing = done == seenCompleted && !why.isEmpty() ? failing.plus(interval) : Duration.ZERO;

        // Giving up leadership lengthens the limit, which must not withdraw the report.
        hanging = unchanged.compareTo(patience) >= 0 || (hanging && begun == seenRounds);
        seenRounds = begun;
        seenCompleted = done;
        if (hanging) {
            return thread == null
                    ? Optional.empty()
                    : Optional.of(
                            new Stall(true, unchanged, "'" + name + "' hangs" + place(thread)));
        }
        // a single failure of a loop that has been idle since then is over
        return failing.minus(unchanged).compareTo(patience) >= 0
                ? Optional.of(new Stall(false, failing, "'" + name + "' keeps failing: " + why))
                : Optional.empty();
    }

    private static String place(Thread thread) {
        return Arrays.stream(thread.getStackTrace())
                .filter(frame -> frame.getClassName().startsWith("belt."))
                .findFirst()
                .map(frame -> " at " + frame.getFileName() + ":" + frame.getLineNumber())
                .orElse("");
    }
}
