package belt.agent.logs;

import belt.agent.session.Session;
import belt.api.LogMessage;
import belt.api.LogMessage.LogChunk;
import belt.api.LogMessage.LogEnd;
import belt.api.LogMessage.LogSubscribe;
import belt.core.BeltException;
import belt.engine.LogQuery;
import belt.model.TaskId;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads tasks' logs for the leader, with one virtual thread per task and subscription, and one for the retained logs. Each chunk is one line as the
/// engine gave it, with its newline; only lines longer than 16 KiB are split.
public final class LogSubscriptions implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LogSubscriptions.class);

    private static final int LAGGING_STREAMS = 4;

    private final BacklogSlots slots = new BacklogSlots(LAGGING_STREAMS);
    private final NodeLogs logs;
    private final Session session;
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<Long, Reading> open = new HashMap<>();

    public LogSubscriptions(NodeLogs logs, Session session) {
        this.logs = logs;
        this.session = session;
    }

    /// Starts sending. Returns at once.
    public void subscribe(LogSubscribe spec) {
        var reading = new Reading(spec);
        lock.lock();
        try {
            Reading old = open.put(spec.subscription(), reading);
            if (old != null) {
                old.cancel();
            }
        } finally {
            lock.unlock();
        }
        reading.begin();
    }

    /// Sets the total amount that a subscription may send.
    public void limit(long subscription, long limit) {
        lock.lock();
        try {
            Reading reading = open.get(subscription);
            if (reading != null) {
                reading.window.extendTo(limit);
            }
        } finally {
            lock.unlock();
        }
    }

    /// Ends a subscription.
    public void unsubscribe(long subscription) {
        lock.lock();
        try {
            Reading reading = open.remove(subscription);
            if (reading != null) {
                reading.cancel();
            }
        } finally {
            lock.unlock();
        }
    }

    /// Ends all subscriptions: the session is lost, and with it the subscribers.
    @Override
    public void close() {
        lock.lock();
        try {
            open.values().forEach(Reading::cancel);
            open.clear();
        } finally {
            lock.unlock();
        }
    }

    private void forget(Reading reading) {
        lock.lock();
        try {
            open.remove(reading.spec.subscription(), reading);
        } finally {
            lock.unlock();
        }
    }

    /// The work of one thread of a subscription.
    private interface Part {
        /// @return the error; empty if all was sent
        String send() throws InterruptedException;
    }

    private final class Reading {
        private final LogSubscribe spec;
        private final SendWindow window = new SendWindow();
        private final ReentrantLock guard = new ReentrantLock();
        private final List<Thread> threads = new ArrayList<>();
        private final List<String> errors = new ArrayList<>();
        private int left;

        Reading(LogSubscribe spec) {
            this.spec = spec;
        }

        void begin() {
            var parts = new ArrayList<Part>();
            spec.tasks().forEach(task -> parts.add(() -> read(task)));
            LogMessage.Retained retained = spec.retained();
            if (retained != null) {
                parts.add(() -> read(retained));
            }
            if (parts.isEmpty()) {
                finish();
                return;
            }
            guard.lock();
            try {
                left = parts.size();
                for (Part part : parts) {
                    threads.add(
                            Thread.ofVirtual()
                                    .name("log " + spec.subscription())
                                    .start(() -> run(part)));
                }
            } finally {
                guard.unlock();
            }
        }

        void cancel() {
            guard.lock();
            try {
                threads.forEach(Thread::interrupt);
            } finally {
                guard.unlock();
            }
        }

        private void run(Part part) {
            try {
                ended(part.send());
            } catch (InterruptedException e) {
                LOG.debug("log subscription {} closed", spec.subscription());
            }
        }

        private String read(TaskId task) throws InterruptedException {
            NodeLogs.Log log = logs.find(task).orElse(null);
            if (log == null) {
                return "task " + task + " is not on this node";
            }
            LogMessage.Retained retained = spec.retained();
            // Without an end time, the engine finds the last lines itself.
            Instant until = retained == null ? null : retained.until();
            long tail = retained == null || until == null ? -1 : retained.tail();
            LogRange.Reader reader = sink -> copy(log, query(spec.follow(), spec.tail()), sink);
            try {
                batcherOf(log).copy(out -> new LogRange(until, tail, out).copy(reader));
                return "";
            } catch (BeltException e) {
                return "task " + task + ": " + e.getMessage();
            }
        }

        private String read(LogMessage.Retained wanted) throws InterruptedException {
            List<NodeLogs.Log> retained = logs.retained(wanted, spec.since());
            var tails = new HashMap<Long, SlotTail>();
            retained.forEach(
                    log -> tails.put(log.slot(), new SlotTail(wanted.until(), wanted.tail())));
            LogQuery all = query(false, -1);
            for (NodeLogs.Log log : logs.current(wanted)) {
                SlotTail tail = tails.get(log.slot());
                if (tail != null) {
                    tail.count(log, all);
                }
            }
            String error = "";
            for (NodeLogs.Log log : retained) {
                SlotTail tail = Objects.requireNonNull(tails.get(log.slot()));
                try {
                    if (tail.needs(log)) {
                        batcherOf(log).copy(out -> tail.copy(sink -> copy(log, all, sink), out));
                    }
                } catch (BeltException e) { // one damaged log must not hide the others
                    error = "task " + log.task() + ": " + e.getMessage();
                }
            }
            return error;
        }

        private void copy(NodeLogs.Log log, LogQuery query, LogQuery.Sink sink)
                throws InterruptedException {
            // Only an engine's streams have to take turns. That needs timestamps, and some would
            // stay in the text of a terminal.
            if (log.isArchived() || (log.terminal() && !query.timestamps())) {
                log.source().read(query, sink);
            } else {
                new TaskLogStream(query, window, slots, InstantSource.system(), sink)
                        .copy(log.source());
            }
        }

        private LogQuery query(boolean follow, long tail) {
            return new LogQuery(
                    follow, spec.stdout(), spec.stderr(), spec.timestamps(), spec.since(), tail);
        }

        private ChunkBatcher batcherOf(NodeLogs.Log log) {
            Long slot = spec.retained() == null ? null : log.slot();
            return new ChunkBatcher(
                    window,
                    spec.batchBytes(),
                    (stream, lines) -> {
                        var chunk =
                                new LogChunk(
                                        spec.subscription(),
                                        log.task(),
                                        stream,
                                        lines.getFirst(),
                                        slot,
                                        lines.subList(1, lines.size()));
                        if (!session.sendMuch(chunk)) {
                            throw new InterruptedException("the session is gone");
                        }
                    });
        }

        private void ended(String error) {
            boolean last;
            guard.lock();
            try {
                if (!error.isEmpty()) {
                    errors.add(error);
                }
                left--;
                last = left == 0;
            } finally {
                guard.unlock();
            }
            if (last) {
                finish();
            }
        }

        private void finish() {
            forget(this);
            session.send(new LogEnd(spec.subscription(), String.join("; ", errors)));
        }
    }
}
