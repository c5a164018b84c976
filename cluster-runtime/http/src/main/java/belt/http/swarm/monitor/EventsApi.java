package belt.http.swarm.monitor;

import belt.http.json.JsonBodies;
import belt.http.relay.Engine;
import belt.http.relay.EngineForClient;
import belt.http.server.Exchange;
import belt.http.server.FollowerBudget;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.http.swarm.network.NetworkEvents;
import belt.http.swarm.node.InfoApi;
import belt.http.swarm.node.LocalNode;
import belt.http.swarm.node.LogTime;
import belt.spec.ApiError;
import belt.store.Change;
import belt.store.Store;
import belt.store.View;
import belt.store.Watch;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// `GET /events`: the cluster's, on every manager, merged with the engine's.
public final class EventsApi {
    private static final Duration CLOCK_POLL_INTERVAL = Duration.ofSeconds(1);

    /// An entry this recent is new, even if the clock of the leader or the client says that it precedes the request.
    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(1);

    /// An estimate for the two versions of an object that a change keeps in memory.
    private static final int CHANGE_BYTES = 1 << 10;

    private final LocalNode local;
    private final Engine engine;
    private final Supplier<Map<String, String>> clusterIds;
    private final EventLog log;
    private final FollowerBudget budget;
    private final InstantSource clock;

    public EventsApi(
            LocalNode local,
            Engine engine,
            Supplier<Map<String, String>> clusterIds,
            EventLog log,
            FollowerBudget budget,
            InstantSource clock) {
        this.budget = budget;
        this.clusterIds = clusterIds;
        this.log = log;
        this.local = local;
        this.engine = engine;
        this.clock = clock;
    }

    public void addTo(Router router) {
        router.on(Permission.READ, "GET", "/events", (exchange, _) -> events(exchange));
    }

    private void events(Exchange exchange) throws IOException, InterruptedException {
        Optional<Instant> since = LogTime.parse(exchange.query().text("since"));
        Optional<Instant> until = LogTime.parse(exchange.query().text("until"));
        EventFilter filter = EventFilter.of(exchange);
        Store store = InfoApi.store(local.standing()).orElse(null);
        if (store == null) {
            stream(exchange, () -> 0, _ -> {}, true);
            return;
        }
        var past = new ArrayList<EventLog.Entry>();
        boolean led = isLeading();
        Consumer<View> replay = view -> since.ifPresent(_ -> past.addAll(log.upTo(view, led)));
        try (Watch watch = store.watch(replay, ClusterEvent.kinds(filter.wantsTasks()))) {
            Instant complete =
                    log.completeSince(); // only now: the replay may have pushed events out
            if (since.filter(complete::isAfter).isPresent()) {
                exchange.with("Belt-Events-Since", complete.toString());
            }
            past.removeIf(each ->
                    !filter.passes(each.event())
                            || since.filter(each.at()::isBefore).isPresent()
                            || until.filter(end -> each.at().isAfter(end.plus(EventLog.PERIOD)))
                                    .isPresent());
            stream(
                    exchange,
                    watch::backlog,
                    out -> {
                        for (EventLog.Entry each : past) {
                            out.accept(line(each.event(), each.at()));
                        }
                        follow(store, watch, filter, since, until, out);
                    },
                    until.isPresent());
        }
    }

    private interface ClusterLines {
        void writeTo(Engine.Line out) throws IOException, InterruptedException;
    }

    /// Sends the cluster's events and the engine's.
    ///
    /// @param awaitsEngine whether the answer continues after the cluster's have ended
    private void stream(
            Exchange exchange, LongSupplier backlog, ClusterLines cluster, boolean awaitsEngine)
            throws IOException, InterruptedException {
        var client = new Client(exchange, Thread.currentThread(), backlog);
        exchange.whenClientGone(client.writer()::interrupt);
        try (FollowerBudget.Seat seat = budget.admit(client)) {
            copy(
                    exchange,
                    wholeLines(seat.watch(exchange.stream(200, "application/json"))),
                    cluster,
                    awaitsEngine);
        }
    }

    /// The format has no place for an error, so a client that is dropped sees a truncated response.
    private record Client(Exchange exchange, Thread writer, LongSupplier backlog)
            implements FollowerBudget.Follower {
        @Override
        public long heldBytes() {
            return backlog.getAsLong() * CHANGE_BYTES;
        }

        @Override
        public void drop(String reason) {
            disconnect();
        }

        @Override
        public void disconnect() {
            exchange.disconnect();
            writer.interrupt();
        }
    }

    private void copy(
            Exchange exchange, Engine.Line out, ClusterLines cluster, boolean awaitsEngine)
            throws IOException, InterruptedException {
        Thread fromEngine =
                Thread.ofVirtual().name("engine-events").start(() -> copyEngine(exchange, out));
        try {
            cluster.writeTo(out);
            if (awaitsEngine) {
                fromEngine.join();
            }
        } finally {
            fromEngine.interrupt();
        }
    }

    /// Writes the lines of several threads one after another.
    private static Engine.Line wholeLines(OutputStream out) {
        var lock = new ReentrantLock();
        return line -> {
            lock.lock();
            try {
                out.write(line);
            } finally {
                lock.unlock();
            }
        };
    }

    /// Sends the same request to the engine.
    private void copyEngine(Exchange exchange, Engine.Line out) {
        var networks = new NetworkEvents(clusterIds);
        var trial = new TrialEvents();
        try {
            String query = networks.query(exchange);
            engine.lines(
                    new EngineForClient(engine, exchange)
                            .versioned(query.isEmpty() ? "/events" : "/events?" + query),
                    line -> {
                        if (!trial.includes(line)) {
                            out.accept(networks.translated(line));
                        }
                    });
        } catch (IOException | ApiError e) {
            // without an engine, or once it stops, only the cluster's events are sent
        }
    }

    private void follow(
            Store store,
            Watch watch,
            EventFilter filter,
            Optional<Instant> since,
            Optional<Instant> until,
            Engine.Line out)
            throws IOException, InterruptedException {
        while (until.isEmpty() || clock.instant().isBefore(until.get())) {
            watch.awaitChanges(CLOCK_POLL_INTERVAL);
            List<Watch.Commit> commits = watch.pollCommits();
            if (commits == null) {
                return;
            }
            boolean leading = isLeading();
            Instant first = since.orElseGet(log::begun);
            for (Watch.Commit commit : commits) {
                Instant at = Objects.requireNonNullElseGet(commit.at(), clock::instant);
                boolean replayed =
                        at.isBefore(first) && at.isBefore(clock.instant().minus(MAX_CLOCK_SKEW));
                for (Change change : replayed ? List.<Change>of() : commit.changes()) {
                    Optional<ClusterEvent> event =
                            store.read(view -> ClusterEvent.of(change, view, leading))
                                    .filter(filter::passes);
                    if (event.isPresent()) {
                        out.accept(line(event.get(), at));
                    }
                }
            }
        }
    }

    private boolean isLeading() {
        return local.standing() instanceof LocalNode.Standing.Leading;
    }

    private static byte[] line(ClusterEvent event, Instant now) {
        return JsonBodies.bytes(json ->
                json.object(o -> {
                    o.text("Type", event.type());
                    o.text("Action", event.action());
                    o.object(
                            "Actor",
                            a -> {
                                a.text("ID", event.id());
                                a.texts("Attributes", event.attributes());
                            });
                    o.text("scope", "swarm");
                    o.number("time", now.getEpochSecond());
                    o.number("timeNano", Duration.between(Instant.EPOCH, now).toNanos());
                }));
    }
}
