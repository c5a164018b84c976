package belt.agent.logs;

import belt.agent.task.HeldLog;
import belt.agent.task.LogKeeper;
import belt.agent.timer.Timer;
import belt.api.LogMessage;
import belt.api.Message;
import belt.api.TaskMessage.AssignedTask;
import belt.core.BeltException;
import belt.engine.LogQuery;
import belt.model.ServiceId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Copies the logs of removed tasks into the archive, and tells the leader which services have logs on this node. The monitor guards that
/// report, and is taken before the task table's lock.
public final class LogRetention implements LogKeeper, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LogRetention.class);

    /// Short, because the archive also has to shrink when the disk fills up.
    private static final Duration TRIM_INTERVAL = Duration.ofMinutes(1);

    private static final int CONCURRENT_COPIES = 2;

    /// A log can be of any size, and an engine waits for a remote log server even to read its own cache.
    static final Duration WHOLE_TIMEOUT = Duration.ofSeconds(30);

    /// Short, because the services of a volume are stopped while it is handed over.
    static final Duration END_TIMEOUT = Duration.ofSeconds(3);

    private static final int END_LINES = 10_000;

    private enum Result {
        SETTLED,
        PARTIAL,
        TIMED_OUT
    }

    private final LogArchive archive;
    private final Supplier<Set<ServiceId>> withTasks;
    private final Consumer<Message> leader;
    private final Timer timer;
    private final Semaphore copies = new Semaphore(CONCURRENT_COPIES, true);

    /// Removed services that may still have tasks here.
    private final Set<ServiceId> discarded = ConcurrentHashMap.newKeySet();

    private @Nullable Set<ServiceId> reported;
    private volatile Timer.@Nullable Planned nextTrim;
    private volatile boolean closed;

    /// @param withTasks the services that have tasks on this node
    public LogRetention(
            LogArchive archive,
            Supplier<Set<ServiceId>> withTasks,
            Consumer<Message> leader,
            Timer timer) {
        this.archive = archive;
        this.withTasks = withTasks;
        this.leader = leader;
        this.timer = timer;
    }

    public void start() {
        archive.open();
        planTrim();
    }

    private void planTrim() {
        if (!closed) {
            nextTrim =
                    timer.after(
                            TRIM_INTERVAL,
                            () -> {
                                planTrim();
                                inBackground(archive::trim);
                            });
        }
    }

    private void inBackground(Runnable change) {
        Thread.ofVirtual()
                .name("retained logs")
                .start(() -> {
                    change.run();
                    tasksChanged();
                });
    }

    @Override
    public boolean keep(HeldLog log) throws InterruptedException {
        if (!isWanted(log)) {
            return true;
        }
        copies.acquire();
        try {
            Result whole = copyWithin(WHOLE_TIMEOUT, log, -1);
            if (whole == Result.TIMED_OUT) {
                keepEnd(log);
            }
            return whole != Result.PARTIAL;
        } finally {
            copies.release();
        }
    }

    /// Keeps the last lines of a log that is about to be deleted, without waiting for other copies.
    public void keepEnd(HeldLog log) throws InterruptedException {
        copyWithin(END_TIMEOUT, log, END_LINES);
    }

    /// No failure, such as a full disk, may keep a container from being removed.
    private Result copyWithin(Duration limit, HeldLog log, long tail) throws InterruptedException {
        var copy =
                new FutureTask<>(
                        () -> !isWanted(log) || !log.controller().ownsLog() || copy(log, tail));
        Timer.Planned timeout = timer.after(limit, () -> copy.cancel(true));
        Thread.ofVirtual().name("retain log " + log.work().id()).start(copy);
        try {
            return copy.get() ? Result.SETTLED : Result.PARTIAL;
        } catch (CancellationException _) {
            LOG.warn(
                    "the log of task {} was not read within {} s",
                    log.work().name(),
                    limit.toSeconds());
            return Result.TIMED_OUT;
        } catch (ExecutionException e) {
            if (isWanted(log)) {
                LOG.warn(
                        "cannot retain the log of task {}: {}",
                        log.work().name(),
                        String.valueOf(e.getCause()));
            }
            return e.getCause() instanceof BeltException ? Result.PARTIAL : Result.SETTLED;
        } finally {
            timeout.cancel();
            copy.cancel(true);
        }
    }

    private boolean isWanted(HeldLog log) {
        return !closed && !discarded.contains(log.work().task().serviceId());
    }

    private boolean copy(HeldLog log, long tail) throws IOException, InterruptedException {
        AssignedTask task = log.work().task();
        try (ArchiveWriter writer = archive.newWriter()) {
            boolean complete = read(log, tail, writer);
            Optional<ArchivedLog> copy =
                    writer.finish(task.serviceId(), task.id(), task.slot(), log.id());
            if (copy.isPresent()) {
                archive.add(copy.get(), writer.file());
            }
            if (discarded.contains(task.serviceId())) {
                archive.discard(task.serviceId()); // the order may have overtaken this copy
            }
            return complete;
        }
    }

    /// @return false if only a part could be read, or none, as with some log drivers
    private boolean read(HeldLog log, long tail, ArchiveWriter writer) throws InterruptedException {
        try {
            log.controller()
                    .logs(
                            new LogQuery(false, true, true, true, archive.horizon(), tail),
                            (stream, data) -> write(log, writer, stream, data));
            return true;
        } catch (BeltException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException("reading the log of " + log.work().name());
            }
            LOG.info(
                    "cannot read all of the log of task {}: {}", log.work().name(), e.getMessage());
            return false;
        }
    }

    private void write(HeldLog log, ArchiveWriter writer, int stream, byte[] data)
            throws InterruptedException {
        if (Thread.interrupted() || !isWanted(log)) {
            throw new InterruptedException("retaining the log of " + log.work().name());
        }
        try {
            writer.write(stream, data);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Deletes the logs of a removed service. Does not block.
    public void discard(ServiceId service) {
        discarded.add(service);
        inBackground(() -> archive.discard(service));
    }

    /// A session has begun. Its leader repeats the orders for the services that it does not know.
    public synchronized void connected() {
        discarded.clear();
        reported = null;
        tasksChanged();
    }

    @Override
    public synchronized void tasksChanged() {
        // Tasks first: a log enters the archive before its task leaves the table.
        var services = new HashSet<>(withTasks.get());
        discarded.retainAll(services);
        services.addAll(archive.services());
        if (!closed && !services.equals(reported)) {
            reported = services;
            leader.accept(new LogMessage.LogInventory(List.copyOf(services)));
        }
    }

    /// No more logs are retained or deleted after this call.
    @Override
    public void close() {
        closed = true;
        Timer.Planned planned = nextTrim;
        if (planned != null) {
            planned.cancel();
        }
        archive.close();
    }
}
