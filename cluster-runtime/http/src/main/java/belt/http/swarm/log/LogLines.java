package belt.http.swarm.log;

import belt.model.LineTimestamp;
import belt.model.LogOrigin;
import belt.model.ServiceId;
import belt.model.TaskId;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Converts chunks of tasks' logs to Docker's stream: one frame per line, with its origin if details are requested.
/// Chunks are accepted without waiting and buffered until the client reads them. Nodes pause while the client is behind.
/// The buffer also has a limit, at which the stream ends with an error.
final class LogLines implements LogSource.Sink {
    private static final int KEPT_BYTES = 16 << 20;
    private static final int PAUSE_BYTES = 1 << 20;
    private static final int IN_TRANSIT_BYTES = 4 << 20;
    private static final int WRITE_BYTES = 32 << 10;
    private static final int MAX_LINE_BYTES = 1 << 20;
    private static final int SYSTEM_ERROR = 3;
    private static final int MAX_REASONS = 30;
    private static final byte[] UNCHANGED =
            (LogOrigin.UNCHANGED + " ").getBytes(StandardCharsets.UTF_8);

    /// Which lines state their origin.
    enum Details {
        NONE,
        ALL,

        /// Those whose origin differs from the previous line's. The origin is several times as long as a typical line.
        CHANGED
    }

    private record Origin(TaskId task, int stream) {}

    private record PartialLine(LogOrigin writer, ByteArrayOutputStream bytes) {}

    private final ServiceId service;
    private final Details details;
    private final boolean timestamps;
    private final boolean raw;
    private final LongSupplier shareBytes;
    private final Map<Origin, PartialLine> unfinished = new HashMap<>();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition arrived = lock.newCondition();
    private final Deque<byte[]> ready = new ArrayDeque<>();
    private final List<IntConsumer> paused = new ArrayList<>();
    private long readyBytes;
    private @Nullable LogOrigin lastWriter;
    private byte[] lastAttributes = {};
    private boolean ended;

    /// @param raw whether the task has a terminal: then the output is not framed
    LogLines(ServiceId service, Details details, boolean timestamps, boolean raw) {
        this(service, details, timestamps, raw, () -> KEPT_BYTES);
    }

    /// @param shareBytes how much may be buffered and in transit
    LogLines(
            ServiceId service,
            Details details,
            boolean timestamps,
            boolean raw,
            LongSupplier shareBytes) {
        this.shareBytes = shareBytes;
        this.service = service;
        this.details = details;
        this.timestamps = timestamps;
        this.raw = raw;
    }

