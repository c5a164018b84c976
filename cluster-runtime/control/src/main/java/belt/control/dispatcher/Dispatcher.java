package belt.control.dispatcher;

import belt.api.CertificateMessage;
import belt.api.LogMessage;
import belt.api.Message;
import belt.api.NetworkMessage;
import belt.api.RoleMessage;
import belt.api.SessionMessage;
import belt.api.TaskMessage;
import belt.api.UpgradeMessage;
import belt.api.VolumeMessage;
import belt.control.loop.LoopDriver;
import belt.control.volume.VolumeLocations;
import belt.control.volume.VolumeOrders;
import belt.control.volume.VolumeReports;
import belt.core.Deadline;
import belt.core.Loop;
import belt.model.Cluster;
import belt.model.ClusterRestore;
import belt.model.ClusterSpec;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.ServiceId;
import belt.model.Task;
import belt.model.TaskId;
import belt.model.TaskState;
import belt.model.state.AccessPolicy;
import belt.store.Change;
import belt.store.Proposer;
import belt.store.Store;
import belt.store.View;
import belt.store.Watch;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The leader's side of all node sessions. One thread owns the sessions: it processes the store's changes and the
/// nodes' messages in turns, and sends each node its changes. Streams enqueue messages without waiting.
public final class Dispatcher implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Dispatcher.class);
    private static final Duration TICK = Duration.ofMillis(500);
    private static final Duration LOG_CHECK = Duration.ofSeconds(2);
    private static final Duration NEWS_INTERVAL = Duration.ofMillis(20);

    /// The log waits while the store is read for them.
    private static final int CHANGES_AT_ONCE = 1_000;

    private sealed interface Event {
        record Arrived(NodeLink link, Message message, long atNanos) implements Event {}

        record Closed(NodeLink link) implements Event {}

        record Rejected(NodeId node, String reason) implements Event {}
    }

    private final Loop loop = new Loop("dispatcher", LoopDriver.LIMIT, LOG::error);
    private final Store store;
    private final ManagerDirectory managers;
    private final DispatcherSettings settings;
    private final NodeLiveness liveness;
    private final StatusIntake intake;
    private final IngressTables ingress;
    private final NetworkFeed networks;
    private final DrainGate drain;
    private final LogBroker logs;
    private final FileDispatcher files;
    private final VolumeReports volumes;
    private final InstantSource clock;
    private final CertificateFeed certificates;
    private final KernelFeed kernels;
    private final UpgradeFeed upgrades;
    private final StandbyOrders standby;
    private final SessionTable sessions;
    private final NewsQueue news = new NewsQueue(System.nanoTime(), this::sendNetworks);
    private final ConcurrentLinkedQueue<Event> inbox = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean woken = new AtomicBoolean();
    private final Thread thread;
    private Supplier<Set<NodeId>> stalledLogs = Set::of;
    private Deadline nextLogCheck = Deadline.in(Duration.ZERO);
    private final Watch watch;
    private volatile boolean closed;
    private volatile int sessionCount;
    private volatile int connectingCount;
    private volatile SessionMessage.HeartbeatReply heartbeatReply;

    public Dispatcher(
            Store store,
            Proposer proposer,
            ManagerDirectory managers,
            LogBroker logs,
            DispatcherSettings settings,
            InstantSource clock) {
        this.store = store;
        this.managers = managers;
        this.logs = logs;
        this.settings = settings;
        this.sessions = new SessionTable(store, managers, this::ended);
        this.liveness = new NodeLiveness(store, proposer, settings);
        this.intake = new StatusIntake(store, proposer, clock);
        this.ingress = new IngressTables(store);
        this.networks =
                new NetworkFeed(
                        store,
                        LargeServices.Limits.DEFAULT,
                        OnDemandNetworks.Limits.DEFAULT,
                        news::add);
        this.drain = new DrainGate(networks, settings.linger());
        this.files = new FileDispatcher(store);
        this.volumes = new VolumeReports(store, proposer);
        this.clock = clock;
        this.certificates = new CertificateFeed(store);
        this.kernels = new KernelFeed(store, System.nanoTime());
        this.upgrades = new UpgradeFeed(store);
        this.standby = new StandbyOrders(store, managers);
        this.watch = store.watch(_ -> {});
        this.heartbeatReply = new SessionMessage.HeartbeatReply(heartbeat());
        this.thread = Thread.ofPlatform().name("dispatcher").daemon(true).unstarted(this::run);
    }

    /// Gives nodes more time to reach a slow leader; called before {@link #start}.
    ///
    /// @param slowness lengthens a time by as much as the managers are slow
    public void follow(UnaryOperator<Duration> slowness) {
        liveness.follow(slowness);
    }

    /// Lets a new leader recognise a dead manager early; called before {@link #start}.
    ///
    /// @param unreachable whether a manager does not respond in the Raft group
    public void watchManagers(Predicate<NodeId> unreachable) {
        liveness.watchManagers(unreachable);
    }

    /// Stores a condition for each manager that answers but stores no entries; called before {@link #start}.
    public void watchLogs(Supplier<Set<NodeId>> stalled) {
        stalledLogs = stalled;
    }

    /// Starts the dispatcher. Known nodes have a grace period from now on to connect.
    public void start() {
        liveness.begin(System.nanoTime(), heartbeat());
        networks.open();
        certificates.open(System.nanoTime());
        thread.start();
    }

    /// Receives a node's message; called from any thread. Heartbeats are answered at once: a turn over a large change
    /// takes so long that nodes would give their sessions up. The next tick notes them.
    public void received(NodeLink link, Message message) {
        inbox.add(new Event.Arrived(link, message, System.nanoTime()));
        if (message instanceof SessionMessage.Heartbeat && sessions.isSession(link)) {
            link.send(heartbeatReply);
        } else {
            wake();
        }
    }

    /// Handles the end of a node's stream; called from any thread.
    public void disconnected(NodeLink link) {
        inbox.add(new Event.Closed(link));
        wake();
    }

    /// Reports why a node could not connect. If the node is down, this becomes its status message.
    public void rejected(NodeId node, String reason) {
        inbox.add(new Event.Rejected(node, reason));
    }

    /// Whether the stream carries a session. The removal of a node ends its session.
    public boolean isSession(NodeLink link) {
        return sessions.isSession(link);
    }

    public boolean isConnected(NodeId node) {
        return sessions.isConnected(node);
    }

    /// The nodes that would be down by now if they had not been given extra time.
    public Set<NodeId> suspectedNodes() {
        return liveness.suspected();
    }

    /// How many nodes have a session.
    public int sessionCount() {
        return sessionCount;
    }

    /// How many nodes of a large cluster are still connecting to this leader or to its followers.
    public int connectingCount() {
        return connectingCount;
    }

    private void wake() {
        if (woken.compareAndSet(false, true)) {
            watch.wake();
        }
    }

    private void run() {
        boolean failed = false;
        try {
            while (!closed) {
                List<Change> changes = watch.next(news.isEmpty() ? TICK : NEWS_INTERVAL);
                if (changes == null) {
                    return;
                }
                // what a failed turn had taken is lost, so the next one starts from the store
                List<Change> all = failed ? withEverything(changes) : changes;
                failed =
                        !loop.attempt(() -> {
                            if (turn(all)) { // batches: one message per node, not ten
                                LockSupport.parkNanos(settings.window().toNanos());
                            }
                        });
                if (failed) {
                    Deadline.in(TICK).pause(TICK);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            sessions.stopServing();
        }
    }

    private static List<Change> withEverything(List<Change> changes) {
        var all = new ArrayList<>(changes);
        all.add(new Change.OfEverything());
        return all;
    }

    private boolean turn(List<Change> changes) {
        for (int from = 0; from < changes.size(); from += CHANGES_AT_ONCE) {
            route(changes.subList(from, Math.min(changes.size(), from + CHANGES_AT_ONCE)));
        }
        woken.set(false);
        boolean arrived = false;
        for (Event event = inbox.poll(); event != null; event = inbox.poll()) {
            arrived = true;
            switch (event) {
                case Event.Arrived(var link, var message, var at) ->
                        handleSafely(link, message, at);
                case Event.Closed(var link) -> closed(link);
                case Event.Rejected(var node, var reason) -> {
                    if (sessions.get(node) == null) {
                        liveness.explainDown(node, reason);
                    }
                }
            }
        }
        liveness.flush();
        intake.flush();
        networks.publish();
        drain.published();
        release();
        kernels.publish(System.nanoTime());
        upgrades.publish();
        news.send(System.nanoTime());
        sessionCount = sessions.all().size();
        ingress.publish();
        certificates.publish(sessions.byNode(), System.nanoTime());
        Duration period = heartbeat();
        heartbeatReply = new SessionMessage.HeartbeatReply(period);
        for (NodeId silent : liveness.check(System.nanoTime(), period)) {
            Session session = sessions.get(silent);
            if (session != null) { // a stream that packets reach again later would not greet again
                session.link.close();
            }
        }
        checkLogs();
        connectingCount = liveness.expectedCrowd() + standby.unconfirmed();
        return arrived || !changes.isEmpty();
    }

    private void checkLogs() {
        if (nextLogCheck.passed()) {
            nextLogCheck = Deadline.in(LOG_CHECK);
            Set<NodeId> stalled = stalledLogs.get();
            for (Node node : store.read(view -> List.copyOf(view.managers()))) {
                liveness.changeConditions(
                        node.id(),
                        known ->
                                StalledManagers.amend(
                                        known, stalled.contains(node.id()), clock.instant()),
                        () -> {});
            }
        }
    }

    private boolean sendNetworks(Session session) {
        return networks.send(session);
    }

    /// Sends nodes the stop of tasks that receive no new connections from other nodes any more.
    private void release() {
        List<TaskId> released = drain.release(System.nanoTime());
        if (!released.isEmpty()) {
            store.read(view -> {
                for (TaskId id : released) {
                    view.task(id).ifPresent(task -> assign(task, view));
                }
                return true;
            });
        }
    }

    private void assign(Task task, View view) {
        Session session = task.nodeId() == null ? null : sessions.get(task.nodeId());
        if (session != null) {
            session.assign(task, view);
            news.add(session);
        }
    }

    private void route(List<Change> changes) {
        boolean managersChanged = false;
        networks.observe(changes);
        certificates.observe(changes, System.nanoTime());
        store.read(view -> {
            for (Change change : changes) {
                if (change instanceof Change.OfTask(var before, var after)) {
                    routeTask(before, after, view);
                }
            }
            return true;
        });
        for (Change change : changes) {
            switch (change) {
                case Change.OfNode(var before, var after) ->
                        managersChanged |= nodeChanged(before, after);
                case Change.OfTask(var before, var after) -> ingress.taskChanged(before, after);
                case Change.OfService(var before, var after) -> {
                    ingress.serviceChanged();
                    if (before != null && after == null) {
                        logs.discard(before.id());
                    }
                }
                case Change.OfEverything _ -> resyncAll();
                case Change.OfCluster(var before, var after) -> revokedChanged(before, after);
                case Change.OfClaim claim -> requestReports(volumes.affectedBy(claim));
                case Change.OfResource(_, var after) -> {
                    if (after != null && after.kind().equals(AccessPolicy.KIND.name())) {
                        var access = new CertificateMessage.Access(AccessPolicy.KIND.decode(after));
                        sessions.broadcast(access);
                    } else if (after != null && after.kind().equals(ClusterRestore.KIND.name())) {
                        sessions.closeLinks();
                    } else if (after != null) {
                        requestReports(VolumeOrders.awaitedBy(after));
                    }
                }
                case Change.OfFile _, Change.OfNetwork _, Change.OfAttached _ -> {}
            }
        }
        if (changes.stream()
                .anyMatch(each -> each instanceof Change.OfNode node && node.after() == null)) {
            volumes.prune(clock.instant());
            requestReports(volumes.possibleSuccessors());
        }
        if (managersChanged) {
            var list = new SessionMessage.Managers(managers.managers());
            sessions.broadcast(list);
            standby.managersChanged(sessions.all());
        }
    }

    private void requestReports(Set<NodeId> nodes) {
        for (NodeId node : nodes) {
            Session session = sessions.get(node);
            if (session != null) {
                session.link.send(new VolumeMessage.ClaimsChanged());
            }
        }
    }

    /// Managers know from the store whom to refuse; workers have an API too.
    private void revokedChanged(@Nullable Cluster before, Cluster after) {
        List<String> revoked = after.revokedOperators();
        if (before != null && !before.revokedOperators().equals(revoked)) {
            var list = new CertificateMessage.RevokedOperators(revoked);
            sessions.broadcast(list);
        }
    }

    private void routeTask(@Nullable Task before, @Nullable Task after, View view) {
        Task known = after == null ? before : after;
        if (known == null || known.nodeId() == null) {
            return;
        }
        boolean onlyStatus =
                before != null
                        && after != null
                        && before.number() == after.number()
                        && before.desired() == after.desired();
        Session session = onlyStatus ? null : sessions.get(known.nodeId());
        if (session == null) {
            return;
        }
        if (after == null) {
            session.withdraw(known);
        } else if (isRemovedWriter(after, view) || !drain.holds(before, after)) {
            session.assign(after, view);
        }
        if (session.hasNews()) {
            news.add(session);
        }
    }

    /// The node must learn of this stop before it is assigned a successor under another service name.
    private static boolean isRemovedWriter(Task task, View view) {
        return task.desired() == TaskState.REMOVE
                && VolumeLocations.volumesOf(view, task).stream()
                        .anyMatch(each -> each.isExclusive() && view.claim(each.name()).isPresent())
                && view.service(task.serviceId()).isEmpty();
    }

    private boolean nodeChanged(@Nullable Node before, @Nullable Node after) {
        if (after == null && before != null) {
            liveness.forget(before.id());
            logs.nodeRemoved(before.id());
            sessions.removed(before.id());
            return before.manager() != null;
        }
        if (after != null) {
            Session session = sessions.get(after.id());
            // the desired role changed, or can be applied only now: the node has left the Raft
            // group
            boolean wishChanged =
                    before == null
                            || before.spec().role() != after.spec().role()
                            || before.role() != after.role();
            if (session != null && after.spec().operations().restart() == null) {
                liveness.restarted(after.id());
            }
            if (session != null && wishChanged) {
                session.link.send(new RoleMessage.RoleChange(after.spec().role()));
            }
        }
        return before != null
                && after != null
                && (!Objects.equals(before.manager(), after.manager())
                        || (after.manager() != null
                                && !before.description()
                                        .location()
                                        .equals(after.description().location())));
    }

    private boolean exists(ServiceId service) {
        return store.read(view -> view.service(service).isPresent());
    }

    private void resyncAll() {
        logs.discardUnless(this::exists);
        networks.open();
        store.read(view -> {
            sessions.all().forEach(session -> session.resync(view));
            return true;
        });
        sessions.all().forEach(news::add);
    }

    private void handleSafely(NodeLink link, Message message, long atNanos) {
        try {
            handle(link, message, atNanos);
        } catch (RuntimeException e) { // one node's invalid message must not stop the others
            LOG.warn(
                    "closing session of node {}: unexpected message {}",
                    link.nodeId(),
                    message.getClass(),
                    e);
            link.close();
        }
    }

    private void handle(NodeLink link, Message message, long atNanos) {
        if (message instanceof SessionMessage.Hello hello) {
            sessions.open(link, hello, heartbeat())
                    .ifPresent(opened -> started(opened.node(), opened.session(), hello));
            return;
        }
        Session session = sessions.get(link.nodeId());
        if (session == null || !session.owns(link)) {
            link.send(new Message.Refusal("no-session", "the first message must be Hello"));
            return;
        }
        liveness.seen(
                link.nodeId(),
                message instanceof SessionMessage.Heartbeat ? atNanos : System.nanoTime());
        switch (message) {
            case SessionMessage.Heartbeat _ -> {} // answered on arrival
            case TaskMessage.TaskUpdates(var updates) -> intake.take(link.nodeId(), updates);
            case SessionMessage.Standby order -> standby.confirmed(session, order);
            case SessionMessage.Conditions(var conditions) -> liveness.reported(link, conditions);
            case UpgradeMessage.Report(var build) -> liveness.reported(link, build);
            case SessionMessage.Leaving _ -> liveness.leave(link.nodeId());
            case LogMessage.LogChunk chunk -> logs.chunk(link.nodeId(), chunk);
            case LogMessage.LogEnd end -> logs.end(link.nodeId(), end);
            case LogMessage.LogInventory(var services) ->
                    logs.reported(link.nodeId(), services, this::exists);
            case TaskMessage.FileRequest request -> link.send(files.answer(link.nodeId(), request));
            case VolumeMessage.VolumeReport report ->
                    volumes.receive(link.nodeId(), report).thenAccept(link::send);
            case NetworkMessage.Subscribe request -> networks.subscribe(session, request);
            case NetworkMessage.FindAddresses question -> networks.find(session, question);
            case NetworkMessage.FindName question -> link.send(networks.find(session, question));
            case NetworkMessage.NetworksApplied(var revision) -> session.appliedRevision = revision;
            default ->
                    LOG.debug(
                            "node {} sent an unexpected message: {}",
                            link.nodeId(),
                            message.getClass());
        }
    }

    private void started(Node node, Session session, SessionMessage.Hello hello) {
        NodeLink link = session.link;
        liveness.connected(node, hello, link, System.nanoTime());
        intake.take(node.id(), hello.tasks());
        if (hello.description().knowsKernelSettings()) {
            kernels.greet(session);
        }
        store.read(view -> {
            session.resync(view);
            return true;
        });
        news.add(session);
        if (hello.description().knowsNetworks()) {
            networks.restore(node.number(), hello.subscriptions());
            networks.greet(session, node);
        } else {
            ingress.greet(session);
        }
        logs.connected(link);
        standby.greet(session, sessions.all());
        if (hello.description().build() != null) {
            upgrades.greet(session);
        }
    }

    private void closed(NodeLink link) {
        if (sessions.closed(link)) {
            logs.disconnected(link.nodeId());
        }
    }

    private void ended(Session session) {
        news.remove(session);
        standby.disconnected(session);
        kernels.disconnected(session);
        upgrades.disconnected(session);
        networks.disconnected(session);
        drain.disconnected(session);
        ingress.disconnected(session);
    }

    private Duration heartbeat() {
        ClusterSpec spec =
                store.read(view ->
                        Optional.ofNullable(view.cluster())
                                .map(Cluster::spec)
                                .orElse(ClusterSpec.DEFAULT));
        return spec.heartbeatPeriod().isPositive()
                ? spec.heartbeatPeriod()
                : ClusterSpec.DEFAULT.heartbeatPeriod();
    }

    public Loop loop() {
        return loop;
    }

    @Override
    public void close() {
        closed = true;
        watch.close();
        thread.interrupt();
        try {
            thread.join(Duration.ofSeconds(5));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        new ArrayList<>(sessions.all()).forEach(session -> session.link.close());
    }
}
