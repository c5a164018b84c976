package belt.http.swarm.log;

import belt.http.server.ApiVersion;
import belt.http.server.Exchange;
import belt.http.server.FollowerBudget;
import belt.http.server.Permission;
import belt.http.server.Query;
import belt.http.server.Router;
import belt.http.swarm.node.LeaderGate;
import belt.http.swarm.node.LocalNode;
import belt.http.swarm.node.LogTime;
import belt.http.swarm.node.Lookup;
import belt.model.NodeId;
import belt.model.RetainedLogs;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.Task;
import belt.model.TaskId;
import belt.model.TaskState;
import belt.spec.ApiError;
import belt.store.Store;
import belt.store.View;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// `/services/{id}/logs` and `/tasks/{id}/logs`.
public final class LogsApi {
    private static final ApiVersion MULTIPLEXED_TYPE_SINCE = new ApiVersion(1, 42);

    private static final int MAX_NAMED_TASKS = 10;
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

    /// A node whose engine hangs stays connected, but never finishes its logs.
    private static final Duration MAX_SILENCE = Duration.ofMinutes(1);

    private final LeaderGate gate;
    private final LogSource source;
    private final FollowerBudget budget;
    private final InstantSource clock;

    public LogsApi(LeaderGate gate, LogSource source, FollowerBudget budget, InstantSource clock) {
        this.budget = budget;
        this.clock = clock;
        this.gate = gate;
        this.source = source;
    }

    public void addTo(Router router) {
        router.on(Permission.READ, "GET", "/services/{id}/logs", gate.onLeader(this::ofService))
                .on(Permission.READ, "GET", "/tasks/{id}/logs", gate.onLeader(this::ofTask));
    }

    private record Selection(
            ServiceId service, @Nullable TaskId onlyTask, List<Task> tasks, boolean tty) {}

    private void ofService(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading cluster)
            throws IOException, InterruptedException {
        copy(
                exchange,
                cluster.store(),
                cluster.store()
                        .read(view -> {
                            Service service = Lookup.service(view, parts.getFirst());
                            return new Selection(
                                    service.id(),
                                    null,
                                    List.copyOf(view.tasksOf(service.id())),
                                    service.spec().task().container().tty());
                        }));
    }

    private void ofTask(Exchange exchange, List<String> parts, LocalNode.Standing.Leading cluster)
            throws IOException, InterruptedException {
        copy(
                exchange,
                cluster.store(),
                cluster.store()
                        .read(view -> {
                            Task task = Lookup.task(view, parts.getFirst());
                            return new Selection(
                                    task.serviceId(), task.id(), List.of(task), tty(view, task));
                        }));
    }

    private static boolean tty(View view, Task task) {
        return view.spec(task.serviceId(), task.specVersion())
                .map(ServiceSpec::task)
                .map(spec -> spec.container().tty())
                .orElse(false);
    }

    private void copy(Exchange exchange, Store store, Selection selection)
            throws IOException, InterruptedException {
        Query query = exchange.query();
        LogSource.Request wanted = wanted(query, selection);
        // Docker sends terminal output without frames, so its lines cannot be attributed to tasks.
        boolean raw = selection.tty() && !query.lenientFlag("framed");
        var lines =
                new LogLines(
                        selection.service(),
                        details(query),
                        wanted.timestamps(),
                        raw,
                        budget::shareBytes);
        Thread reader = Thread.currentThread();
        exchange.whenClientGone(reader::interrupt);
        var client = new Client(exchange, lines);
        try (FollowerBudget.Seat seat = budget.admit(client)) {
            OutputStream out = seat.watch(exchange.stream(200, type(exchange, raw)));
            if (wanted.follow()) {
                client.unsubscribe =
                        follow(
                                new LogFollower(
                                        store,
                                        source,
                                        wanted,
                                        lines,
                                        selection.service(),
                                        selection.onlyTask(),
                                        clock.instant()));
                lines.copyTo(out);
            } else {
                client.unsubscribe = readOnce(selection, wanted, lines);
                lines.copyTo(out, MAX_SILENCE);
            }
        } finally {
            client.unsubscribe.run();
        }
    }

