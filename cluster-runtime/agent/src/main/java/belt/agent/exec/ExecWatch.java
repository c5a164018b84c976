package belt.agent.exec;

import belt.agent.timer.Timer;
import belt.core.BeltException;
import belt.core.Loop;
import belt.linux.ControlGroup;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Copies the output of a node's processes to their logs and detects their exit. A process that is not a child of beltd
/// cannot be waited for, so this checks their files: when one changes, at most ten times a second, and otherwise once a
/// second. One virtual thread at a time does the checks; without processes there is none.
final class ExecWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ExecWatch.class);
    private static final Duration ROUND = Duration.ofMillis(100);

    /// A process that is killed changes no file.
    private static final Duration IDLE_INTERVAL = Duration.ofMillis(900);

    /// A process to watch.
    interface Watched {
        ExecFolder folder();

        /// Its control group, if it has one.
        Optional<ControlGroup> group();

        /// Called when it has ended and all of its output is in the log.
        void ended(int code);
    }

    private static final class Seen {
        @Nullable LogPump pump;
        boolean complained;
    }

    private final Loop loop = new Loop("process watch", Duration.ofMinutes(5), LOG::warn);
    private final Timer timer;
    private final InstantSource clock;
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<Watched, Seen> watched = new HashMap<>();
    private final DirectoryChanges changes = new DirectoryChanges();
    private boolean running;
    private boolean closed;

    ExecWatch(Timer timer, InstantSource clock) {
        this.timer = timer;
        this.clock = clock;
    }

    Loop loop() {
        return loop;
    }

    void watch(Watched process) {
        lock.lock();
        try {
            watched.putIfAbsent(process, new Seen());
            changes.add(process.folder().folder());
            if (!running && !closed) {
                running = true;
                beginRound();
            }
        } finally {
            lock.unlock();
        }
    }

    void unwatch(Watched process) {
        lock.lock();
        try {
            watched.remove(process);
            changes.remove(process.folder().folder());
        } finally {
            lock.unlock();
        }
    }

    private void beginRound() {
        Thread.ofVirtual().name("exec-watch").start(Loop.vital(this::round));
    }

    private void round() {
        changes.await(IDLE_INTERVAL);
        List<Map.Entry<Watched, Seen>> all;
        lock.lock();
        try {
            all = closed ? List.of() : new ArrayList<>(watched.entrySet());
        } finally {
            lock.unlock();
        }
        try {
            for (Map.Entry<Watched, Seen> each : all) {
                loop.attempt(() -> look(each.getKey(), each.getValue()));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        lock.lock();
        try {
            running = !watched.isEmpty() && !closed;
            if (running) {
                timer.after(ROUND, this::beginRound);
            }
        } finally {
            lock.unlock();
        }
    }

    private void look(Watched process, Seen seen) {
        try {
            OptionalInt code =
                    process.folder().exitCode(); // read before the output, so that none is missed
            LogPump pump = seen.pump;
            if (pump == null) {
                pump = new LogPump(process.folder(), process.group(), clock);
                seen.pump = pump;
            }
            pump.pump(code.isPresent());
            if (code.isPresent()) {
                unwatch(process);
                process.ended(code.getAsInt());
            }
        } catch (IOException | BeltException e) {
            if (!seen.complained) {
                seen.complained = true;
                LOG.warn(
                        "cannot copy the output of {}: {}",
                        process.folder().folder(),
                        e.toString());
            }
            endAnyway(process);
        }
    }

    /// Reports the exit even if the log cannot be written.
    private void endAnyway(Watched process) {
        try {
            process.folder()
                    .exitCode()
                    .ifPresent(code -> {
                        unwatch(process);
                        process.ended(code);
                    });
        } catch (BeltException e) {
            LOG.debug("cannot read {}: {}", process.folder().folder(), e.getMessage());
        }
    }

    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
            changes.close();
        } finally {
            lock.unlock();
        }
    }
}
