package belt.daemon.testkit;

import belt.agent.session.ReconnectPauses;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.TaskSummary;
import belt.control.dispatcher.DispatcherSettings;
import belt.core.BeltException;
import belt.core.Secret;
import belt.core.testkit.Ports;
import belt.daemon.api.DaemonControl;
import belt.daemon.config.Timers;
import belt.http.server.ApiHandler;
import belt.http.swarm.node.ClusterControl;
import belt.model.Reachability;
import belt.model.Role;
import belt.model.TaskState;
import belt.pki.OperatorCa;
import belt.raft.RaftSettings;
import belt.store.Store;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Nodes in this process. Each is a whole `beltd` on a loopback address of its own: Raft with its files, store, control
/// loops, API and agent are the product's. Only the machine under it is a fake ({@link FakeMachine}, {@link FakeTasks}).
///
/// ```java
/// try (var cluster = TestCluster.start(3, 2)) {
///     cluster.api().createService(spec);
///     cluster.awaitRunning("web", 4);
///     cluster.leader().kill();
/// }
/// ```
public final class TestCluster implements AutoCloseable {
    /// Short pauses, but generous time limits. A leader steps down if no majority has responded within the maximum election
    /// timeout. With the production value, a pause of this JVM for little more than a second would cause an election.
    private static final Timers TIMERS =
            new Timers(
                    new RaftSettings.Elections(
                            Timers.DEFAULT.elections().min(),
                            Duration.ofSeconds(4),
                            Duration.ofMillis(100),
                            Duration.ofMillis(300)),
                    new RaftSettings.Pauses(
                            Duration.ofMillis(200), RaftSettings.Pauses.DEFAULT.afterStepDown()),
                    new DispatcherSettings(
                            DispatcherSettings.DEFAULT.graceBeats(),
                            DispatcherSettings.DEFAULT.window(),
                            DispatcherSettings.DEFAULT.orphanAfter(),
                            Duration.ZERO),
                    new ReconnectPauses(
                            Duration.ofMillis(200),
                            Duration.ofMillis(10),
                            Duration.ofMillis(200),
                            Duration.ofMillis(100)),
                    Duration.ofMillis(100),
                    Timers.DEFAULT.leaderWait(),
                    Duration.ofMillis(200));

    /// The settings of a cluster that is yet to start.
    public static final class Builder {
        private int managers;
        private int workers;
        private String prefix = randomPrefix();
        private int apiPort = Ports.free();
        private int clusterPort = Ports.free();
        private Duration heartbeat = Duration.ofSeconds(1);
        private InstantSource clock = InstantSource.system();
        private @Nullable Path operatorFolder;
        private Consumer<FakeMachine> machines = _ -> {};
        private UnaryOperator<ApiHandler> apis = UnaryOperator.identity();

        private Builder() {}

        /// Keeps the clusters of parallel tests apart, whatever their ports.
        private static String randomPrefix() {
            var random = new SecureRandom();
            return "127." + random.nextInt(100, 255) + "." + random.nextInt(256) + ".";
        }

        /// `node1` and those after it; without any there is no cluster yet.
        public Builder managers(int count) {
            managers = count;
            return this;
        }

        /// The nodes after the managers.
        public Builder workers(int count) {
            workers = count;
            return this;
        }

        /// @param first three bytes in 127.0.0.0/8 such as `127.99.0.`, which a node's number completes
        public Builder addresses(String first) {
            prefix = first;
            return this;
        }

        /// Of every node, instead of a free one.
        public Builder apiPort(int port) {
            apiPort = port;
            return this;
        }

        /// Of every node, instead of a free one. `belt` joins nodes at 2377.
        public Builder clusterPort(int port) {
            clusterPort = port;
            return this;
        }

        /// A node is down after three of them; 1 s unless set.
        public Builder heartbeat(Duration period) {
            heartbeat = period;
            return this;
        }

        /// The clock of all nodes. TLS clients use the real time, so {@link TestNode#api} then connects to the node's socket.
        public Builder clock(InstantSource other) {
            clock = other;
            return this;
        }

