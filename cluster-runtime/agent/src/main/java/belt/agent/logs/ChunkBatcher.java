package belt.agent.logs;

import belt.api.LogMessage.LogChunk;
import belt.core.Bytes;
import belt.core.Deadline;
import belt.engine.LogQuery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

/// Collects the lines of one log, because a message for each would keep the leader's dispatcher busy. The lock guards all state,
/// and is held while a batch is sent, which keeps the batches in order.
final class ChunkBatcher implements LogQuery.Sink {
    private static final Duration MAX_DELAY = Duration.ofMillis(10);

    interface Output {
        /// @param lines at least one
        void send(int stream, List<Bytes> lines) throws InterruptedException;
    }

    private final SendWindow window;
    private final int maxBytes;
    private final Output out;
    private final ReentrantLock lock = new ReentrantLock();
    private final List<Bytes> lines = new ArrayList<>();
    private int stream;
    private int bytes;
    private boolean timerRunning;

    /// @param maxBytes a batch is sent as soon as its lines cost this much
    ChunkBatcher(SendWindow window, int maxBytes, Output out) {
        this.window = window;
        this.maxBytes = maxBytes;
        this.out = out;
    }

    /// Returns once the reader has ended and its lines are sent, also if it fails. An interrupt discards the lines that are held.
    void copy(LogRange.Reader reader) throws InterruptedException {
        try {
            reader.read(this);
            flush();
        } catch (RuntimeException e) {
            flush();
            throw e;
        } finally {
            discard();
        }
    }

    @Override
    public void line(int lineStream, byte[] data) throws InterruptedException {
        int cost = LogChunk.costOfLine(data.length);
        window.acquire(cost);
        lock.lockInterruptibly();
        try {
            if (lineStream != stream) {
                flush();
            }
            stream = lineStream;
            lines.add(Bytes.of(data));
            bytes += cost;
            // The leader opens the window again only for lines that it has received.
            if (bytes >= maxBytes || !window.awaitOpen(Duration.ZERO)) {
                flush();
            } else if (!timerRunning) {
                timerRunning = true;
                Thread.ofVirtual().name("log batch").start(this::flushLater);
            }
        } finally {
            lock.unlock();
        }
    }

    private void flushLater() {
        try {
            Deadline.in(MAX_DELAY).pause(MAX_DELAY);
            lock.lockInterruptibly();
            try {
                timerRunning = false;
                flush();
            } finally {
                lock.unlock();
            }
        } catch (InterruptedException _) {
            // The session is gone, which also ends the subscription.
        }
    }

    private void flush() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            if (!lines.isEmpty()) {
                List<Bytes> batch = List.copyOf(lines);
                discard();
                out.send(stream, batch);
            }
        } finally {
            lock.unlock();
        }
    }

    private void discard() {
        lock.lock();
        try {
            lines.clear();
            bytes = 0;
        } finally {
            lock.unlock();
        }
    }
}