    @Override
    public void chunk(LogOrigin writer, int stream, byte[] data) {
        lock.lock();
        try {
            if (ended) {
                return;
            }
            if (readyBytes + data.length > KEPT_BYTES) {
                finish(List.of("the reader is too slow"));
                return;
            }
            split(new Origin(writer.task(), stream), writer, data);
            arrived.signalAll();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void whenReady(IntConsumer grant) {
        lock.lock();
        try {
            paused.add(grant);
        } finally {
            lock.unlock();
        }
        resumeIfCaughtUp();
    }

    private void resumeIfCaughtUp() {
        long share = shareBytes.getAsLong();
        List<IntConsumer> grants;
        lock.lock();
        try {
            if (readyBytes > Math.min(PAUSE_BYTES, share / 4)) {
                return;
            }
            grants = List.copyOf(paused);
            paused.clear();
        } finally {
            lock.unlock();
        }
        grants.forEach(grant -> grant.accept((int) Math.min(IN_TRANSIT_BYTES, share / 2)));
    }

    private void split(Origin origin, LogOrigin writer, byte[] data) {
        if (raw) {
            keep(data);
            return;
        }
        ByteArrayOutputStream line =
                unfinished
                        .computeIfAbsent(
                                origin, _ -> new PartialLine(writer, new ByteArrayOutputStream()))
                        .bytes();
        // The engine repeats the timestamp for each part of a long line.
        int from =
                timestamps && line.size() > 0
                        ? LineTimestamp.find(data).map(LineTimestamp::length).orElse(0)
                        : 0;
        for (int i = from; i < data.length; i++) {
            if (data[i] == '\n') {
                line.write(data, from, i + 1 - from);
                from = i + 1;
                keep(frame(origin.stream(), withDetails(writer, line.toByteArray())));
                line.reset();
            }
        }
        line.write(data, from, data.length - from);
        if (line.size() == 0 || line.size() >= MAX_LINE_BYTES) {
            flush(origin);
        }
    }

    /// Sends the last line of a task that ended without a newline.
    void flush(TaskId task) {
        lock.lock();
        try {
            flush(new Origin(task, 1));
            flush(new Origin(task, 2));
            arrived.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void flush(Origin origin) {
        PartialLine rest = unfinished.remove(origin);
        if (rest != null && rest.bytes().size() > 0) {
            keep(frame(origin.stream(), withDetails(rest.writer(), rest.bytes().toByteArray())));
        }
    }

    private void keep(byte[] bytes) {
        ready.add(bytes);
        readyBytes += bytes.length;
    }

    /// `2026-… node=…,service=…,task=… text`: the time stays first.
    private byte[] withDetails(LogOrigin writer, byte[] line) {
        if (details == Details.NONE) {
            return line;
        }
        int head = timestamps ? LineTimestamp.find(line).map(LineTimestamp::length).orElse(0) : 0;
        byte[] middle = attributes(writer);
        return ByteBuffer.allocate(line.length + middle.length)
                .put(line, 0, head)
                .put(middle)
                .put(line, head, line.length - head)
                .array();
    }

    private byte[] attributes(LogOrigin writer) {
        if (writer.equals(lastWriter)) {
            return details == Details.CHANGED ? UNCHANGED : lastAttributes;
        }
        String text =
                pair("com.docker.swarm.node.id", writer.node().value())
                        + ","
                        + pair("com.docker.swarm.service.id", service.value())
                        + ","
                        + pair("com.docker.swarm.task.id", writer.task().value())
                        + (writer.slot() == null ? "" : ",belt.slot=" + writer.slot())
                        + " ";
        lastWriter = writer;
        lastAttributes = text.getBytes(StandardCharsets.UTF_8);
        return lastAttributes;
    }

    private static String pair(String name, String value) {
        return name + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8);
    }

    private static byte[] frame(int stream, byte[] payload) {
        return ByteBuffer.allocate(8 + payload.length)
                .put((byte) stream)
                .put(new byte[3])
                .putInt(payload.length)
                .put(payload)
                .array();
    }

    @Override
    public void end(List<String> missing) {
        lock.lock();
        try {
            finish(missing);
        } finally {
            lock.unlock();
        }
    }

    long heldBytes() {
        lock.lock();
        try {
            return readyBytes;
        } finally {
            lock.unlock();
        }
    }

    /// Discards what has not been sent, and ends the stream as incomplete.
    void abort(String reason) {
        lock.lock();
        try {
            ready.clear();
            readyBytes = 0;
            unfinished.clear();
            paused.clear();
            ended = false;
            finish(List.of(reason));
        } finally {
            lock.unlock();
        }
    }

    private void finish(List<String> missing) {
        if (ended) {
            return;
        }
        ended = true;
        List.copyOf(unfinished.keySet()).forEach(this::flush);
        if (!missing.isEmpty()) {
            String text =
                    "Error grabbing logs: rpc error: code = Unknown desc = warning: incomplete log"
                            + " stream. some logs could not be retrieved for the following reasons: "
                            + String.join(
                                    ", ", missing.subList(0, Math.min(missing.size(), MAX_REASONS)))
                            + (missing.size() > MAX_REASONS
                                    ? ", and " + (missing.size() - MAX_REASONS) + " more"
                                    : "")
                            + "\n";
            byte[] line = text.getBytes(StandardCharsets.UTF_8);
            keep(raw ? line : frame(SYSTEM_ERROR, line));
        }
        arrived.signalAll();
    }

    /// Copies the stream until its end.
    void copyTo(OutputStream out) throws IOException, InterruptedException {
        copyTo(out, Duration.ofNanos(Long.MAX_VALUE));
    }

    /// @param silence the stream ends as incomplete if no node sends anything for this long
    void copyTo(OutputStream out, Duration silence) throws IOException, InterruptedException {
        for (byte[] next = take(silence); next != null; next = take(silence)) {
            resumeIfCaughtUp();
            out.write(next);
        }
    }

    private byte @Nullable [] take(Duration silence) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (ready.isEmpty() && !ended) {
                if (!arrived.await(silence.toNanos(), TimeUnit.NANOSECONDS)) {
                    finish(
                            List.of(
                                    "the remaining nodes sent nothing for "
                                            + silence.toSeconds()
                                            + " s"));
                }
            }
            if (ready.isEmpty()) {
                return null;
            }
            // Each write costs an HTTP chunk, a TLS record and a system call.
            var batch = new ByteArrayOutputStream((int) Math.min(readyBytes, 2 * WRITE_BYTES));
            while (!ready.isEmpty() && batch.size() < WRITE_BYTES) {
                batch.writeBytes(ready.remove());
            }
            readyBytes -= batch.size();
            return batch.toByteArray();
        } finally {
            lock.unlock();
        }
    }
}
