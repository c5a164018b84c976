package belt.agent.logs;

import belt.agent.problem.AgentProblem;
import belt.core.BeltException;
import belt.core.RandomId;
import belt.engine.LogQuery;
import belt.model.ServiceId;
import belt.model.TaskId;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The logs of a node's removed tasks, within a maximum age and a total size. When space is short, the service that uses the most loses its
/// oldest log. The monitor guards the index and the names in the directory; files are written and read without it.
public final class LogArchive implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LogArchive.class);

    static final Duration MAX_AGE = Duration.ofDays(7);
    private static final long MAX_BYTES = 1L << 30;
    private static final long BLOCK_BYTES = 4 << 10;

    /// Bounds the memory of the index during a crash loop.
    private static final int MAX_LOGS = 20_000;

    private static final Comparator<Entry> OLDEST_FIRST =
            Comparator.comparing((Entry entry) -> entry.log().last())
                    .thenComparing(entry -> entry.log().id());

    private record Entry(ArchivedLog log, long diskBytes) {}

    private final Path directory;
    private final InstantSource clock;
    private final LongUnaryOperator budget;
    private final Map<String, Entry> byId = new HashMap<>();
    private final Map<ServiceId, NavigableSet<Entry>> byService = new HashMap<>();
    private long usedBytes;
    private boolean closed;
    private volatile Set<ServiceId> services = Set.of();

    public LogArchive(Path directory, InstantSource clock) {
        this(
                directory,
                clock,
                used ->
                        budgetBytes(
                                directory.toFile().getTotalSpace(),
                                directory.toFile().getUsableSpace() + used));
    }

    /// @param budget gives the bytes that the archive may use from those that it uses
    LogArchive(Path directory, InstantSource clock, LongUnaryOperator budget) {
        this.directory = directory;
        this.clock = clock;
        this.budget = budget;
    }

    /// @param freeBytes what would be free without the archive
    static long budgetBytes(long diskBytes, long freeBytes) {
        return Math.min(MAX_BYTES, Math.min(diskBytes / 50, freeBytes / 4));
    }

    /// Reads the index, and deletes what an interrupted writer has left.
    synchronized void open() {
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(Files.createDirectories(directory))) {
            for (Path file : files) {
                Optional<ArchivedLog> log = ArchivedLog.parse(String.valueOf(file.getFileName()));
                if (log.isPresent()) {
                    index(log.get(), Files.size(file));
                } else {
                    delete(file);
                }
            }
        } catch (IOException e) {
            LOG.warn("cannot read the retained logs in {}: {}", directory, e.toString());
        }
        trim();
    }

    /// Lines before this time are not kept.
    Instant horizon() {
        return clock.instant().minus(MAX_AGE);
    }

    synchronized ArchiveWriter newWriter() throws IOException {
        Files.createDirectories(directory);
        long maxBytes = budget.applyAsLong(usedBytes) / 4;
        if (maxBytes < BLOCK_BYTES) {
            throw new IOException("the disk of " + directory + " is full");
        }
        return new ArchiveWriter(directory.resolve(RandomId.next() + ".new"), maxBytes);
    }

    /// Takes the file of a finished writer. It replaces an earlier copy of the same log.
    synchronized void add(ArchivedLog log, Path file) throws IOException {
        if (ArchivedLog.parse(log.fileName()).isEmpty()) {
            throw new IOException("'" + log.fileName() + "' cannot be the name of a log");
        }
        if (!closed) {
            long bytes = Files.size(file);
            Files.move(file, directory.resolve(log.fileName()), StandardCopyOption.ATOMIC_MOVE);
            index(log, bytes);
            trim();
        }
    }

    private void index(ArchivedLog log, long fileBytes) {
        Entry earlier = byId.get(log.id());
        if (earlier != null && earlier.log().equals(log)) {
            unindex(earlier);
        } else if (earlier != null) {
            remove(earlier);
        }
        var entry = new Entry(log, Math.ceilDiv(fileBytes, BLOCK_BYTES) * BLOCK_BYTES);
        byId.put(log.id(), entry);
        byService.computeIfAbsent(log.service(), _ -> new TreeSet<>(OLDEST_FIRST)).add(entry);
        usedBytes += entry.diskBytes();
    }

    /// Enforces the limits.
    synchronized void trim() {
        if (closed) {
            return;
        }
        Instant horizon = horizon();
        byId.values().stream()
                .filter(entry -> entry.log().last().isBefore(horizon))
                .toList()
                .forEach(this::remove);
        shrinkTo(budget.applyAsLong(usedBytes));
        services = Set.copyOf(byService.keySet());
    }

    private void shrinkTo(long limitBytes) {
        long minBytes = limitBytes / MAX_LOGS;
        var shares = new HashMap<ServiceId, Long>();
        byId.values()
                .forEach(entry ->
                        shares.merge(
                                entry.log().service(),
                                Math.max(minBytes, entry.diskBytes()),
                                Long::sum));
        long total = shares.values().stream().mapToLong(Long::longValue).sum();
        while (total > limitBytes) {
            ServiceId largest =
                    Collections.max(shares.entrySet(), Map.Entry.comparingByValue()).getKey();
            Entry oldest = entriesOf(largest).getFirst();
            long freed = Math.max(minBytes, oldest.diskBytes());
            remove(oldest);
            shares.merge(largest, -freed, Long::sum);
            total -= freed;
        }
    }

    synchronized void discard(ServiceId service) {
        if (!closed) {
            List.copyOf(entriesOf(service)).forEach(this::remove);
            services = Set.copyOf(byService.keySet());
        }
    }

    private NavigableSet<Entry> entriesOf(ServiceId service) {
        return byService.getOrDefault(service, Collections.emptyNavigableSet());
    }

    private void remove(Entry entry) {
        unindex(entry);
        delete(directory.resolve(entry.log().fileName()));
    }

    private void unindex(Entry entry) {
        byId.remove(entry.log().id());
        usedBytes -= entry.diskBytes();
        NavigableSet<Entry> others = entriesOf(entry.log().service());
        others.remove(entry);
        if (others.isEmpty()) {
            byService.remove(entry.log().service());
        }
    }

    private static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            LOG.warn("cannot delete the retained log {}: {}", file, e.toString());
        }
    }

    /// Those that have logs here. Does not block.
    Set<ServiceId> services() {
        return services;
    }

    /// The newest first.
    synchronized List<ArchivedLog> list(ServiceId service) {
        return entriesOf(service).reversed().stream().map(Entry::log).toList();
    }

    synchronized Optional<ArchivedLog> find(String id) {
        return Optional.ofNullable(byId.get(id)).map(Entry::log);
    }

    synchronized Optional<ArchivedLog> findOf(TaskId task) {
        return byId.values().stream()
                .map(Entry::log)
                .filter(log -> log.task().equals(task))
                .findAny();
    }

    /// Sends nothing if the log has just been deleted.
    void read(ArchivedLog log, LogQuery query, LogQuery.Sink sink) throws InterruptedException {
        try {
            new LogRange(null, query.tail(), sink).copy(range -> readFile(log, query, range));
        } catch (BeltException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException("reading " + log.fileName());
            }
            throw e;
        }
    }

    private void readFile(ArchivedLog log, LogQuery query, LogQuery.Sink sink)
            throws InterruptedException {
        try {
            log.read(directory, query, sink);
        } catch (NoSuchFileException _) {
            LOG.debug("the retained log of task {} was deleted before it was read", log.task());
        } catch (IOException e) {
            throw new BeltException.OperationFailed(
                    AgentProblem.JOURNAL_UNUSABLE,
                    "cannot read " + directory.resolve(log.fileName()) + ": " + e.getMessage(),
                    e);
        }
    }

    /// The directory does not change after this call.
    @Override
    public synchronized void close() {
        closed = true;
    }
}
