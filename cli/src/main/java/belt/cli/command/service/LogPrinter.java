package belt.cli.command.service;

import belt.client.ClientProblem;
import belt.client.ClusterClient;
import belt.client.LogClient;
import belt.client.LogStream;
import belt.client.NodeSummary;
import belt.client.Read;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.Fanout;
import belt.core.NameRanges;
import belt.core.Outcome;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Prints the logs of a task or of several services, each line with the name of its task.
public final class LogPrinter {
    private static final Duration LIST_INTERVAL = Duration.ofSeconds(2);

    private final ClusterClient client;
    private final LogClient.Query query;
    private final boolean prefixed;
    private final PrintStream out;
    private final PrintStream err;
    private final Set<String> hiddenTasks = ConcurrentHashMap.newKeySet();
    private final LogPrefixes prefixes;

    public LogPrinter(
            ClusterClient client,
            LogClient.Query query,
            boolean prefixed,
            PrintStream out,
            PrintStream err) {
        this.client = client;
        this.prefixes = new LogPrefixes(client);
        this.query = query;
        this.prefixed = prefixed;
        this.out = out;
        this.err = err;
    }

    public void hideTasks(Set<String> ids) {
        hiddenTasks.addAll(ids);
    }

    public void printTask(String id) {
        print(client.logs().task(id, query));
    }

    /// Looks up the names of tasks before their logs are printed.
    ///
    /// @param tasks includes those of these services
    public void prepare(List<ServiceSummary> services, Read tasks) {
        if (prefixed) {
            prefixes.prepare(services, tasks);
        }
    }

    public void printService(ServiceSummary service) {
        print(client.logs().service(service.id(), query));
    }

    /// @param later called repeatedly while following, so that new services appear too
    public void printServices(List<ServiceSummary> services, Supplier<List<ServiceSummary>> later)
            throws InterruptedException {
        printServices(services, later, () -> false);
    }

    /// @param finished ends following, after one more interval for the last lines
    public void printServices(Supplier<List<ServiceSummary>> services, Deadline.Condition finished)
            throws InterruptedException {
        printServices(services.get(), services, finished);
    }

    private void printServices(
            List<ServiceSummary> services,
            Supplier<List<ServiceSummary>> later,
            Deadline.Condition finished)
            throws InterruptedException {
        if (query.follow()) {
            follow(services, later, finished);
            return;
        }
        var failures = new ArrayList<BeltException.OperationFailed>();
        client.logs()
                .services(
                        services.stream().map(ServiceSummary::id).toList(),
                        withTimestamps(),
                        log -> {
                            try {
                                printInOrder(
                                        log.get(),
                                        new LogBacklog(query.timestamps(), this::printLine));
                            } catch (BeltException.OperationFailed e) {
                                failures.add(
                                        e); // an unavailable node must not hide the logs of other
                                // services
                            }
                        });
        if (!failures.isEmpty()) {
            throw failures.getLast();
        }
    }

    private void follow(
            List<ServiceSummary> first,
            Supplier<List<ServiceSummary>> later,
            Deadline.Condition finished)
            throws InterruptedException {
        var streams = new HashMap<String, LogStream>();
        var backlogs = new ArrayList<LogBacklog>();
        // a result of true means that a stream has ended
        var readers = new ExecutorCompletionService<Boolean>(Thread::startVirtualThread);
        try {
            int ended = 0;
            boolean last;
            do {
                last = finished.holds();
                for (LogStream log : openNew(streams.isEmpty() ? first : later.get(), streams)) {
                    var backlog = new LogBacklog(query.timestamps(), this::printLine);
                    backlogs.add(backlog);
                    var _ = readers.submit(() -> printInOrder(log, backlog), true);
                    var _ =
                            readers.submit(() -> {
                                backlog.releaseWhenQuiet();
                                return false;
                            });
                }
                Future<Boolean> reader =
                        readers.poll(LIST_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
                while (reader != null && !reader.get()) {
                    reader = readers.poll(LIST_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
                }
                if (reader != null) {
                    ended++;
                }
            } while (!last && ended < streams.size() && !out.checkError());
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause
                    ? cause
                    : new IllegalStateException(e);
        } finally {
            streams.values().forEach(LogStream::close);
            backlogs.forEach(LogBacklog::release);
        }
    }

    /// Opens the logs that are not open yet, concurrently because each needs its own connection.
    ///
    /// @param streams by service ID; receives the new ones even if another fails
    private List<LogStream> openNew(List<ServiceSummary> services, Map<String, LogStream> streams)
            throws InterruptedException {
        List<Fanout.Job<LogStream>> jobs =
                services.stream()
                        .map(ServiceSummary::id)
                        .filter(id -> !streams.containsKey(id))
                        .map(id ->
                                new Fanout.Job<>(
                                        id, () -> client.logs().service(id, withTimestamps())))
                        .toList();
        var opened = new ArrayList<LogStream>();
        var failures = new ArrayList<BeltException>();
        for (Outcome<LogStream> outcome :
                new Fanout(ClusterClient.MAX_CONCURRENT_REQUESTS).run(jobs)) {
            switch (outcome) {
                case Outcome.Done(var id, var log) -> {
                    streams.put(id, log);
                    opened.add(log);
                }
                case Outcome.Failed(_, var problem) -> failures.add(problem);
            }
        }
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
        return opened;
    }

    private LogClient.Query withTimestamps() {
        return new LogClient.Query(query.tail(), query.follow(), query.since(), true);
    }

    private void printInOrder(LogStream log, LogBacklog backlog) {
        try {
            read(log, backlog::add);
        } finally {
            backlog.release();
        }
    }

    private void print(LogStream log) {
        read(log, this::printLine);
    }

    private void read(LogStream log, Consumer<LogStream.Line> consumer) {
        try (log) {
            for (var line = log.next(); line.isPresent(); line = log.next()) {
                consumer.accept(line.get());
                if ((line.get().error() ? err : out).checkError()) {
                    return; // the reader of a pipe has exited
                }
            }
        } catch (BeltException.OperationFailed e) {
            throw log.findGaps().map(gaps -> withNodeNames(gaps, e)).orElse(e);
        }
    }

    /// The exit code remains Docker's.
    private BeltException withNodeNames(LogStream.Gaps gaps, BeltException failure) {
        var ids = new HashSet<>(gaps.nodeIds());
        var names = new ArrayList<String>();
        for (NodeSummary node : client.nodes().list()) {
            if (ids.remove(node.id())) {
                names.add(node.hostname());
            }
        }
        names.addAll(ids);
        String others = gaps.otherReasons();
        var named =
                new BeltException.OperationFailed(
                                ClientProblem.FAILED,
                                "the log is incomplete because nodes are not available: "
                                        + NameRanges.of(names),
                                failure)
                        .withRemedy("belt node ls");
        return others.isEmpty() ? named : named.withDetail(others);
    }

    private void printLine(LogStream.Line line) {
        if (hiddenTasks.contains(line.taskId())) {
            return;
        }
        String prefix = prefixed ? prefixes.of(line.taskId()) + "    | " : "";
        PrintStream to = line.error() ? err : out;
        to.println(prefix + line.text());
        to.flush();
    }
}
