package belt.cli.command.service;

import belt.cli.command.Call;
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
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Prints the logs of a task or of several services in the order of time, each line with the name of its task.
public final class LogPrinter {
    private static final Duration LIST_INTERVAL = Duration.ofSeconds(2);

    private final Call call;
    private final ClusterClient client;
    private final LogClient.Query query;
    private final boolean prefixed;
    private final PrintStream err;
    private final LogPrefixes prefixes;

    /// The IDs of the nodes that are not available and have only retained logs.
    private final Set<String> absentHolders = ConcurrentHashMap.newKeySet();

    /// @param err gets the containers' standard error
    public LogPrinter(
            Call call,
            ClusterClient client,
            LogClient.Query query,
            boolean prefixed,
            PrintStream err) {
        this.call = call;
        this.client = client;
        this.prefixes = new LogPrefixes(client);
        this.query = query;
        this.prefixed = prefixed;
        this.err = err;
    }

    /// A log to read.
    ///
    /// @param service null for the log of one task
    private record Target(String id, @Nullable ServiceSummary service) {
        static List<Target> of(List<ServiceSummary> services) {
            return services.stream().map(each -> new Target(each.id(), each)).toList();
        }

        /// Older nodes send no slots, and apply a tail to each task.
        String replicaOf(LogStream.Line line) {
            if (service == null || line.slot() == null) {
                return line.taskId();
            }
            return id + "." + (service.spec().mode().isPerNode() ? line.nodeId() : line.slot());
        }
    }

    public void printTask(String id) throws InterruptedException {
        print(new Target(id, null));
    }

    /// Looks up the names of tasks before their logs are printed.
    ///
    /// @param tasks includes those of these services
    public void prepare(List<ServiceSummary> services, Read tasks) {
        if (prefixed) {
            prefixes.prepare(services, tasks);
        }
    }

    public void printService(ServiceSummary service) throws InterruptedException {
        print(new Target(service.id(), service));
    }

    private void print(Target target) throws InterruptedException {
        List<Target> only = List.of(target);
        merge(merge -> {
            if (query.follow()) {
                follow(only, () -> only, () -> false, merge);
            } else {
                read(target, open(target), merge);
            }
        });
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
        merge(merge -> {
            if (query.follow()) {
                follow(Target.of(services), () -> Target.of(later.get()), finished, merge);
            } else {
                readServices(Target.of(services), merge);
            }
        });
    }

    private interface Reading {
        void addTo(LogMerge merge) throws InterruptedException;
    }

    private void merge(Reading reading) throws InterruptedException {
        try (var merge = new LogMerge(query, call.io().clock().instant(), this::printLines)) {
            try {
                reading.addTo(merge);
            } catch (BeltException e) {
                merge.release();
                throw e;
            }
            merge.release();
        }
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        if (!absentHolders.isEmpty()) {
            call.out()
                    .warn(
                            "the logs of deleted tasks are missing from nodes that are not available: "
                                    + names(absentHolders));
        }
    }

    private void readServices(List<Target> targets, LogMerge merge) {
        var failures = new ArrayList<BeltException.OperationFailed>();
        Iterator<Target> next = targets.iterator();
        client.logs()
                .services(
                        targets.stream().map(Target::id).toList(),
                        withTimestamps(),
                        log -> {
                            try {
                                read(next.next(), log.get(), merge);
                            } catch (BeltException.OperationFailed e) {
                                // An unavailable node must not hide the logs of other services.
                                failures.add(e);
                            }
                        });
        if (!failures.isEmpty()) {
            throw failures.getLast();
        }
    }

