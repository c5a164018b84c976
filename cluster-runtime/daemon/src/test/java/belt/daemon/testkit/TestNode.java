package belt.daemon.testkit;

import belt.client.ChangePolicy;
import belt.client.ClusterClient;
import belt.client.link.Patience;
import belt.client.link.Route;
import belt.client.link.UnixLink;
import belt.core.BeltException;
import belt.core.Secret;
import belt.daemon.Daemon;
import belt.daemon.LoopWatch;
import belt.daemon.config.DaemonConfig;
import belt.daemon.config.Timers;
import belt.daemon.membership.ClusterNode;
import belt.daemon.membership.ManagerRole;
import belt.http.server.ApiHandler;
import belt.http.swarm.node.LocalNode;
import belt.model.Availability;
import belt.model.ClusterSpec;
import belt.model.Node;
import belt.model.ResourceType;
import belt.model.placement.Candidate;
import belt.model.state.NodeCertificate;
import belt.pki.Pem;
import belt.store.Action;
import belt.store.Store;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// One machine of a {@link TestCluster} and its beltd. Its folders and its tasks outlive a stop. Its own lock serialises
/// starts and stops.
public final class TestNode {
    private static final Duration CONNECT = Duration.ofSeconds(20);

    record PortNumbers(int api, int cluster, int raft) {}

    /// What all nodes of a cluster have in common.
    record Shared(
            Path folder,
            PortNumbers ports,
            Timers timers,
            Duration heartbeat,
            ApiCertificates certificates,
            FakeTasks tasks,
            UnaryOperator<ApiHandler> apis,
            InstantSource clock) {}

    private final String name;
    private final String address;
    private final Shared shared;
    private final Path folder;
    private final FakeMachine machine;
    private final ClusterClient api;
    private final List<BeltException> failures = new CopyOnWriteArrayList<>();
    private volatile Predicate<Node> filter = _ -> true;
    private volatile @Nullable Daemon daemon;
    private volatile String lastId = "";
    private volatile Duration clockError = Duration.ZERO;

