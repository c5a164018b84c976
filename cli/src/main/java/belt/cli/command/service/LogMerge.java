package belt.cli.command.service;

import belt.client.LogClient;
import belt.client.LogStream;
import belt.core.Deadline;
import belt.model.LineTimestamp;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/// Puts the lines of many tasks into the order of their timestamps, and applies a query's `until` and `tail` to them. The lines of one task
/// keep their order even if its clock went back. Thread-safe.
///
/// Nodes send their logs concurrently, so the order of the backlog is known only at its end. Later lines wait for one or two ticks.
final class LogMerge implements AutoCloseable {
    private static final long MAX_BYTES = 32 << 20;
    private static final Duration TICK = Duration.ofMillis(100);
    private static final Duration QUIET_TIME = Duration.ofMillis(500);

    /// After this time, only lines that look old prolong the backlog.
    private static final Duration BACKLOG_TIMEOUT = Duration.ofSeconds(3);

    private static final Duration MAX_WAIT = Duration.ofMinutes(1);

    /// A task whose timestamps advance this far within {@link #QUIET_TIME} is sending old lines, unless they are later than the request.
    private static final Duration LEAP = Duration.ofSeconds(2);

    private static final int MAX_BATCH_CHARS = 16 << 10;

    record Printed(String taskId, String text) {}

    interface Output {
        /// @param lines of one stream, so that they need only one write
        /// @return false if no more lines are wanted
        boolean print(boolean error, List<Printed> lines);
    }

    private static final class Task {
        final String id;
        final int index;

        /// The lines of its replica's backlog that are held.
        final AtomicLong replicaLines;

        Instant latest = Instant.MIN;
        Instant lastLeap = Instant.MIN;

        Task(String id, int index, AtomicLong replicaLines) {
            this.id = id;
            this.index = index;
            this.replicaLines = replicaLines;
        }
    }

    private final LogClient.Query query;
    private final Instant backlogEnd;
    private final Output output;
    private final LineSorter sorter;
    private final List<Task> tasks = new ArrayList<>();
    private final Map<String, Task> byId = new HashMap<>();
    private final Map<String, AtomicLong> replicas = new HashMap<>();
    private long received;
    private boolean leapt;
    private boolean released;
    private Instant newest = Instant.MIN;
    private volatile boolean open = true;

    /// @param now when following, `tail` does not apply to later lines
    LogMerge(LogClient.Query query, Instant now, Output output) {
        this(
                query,
                now,
                output,
                new LineSorter(Path.of(System.getProperty("java.io.tmpdir")), MAX_BYTES));
    }

    LogMerge(LogClient.Query query, Instant now, Output output, LineSorter sorter) {
        this.query = query;
        this.backlogEnd = query.follow() ? now : Instant.MAX;
        this.output = output;
        this.sorter = sorter;
    }

    /// @param replica the tasks with the same value share a tail
    /// @param line with its timestamp
    synchronized void add(String replica, LogStream.Line line) {
        Task task = byId.computeIfAbsent(line.taskId(), id -> newTask(id, replica));
        Optional<LineTimestamp> stamp = LineTimestamp.find(line.text());
        Instant time = stamp.map(LineTimestamp::time).orElse(task.latest);
        Instant until = query.until();
        if (!open || (until != null && time.isAfter(until))) {
            return;
        }
        advance(task, time);
        int skip = query.timestamps() ? 0 : stamp.map(LineTimestamp::length).orElse(0);
        sorter.add(
                new LineSorter.Line(
                        task.latest,
                        received++,
                        task.index,
                        line.error(),
                        line.text().substring(skip)));
        if (countsForTail(task.latest)) {
            task.replicaLines.incrementAndGet();
        }
        if (sorter.isFull() && released) {
            printUpTo(Instant.MAX);
        } else if (sorter.isFull()) {
            sorter.spill();
        }
    }

    private Task newTask(String id, String replica) {
        var task =
                new Task(
                        id, tasks.size(), replicas.computeIfAbsent(replica, _ -> new AtomicLong()));
        tasks.add(task);
        return task;
    }

    private void advance(Task task, Instant time) {
        task.latest = time.isAfter(task.latest) ? time : task.latest;
        newest = task.latest.isAfter(newest) ? task.latest : newest;
        if (time.isBefore(backlogEnd) && time.isAfter(task.lastLeap.plus(LEAP))) {
            task.lastLeap = time;
            leapt = true;
        }
    }

    /// With a tail of 0, the nodes send no backlog.
    private boolean countsForTail(Instant time) {
        return !released && query.tail() > 0 && time.isBefore(backlogEnd);
    }

    /// Prints all lines that are held, which ends the backlog.
    synchronized void release() {
        printUpTo(Instant.MAX);
        released = true;
    }

    private synchronized void printUpTo(Instant limit) {
        var batch = new ArrayList<Printed>();
        int chars = 0;
        boolean error = false;
        while (open && !Thread.currentThread().isInterrupted()) {
            LineSorter.Line line = sorter.poll(limit);
            if (line == null) {
                break;
            }
            Task task = tasks.get(line.task());
            if (countsForTail(line.time()) && task.replicaLines.getAndDecrement() > query.tail()) {
                continue;
            }
            if (line.error() != error || chars > MAX_BATCH_CHARS) {
                print(error, batch);
                chars = 0;
                error = line.error();
            }
            batch.add(new Printed(task.id, line.text()));
            chars += line.text().length() + 1;
        }
        print(error, batch);
    }

    private void print(boolean error, List<Printed> batch) {
        if (open && !batch.isEmpty() && !output.print(error, List.copyOf(batch))) {
            open = false;
        }
        batch.clear();
    }

    /// Prints the backlog and then the lines that follow, until the merge is closed.
    void follow() throws InterruptedException {
        awaitBacklog();
        release();
        for (Instant due = Instant.MIN; open; due = takeNewest()) {
            Deadline.in(TICK).pause(TICK);
            printUpTo(due);
        }
    }

    /// A followed log does not mark the end of its backlog, so the first pause counts as that.
    private void awaitBacklog() throws InterruptedException {
        Deadline usual = Deadline.in(query.tail() == 0 ? Duration.ZERO : BACKLOG_TIMEOUT);
        Deadline limit = Deadline.in(query.tail() == 0 ? Duration.ZERO : MAX_WAIT);
        long before = received();
        while (limit.pause(QUIET_TIME) && open) {
            long after = received();
            if (!takeLeap() && (usual.passed() || (after > 0 && after == before))) {
                return;
            }
            before = after;
        }
    }

    private synchronized long received() {
        return received;
    }

    private synchronized boolean takeLeap() {
        boolean result = leapt;
        leapt = false;
        tasks.forEach(task -> task.lastLeap = task.latest);
        return result;
    }

    private synchronized Instant takeNewest() {
        Instant result = newest;
        newest = Instant.MIN;
        return result;
    }

    synchronized boolean isReleased() {
        return released;
    }

    /// False once the output wants no more lines.
    boolean isOpen() {
        return open;
    }

    /// Discards the lines that are held.
    @Override
    public void close() {
        open = false; // ends a long release, which has the monitor
        synchronized (this) {
            sorter.close();
        }
    }
}