    private void follow(
            List<Target> first,
            Supplier<List<Target>> later,
            Deadline.Condition finished,
            LogMerge merge)
            throws InterruptedException {
        var streams = new HashMap<String, LogStream>();
        var threads = new ExecutorCompletionService<Boolean>(Thread::startVirtualThread);
        try {
            int ended = 0;
            boolean last;
            do {
                last = finished.holds() || (isOver() && merge.isReleased());
                boolean begins = streams.isEmpty();
                for (Opened log : openNew(begins ? first : later.get(), streams)) {
                    var _ = threads.submit(() -> read(log.target(), log.stream(), merge), true);
                }
                if (begins) {
                    var _ =
                            threads.submit(() -> {
                                merge.follow();
                                return true;
                            });
                }
                Future<Boolean> done =
                        threads.poll(LIST_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
                if (done != null) {
                    done.get();
                    ended++;
                }
            } while (!last && ended < streams.size() && merge.isOpen());
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause
                    ? cause
                    : new IllegalStateException(e);
        } finally {
            streams.values().forEach(LogStream::close);
        }
    }

    private boolean isOver() {
        Instant until = query.until();
        return until != null && call.io().clock().instant().isAfter(until);
    }

    private record Opened(Target target, LogStream stream) {}

    /// Opens the logs that are not open yet, concurrently because each needs its own connection.
    ///
    /// @param streams by ID; receives the new ones even if another fails
    private List<Opened> openNew(List<Target> targets, Map<String, LogStream> streams)
            throws InterruptedException {
        List<Fanout.Job<Opened>> jobs =
                targets.stream()
                        .filter(target -> !streams.containsKey(target.id()))
                        .map(target ->
                                new Fanout.Job<>(
                                        target.id(), () -> new Opened(target, open(target))))
                        .toList();
        var opened = new ArrayList<Opened>();
        var failures = new ArrayList<BeltException>();
        for (Outcome<Opened> outcome :
                new Fanout(ClusterClient.MAX_CONCURRENT_REQUESTS).run(jobs)) {
            switch (outcome) {
                case Outcome.Done(var id, var log) -> {
                    streams.put(id, log.stream());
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

    private LogStream open(Target target) {
        return target.service() == null
                ? client.logs().task(target.id(), withTimestamps())
                : client.logs().service(target.id(), withTimestamps());
    }

    private LogClient.Query withTimestamps() {
        return new LogClient.Query(
                query.tail(), query.follow(), query.since(), query.until(), true);
    }

    private void read(Target target, LogStream log, LogMerge merge) {
        try (log) {
            for (var line = log.next(); line.isPresent() && merge.isOpen(); line = log.next()) {
                if (prefixed) {
                    prefixes.learn(line.get(), target.service());
                }
                merge.add(target.replicaOf(line.get()), line.get());
            }
        } catch (BeltException.OperationFailed e) {
            LogStream.Gaps gaps = log.findGaps().orElseThrow(() -> e);
            absentHolders.addAll(gaps.holderIds());
            if (!gaps.lacksOnlyRetained()) {
                throw gaps.nodeIds().isEmpty() ? e : withNodeNames(gaps, e);
            }
        }
    }

    private String names(Collection<String> nodeIds) {
        var ids = new HashSet<>(nodeIds);
        var names = new ArrayList<String>();
        for (NodeSummary node : client.nodes().list()) {
            if (ids.remove(node.id())) {
                names.add(node.hostname());
            }
        }
        names.addAll(ids);
        return NameRanges.of(names);
    }

    /// The exit code remains Docker's.
    private BeltException withNodeNames(LogStream.Gaps gaps, BeltException failure) {
        String others = gaps.otherReasons();
        var named =
                new BeltException.OperationFailed(
                                ClientProblem.FAILED,
                                "the log is incomplete because nodes are not available: "
                                        + names(gaps.nodeIds()),
                                failure)
                        .withRemedy("belt node ls");
        return others.isEmpty() ? named : named.withDetail(others);
    }

    /// @return false if the reader of a pipe has exited
    private boolean printLines(boolean error, List<LogMerge.Printed> lines) {
        var text = new StringBuilder();
        for (LogMerge.Printed line : lines) {
            if (prefixed) {
                text.append(prefixes.of(line.taskId())).append("    | ");
            }
            text.append(line.text()).append('\n');
        }
        PrintStream to = error ? err : call.io().out();
        to.writeBytes(text.toString().getBytes(StandardCharsets.UTF_8));
        return !to.checkError();
    }
}