        /// An operator's folder `.belt/NAME`, whose CA signs the APIs' certificates; it gets one if it has none.
        public Builder operatorFolder(Path folder) {
            operatorFolder = folder;
            return this;
        }

        /// Prepares each machine before its first start.
        public Builder machines(Consumer<FakeMachine> preparation) {
            machines = preparation;
            return this;
        }

        /// Puts something in front of the API of each node, to count, hold or drop requests.
        public Builder apis(UnaryOperator<ApiHandler> front) {
            apis = front;
            return this;
        }

        /// Returns once all nodes are ready and all managers vote.
        public TestCluster start() {
            var cluster = new TestCluster(this);
            try {
                cluster.form(managers, workers);
            } catch (RuntimeException | AssertionError e) {
                try (cluster) {
                    throw e;
                }
            }
            return cluster;
        }
    }

    private final String prefix;
    private final Consumer<FakeMachine> machines;
    private final TestNode.Shared shared;
    private final List<TestNode> nodes = new CopyOnWriteArrayList<>();

    private TestCluster(Builder settings) {
        Path folder;
        try {
            folder = Files.createTempDirectory("belt-cluster");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Path operator = settings.operatorFolder;
        this.prefix = settings.prefix;
        this.machines = settings.machines;
        this.shared =
                new TestNode.Shared(
                        folder,
                        new TestNode.PortNumbers(
                                settings.apiPort, settings.clusterPort, Ports.free()),
                        TIMERS,
                        settings.heartbeat,
                        new ApiCertificates(
                                operator == null ? folder : operator, folder.resolve("client")),
                        new FakeTasks(),
                        settings.apis,
                        settings.clock);
    }

    public static Builder builder() {
        return new Builder();
    }

    /// With the defaults of {@link Builder}; `node1` leads.
    public static TestCluster start(int managers, int workers) {
        return builder().managers(managers).workers(workers).start();
    }

    private void form(int managers, int workers) {
        if (managers == 0 && workers > 0) {
            throw new IllegalArgumentException("workers need a manager");
        }
        if (managers == 0) {
            return;
        }
        add().init();
        for (int i = 1; i < managers + workers; i++) {
            TestNode node = add();
            node.join(nodes.getFirst(), i < managers ? managerToken() : workerToken());
        }
        awaitReady();
    }

    // ---- nodes

    /// Starts the next node, `nodeN`, which is in no cluster.
    public TestNode add() {
        return add("node" + (nodes.size() + 1));
    }

    /// The same under another name.
    public TestNode add(String name) {
        TestNode node = machine(name);
        node.start();
        return node;
    }

    /// Adds the next machine, whose beltd is not started yet.
    public TestNode machine(String name) {
        return machine(name, prefix + (nodes.size() + 1));
    }

    /// The same at another address.
    ///
    /// @param address in 127.0.0.0/8
    public TestNode machine(String name, String address) {
        var node = new TestNode(name, address, shared);
        machines.accept(node.machine());
        nodes.add(node);
        return node;
    }

    /// Starts the next node and joins it as a manager.
    public TestNode addManager() {
        return addMember(managerToken());
    }

    /// Starts the next node and joins it as a worker.
    public TestNode addWorker() {
        return addMember(workerToken());
    }

    private TestNode addMember(Secret token) {
        TestNode node = add();
        node.join(leader(), token);
        awaitState(node, "ready");
        return node;
    }

    /// All that were added, in that order, whether they run or not.
    public List<TestNode> nodes() {
        return List.copyOf(nodes);
    }

    /// The last one that was added under this name.
    public TestNode node(String name) {
        return nodes().reversed().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException("there is no " + name + " in " + nodes));
    }

    /// Waits until a running node leads.
    public TestNode leader() {
        return Await.until("a node leads", this::findLeader, Optional::isPresent).orElseThrow();
    }

    private Optional<TestNode> findLeader() {
        return nodes.stream().filter(TestNode::leads).findFirst();
    }

    // ---- access

    /// A client of the leader, with an administrator's certificate.
    public ClusterClient api() {
        return leader().api();
    }

    /// The API's port on every node, for `BELT_API_PORT`.
    public int apiPort() {
        return shared.ports().api();
    }