    private static final class Client implements FollowerBudget.Follower {
        private final Exchange exchange;
        private final LogLines lines;
        volatile Runnable unsubscribe = () -> {};

        Client(Exchange exchange, LogLines lines) {
            this.exchange = exchange;
            this.lines = lines;
        }

        @Override
        public long heldBytes() {
            return lines.heldBytes();
        }

        @Override
        public void drop(String reason) {
            lines.abort(reason);
            unsubscribe.run();
        }

        @Override
        public void disconnect() {
            exchange.disconnect();
        }
    }

    /// @return ends the subscriptions
    private Runnable follow(LogFollower follower) {
        Thread thread =
                Thread.ofVirtual()
                        .name("follow logs")
                        .start(() -> {
                            try {
                                follower.run(gate::isLeading, RETRY_INTERVAL);
                            } catch (InterruptedException _) {
                                // the client has disconnected
                            }
                        });
        return thread::interrupt;
    }

    /// @return ends the subscription
    private Runnable readOnce(Selection selection, LogSource.Request wanted, LogLines lines) {
        List<String> missing = new ArrayList<>();
        Map<String, Task> byLog = new LinkedHashMap<>();
        long unscheduled = 0;
        for (Task task : selection.tasks()) {
            NodeId node = task.nodeId();
            if (node == null) {
                if (++unscheduled <= MAX_NAMED_TASKS) {
                    missing.add("task " + task.id() + " has not been scheduled");
                }
            } else if (!task.state().before(TaskState.STARTING)) {
                byLog.merge(
                        LogFollower.logOf(task), task, (a, b) -> a.number() > b.number() ? a : b);
            }
        }

        if (unscheduled > MAX_NAMED_TASKS) {
            missing.add("%d tasks in total have not been scheduled".formatted(unscheduled));
        }

        long number = source.open(LogFollower.byNode(byLog.values()), missing, wanted, lines);
        return () -> source.cancel(number);
    }

    private static LogLines.Details details(Query query) {
        if (!query.lenientFlag("details")) {
            return LogLines.Details.NONE;
        }
        return query.lenientFlag("compact") ? LogLines.Details.CHANGED : LogLines.Details.ALL;
    }

    private static String type(Exchange exchange, boolean tty) {
        return tty || exchange.version().compareTo(MULTIPLEXED_TYPE_SINCE) < 0
                ? "application/vnd.docker.raw-stream"
                : "application/vnd.docker.multiplexed-stream";
    }

    private static LogSource.Request wanted(Query query, Selection selection) {
        boolean stdout = query.lenientFlag("stdout");
        boolean stderr = query.lenientFlag("stderr");
        if (!stdout && !stderr) {
            throw ApiError.badRequest("must specify at least one of 'stdout' or 'stderr'");
        }
        RetainedLogs retained = retained(query, selection);
        return new LogSource.Request(
                query.lenientFlag("follow"),
                stdout,
                stderr,
                query.lenientFlag("timestamps") || retained != null,
                LogTime.parse(query.text("since")).orElse(null),
                tail(query.text("tail")),
                retained);
    }

    /// Only on request: Docker's CLI inspects the task of each line, and fails if the task has been deleted.
    private static @Nullable RetainedLogs retained(Query query, Selection selection) {
        if (!query.has("retained") || selection.onlyTask() != null) {
            return null;
        }
        return new RetainedLogs(
                selection.service(),
                LogTime.parse(query.text("until")).orElse(null),
                tail(query.text("retained")),
                LogFollower.byNode(selection.tasks()));
    }

    static long tail(String text) {
        if (text.isEmpty() || text.equals("all")) {
            return -1;
        }
        long lines;
        try {
            lines = Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new ApiError(500, "tail value must be a positive integer or \"all\"");
        }
        if (lines < 0) {
            throw new ApiError(500, "negative tail values not supported");
        }
        return lines;
    }
}