    TestNode(String name, String address, Shared shared) {
        this.name = name;
        this.address = address;
        this.shared = shared;
        try {
            this.folder = Files.createTempDirectory(shared.folder(), "n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        this.machine = new FakeMachine(name, new FakeExecutor(name, shared.tasks()));
        this.api =
                ClusterClient.of(
                        shared.certificates().client(),
                        address,
                        shared.ports().api(),
                        shared.clock().equals(InstantSource.system())
                                ? Route.DIRECT
                                : _ -> new SingleUseLink(UnixLink.open(socket())),
                        Patience.of(CONNECT, Duration.ofMinutes(2)),
                        ChangePolicy.allowedFor(""));
        shared.certificates().issueServer(name, address, folder.resolve("tls"));
    }

    // ---- where it is

    public String name() {
        return name;
    }

    /// Its own, in 127.0.0.0/8.
    public String address() {
        return address;
    }

    /// Where its API answers over TLS.
    public InetSocketAddress apiAddress() {
        return new InetSocketAddress(address, shared.ports().api());
    }

    /// Where its API answers without a certificate.
    public Path socket() {
        return config().apiSocket();
    }

    /// `host:port` for joins.
    public String joinAddress() {
        return address + ":" + shared.ports().cluster();
    }

    /// A client of its API, with an administrator's certificate.
    public ClusterClient api() {
        return api;
    }

    /// That of its next start; has its folders. Other certificates may be put into that for TLS.
    public DaemonConfig config() {
        return new DaemonConfig(
                address,
                name,
                folder.resolve("state"),
                folder.resolve("run"),
                address + ":" + shared.ports().api(),
                shared.ports().cluster(),
                shared.ports().raft(),
                folder.resolve("tls"),
                machine.engineSocket(),
                "",
                machine.labels(),
                "info",
                machine.location(),
                new DaemonConfig.BuiltIn(
                        address,
                        folder.resolve("log"),
                        shared.timers(),
                        node ->
                                Candidate.of(node)
                                        .withAvailable(node.usable() && filter.test(node))));
    }

    /// What it reports of itself.
    /// Gives this manager's scheduler one more filter, of which no client can know.
    public void filterNodes(Predicate<Node> passes) {
        filter = passes;
    }

    public FakeMachine machine() {
        return machine;
    }

    /// Sets how far its clock is ahead of the cluster's.
    public void setClockError(Duration error) {
        clockError = error;
    }

    // ---- membership

    /// Its id in the cluster, or the one that it had when it stopped; empty if it is in none.
    public String id() {
        Daemon running = daemon;
        return running == null ? lastId : idOf(running);
    }

    private static String idOf(Daemon daemon) {
        return daemon.node().identity().find().map(each -> each.nodeId()).orElse("");
    }

    /// Makes a cluster of this node alone, with the heartbeat of the {@link TestCluster}.
    public void init() {
        ClusterSpec spec = ClusterSpec.DEFAULT.withHeartbeatPeriod(shared.heartbeat());
        try {
            membership()
                    .entry()
                    .init(
                            new LocalNode.InitRequest(
                                    "",
                                    "",
                                    "",
                                    0,
                                    List.of(),
                                    0,
                                    0,
                                    false,
                                    spec,
                                    Availability.ACTIVE));
        } catch (InterruptedException e) {
            throw Await.interrupted(e);
        }
    }

    /// Returns once it has a session and, as a manager, votes.
    public void join(TestNode manager, Secret token) {
        if (!api.membership().join(List.of(manager.joinAddress()), token, "")) {
            throw new AssertionError("the join timed out");
        }
    }

    /// The inside of the running beltd, for the daemon's own tests.
    public ClusterNode membership() {
        return requireDaemon().node();
    }

    /// Its manager role, likewise.
    public ManagerRole manager() {
        return membership()
                .manager()
                .orElseThrow(() -> new IllegalStateException(name + " is no manager"));
    }

    boolean leads() {
        Daemon running = daemon;
        return running != null
                && running.node()
                        .manager()
                        .filter(role -> role.raft().isLeader())
                        .flatMap(ManagerRole::leader)
                        .isPresent();
    }

    public boolean hasSession() {
        Daemon running = daemon;
        return running != null
                && running.node().worker().filter(role -> role.agent().connected()).isPresent();
    }

    // ---- life

    public boolean isRunning() {
        return daemon != null;
    }

    /// What watches its loops.
    public synchronized LoopWatch watch() {
        return Objects.requireNonNull(daemon).watch();
    }

    /// Starts beltd, which takes up the membership that it had; returns once its API listens.
    public synchronized void start() {
        if (daemon != null) {
            throw new IllegalStateException(name + " runs already");
        }
        DaemonConfig config = config();
        try {
            Path logs = Files.createDirectories(config.builtIn().logDir());
            log(logs.resolve("beltd.log"), "beltd started");
            log(logs.resolve("dockerd.log"), "engine runs");
            daemon =
                    new Daemon(
                            config,
                            machine::open,
                            failures::add,
                            shared.apis(),
                            () -> shared.clock().instant().plus(clockError));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw Await.interrupted(e);
        }
    }

    /// The nodes share one logger; without these files the API would show the journal of the real host.
    private static void log(Path file, String line) throws IOException {
        Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /// Ends beltd as SIGTERM does: a leader hands over first. Tasks run on.
    public synchronized void stop() {
        takeDaemon().close();
    }

    /// Ends beltd without a word to the others, who have to notice. Tasks run on. Unlike SIGKILL it closes its files.
    public synchronized void kill() {
        takeDaemon().halt();
    }

    /// As {@link #kill}, and its tasks end too.
    public synchronized void powerOff() {
        if (daemon != null) {
            kill();
        }
        machine.executor().losePower();
    }

    /// Stops and starts it, with what has changed in {@link #machine()}.
    public synchronized void restart() {
        stop();
        start();
    }

    /// Begins to end it for good.
    CompletableFuture<Void> discard() {
        api.close();
        return CompletableFuture.runAsync(this::powerOff, Thread.ofPlatform()::start);
    }

    /// Whether it still listens at a port that the next cluster at its address may want.
    boolean holdsPorts() {
        return isTaken(shared.ports().api()) || isTaken(shared.ports().cluster());
    }

    private boolean isTaken(int port) {
        try (var _ = new ServerSocket(port, 1, InetAddress.ofLiteral(address))) {
            return false;
        } catch (IOException _) {
            return true;
        }
    }

    List<BeltException> failures() {
        return failures;
    }

    private Daemon takeDaemon() {
        Daemon running = requireDaemon();
        lastId = idOf(running);
        daemon = null;
        return running;
    }

    private Daemon requireDaemon() {
        Daemon running = daemon;
        if (running == null) {
            throw new IllegalStateException(name + " does not run");
        }
        return running;
    }

    @Override
    public String toString() {
        return name;
    }

    /// Waits until the managers have stored which certificate this node uses.
    public void awaitCertificateRecorded(Store store) {
        String digest = Pem.digest(membership().identity().get().credentials().certificate());
        Await.until(
                "the certificate is recorded",
                () ->
                        store.read(view -> view.find(NodeCertificate.KIND, id()))
                                .filter(each -> each.digest().equals(digest))
                                .isPresent());
    }

    /// Writes or, for null, removes a resource that the API does not accept. Only on the leader.
    public <T extends Record> void store(ResourceType<T> type, String name, @Nullable T value) {
        manager()
                .raft()
                .propose(
                        List.of(
                                value == null
                                        ? new Action.RemoveResource(
                                                type.name(), name, Action.ANY_VERSION)
                                        : new Action.PutResource(
                                                type.encode(name, value), Action.ANY_VERSION)))
                .join();
    }
}