    /// The CA and an administrator's certificate in the form of `DOCKER_CERT_PATH`.
    public Path clientCertificates() {
        return shared.certificates().clientFolder();
    }

    /// The CA of the APIs, for further certificates.
    public OperatorCa operatorCa() {
        return shared.certificates().ca();
    }

    public Secret workerToken() {
        return api().cluster().tokens().worker();
    }

    public Secret managerToken() {
        return api().cluster().tokens().manager();
    }

    /// The leader's state, for what no route shows.
    public Store store() {
        return leader().manager().store();
    }

    /// The changes that the leader's API makes, without HTTP.
    public ClusterControl control() {
        return new DaemonControl(leader().manager());
    }

    /// What the executors of all nodes run, and how.
    public FakeTasks tasks() {
        return shared.tasks();
    }

    // ---- waits, as Await does them

    /// Waits until the leader has every running member as ready, in its desired role, and reaches the managers among them.
    public void awaitReady() {
        Await.until("all running members are ready", this::unready, List::isEmpty);
    }

    private List<String> unready() {
        List<NodeSummary> listed = api().nodes().list();
        var unready = new ArrayList<String>();
        for (TestNode node : nodes) {
            if (!node.isRunning()) {
                continue;
            }
            var own = node.api().system().node();
            for (NodeSummary each : listed) {
                if (each.id().equals(own.id())
                        && !(isSettled(each)
                                && each.roleText().equals(own.role())
                                && node.hasSession())) {
                    unready.add(
                            "%s (%s): %s %s %s"
                                    .formatted(
                                            node,
                                            own.role(),
                                            each.state(),
                                            each.role(),
                                            each.standing()));
                }
            }
        }
        return unready;
    }

    private static boolean isSettled(NodeSummary node) {
        NodeSummary.Standing standing = node.standing();
        return node.ready()
                && (node.role() == Role.MANAGER
                        ? standing != null && standing.reachability() == Reachability.REACHABLE
                        : standing == null);
    }

    /// Waits until the leader has a node in a state: `ready` or `down`.
    public void awaitState(TestNode node, String state) {
        Await.until(
                node + " is " + state,
                () -> api().nodes().require(node.id()).stateText(),
                state::equals);
    }

    /// Waits until so many tasks of a service are to run and do, and all others have ended or are on nodes that do not
    /// run.
    ///
    /// @return the running ones, by slot
    public List<TaskSummary> awaitRunning(String service, int count) {
        return Await.until(
                service + " has " + count + " running tasks",
                () -> liveTasks(service),
                live ->
                        live.size() == count
                                && live.stream()
                                        .allMatch(task ->
                                                task.running()
                                                        && task.desired() == TaskState.RUNNING));
    }

    private List<TaskSummary> liveTasks(String service) {
        List<String> silent =
                nodes.stream().filter(node -> !node.isRunning()).map(TestNode::id).toList();
        return api().tasks().list(Map.of("service", List.of(service))).stream()
                .filter(task ->
                        List.of(TaskState.READY, TaskState.RUNNING).contains(task.desired())
                                || (task.running() && !silent.contains(task.nodeId())))
                .sorted(Comparator.comparingLong(TaskSummary::slot).thenComparing(TaskSummary::id))
                .toList();
    }

    /// Ends all nodes. Returns once their ports are free; their files go when the managers' logs have ended, which takes
    /// Ratis up to a second more.
    ///
    /// @throws AssertionError if a beltd has failed meanwhile
    @Override
    public void close() {
        List<BeltException> failures =
                nodes.stream().flatMap(node -> node.failures().stream()).toList();
        CompletableFuture<Void> gone =
                CompletableFuture.allOf(
                                nodes.stream()
                                        .map(TestNode::discard)
                                        .toArray(CompletableFuture<?>[]::new))
                        .whenComplete((_, _) -> delete(shared.folder()));
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(gone::join));
        Await.until(
                "the nodes' ports are free",
                () -> gone.isDone() || nodes.stream().noneMatch(TestNode::holdsPorts));
        if (!failures.isEmpty()) {
            throw new AssertionError("a beltd has failed", failures.getFirst());
        }
    }

    private static void delete(Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
