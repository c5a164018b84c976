package belt.daemon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.agent.task.Executor;
import belt.agent.task.RuntimeExecutor;
import belt.api.Message;
import belt.api.MessageCodec;
import belt.core.BeltException;
import belt.core.Bytes;
import belt.core.Deadline;
import belt.core.RandomId;
import belt.core.Secret;
import belt.core.testkit.Ports;
import belt.daemon.api.DaemonControl;
import belt.daemon.config.DaemonConfig;
import belt.daemon.config.DaemonProblem;
import belt.daemon.config.OwnAddresses;
import belt.daemon.join.Joining;
import belt.daemon.membership.ClusterNode;
import belt.daemon.membership.LocalState;
import belt.daemon.membership.ManagerRole;
import belt.daemon.membership.NodeRuntime;
import belt.http.dto.Fields;
import belt.http.dto.ServiceSpecReader;
import belt.http.swarm.ClusterControl;
import belt.http.swarm.LocalNode;
import belt.model.Availability;
import belt.model.Cluster;
import belt.model.ClusterSpec;
import belt.model.EngineDescription;
import belt.model.FileKind;
import belt.model.FileSpec;
import belt.model.JoinTicket;
import belt.model.Location;
import belt.model.Membership;
import belt.model.Meta;
import belt.model.Node;
import belt.model.NodeDescription;
import belt.model.NodeId;
import belt.model.NodeSpec;
import belt.model.NodeState;
import belt.model.NodeStatus;
import belt.model.OperatorCertificate;
import belt.model.Platform;
import belt.model.Resources;
import belt.model.Role;
import belt.model.ServiceId;
import belt.model.Task;
import belt.model.TaskId;
import belt.model.TaskState;
import belt.pki.CertificateRequest;
import belt.pki.CertificateRole;
import belt.pki.CurrentIdentity;
import belt.pki.JoinToken;
import belt.pki.NodeIdentity;
import belt.pki.Pem;
import belt.pki.TokenCheck;
import belt.pki.UnlockKey;
import belt.store.Action;
import belt.store.SoftChange;
import belt.transport.CloseCause;
import belt.transport.DialOptions;
import belt.transport.EventLoops;
import belt.transport.StreamClient;
import belt.transport.StreamLimits;
import belt.transport.StreamListener;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Memberships and roles of nodes in this process: their streams, certificates and logs are real, on loopback; there
/// are no tasks and networks.
class MembershipTest {
    private static final String HOST = "127.0.0.1";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration INTERVAL = Duration.ofMillis(20);

    @TempDir private Path folder;

    private final List<ClusterNode> running = new ArrayList<>();
    private final List<String> withoutNetworks = new CopyOnWriteArrayList<>();
    private final List<BeltException> fatal = new CopyOnWriteArrayList<>();

    /// A host that runs nothing.
    private record IdleHost(String hostname, TlsFacts tls, List<String> withoutNetworks)
            implements NodeRuntime {
        @Override
        public NodeDescription description() {
            return new NodeDescription(
                    hostname,
                    platform(),
                    new Resources(1, 1, 1, List.of()),
                    new EngineDescription("", Map.of(), List.of(), ""),
                    tls.get(),
                    "0.1.0",
                    List.of(
                            NodeDescription.FILES,
                            NodeDescription.ROOT_ROTATION,
                            NodeDescription.RAFT_KEY,
                            NodeDescription.OPERATORS));
        }

        @Override
        public void heartbeat(Duration period) {}

        @Override
        public Platform platform() {
            return new Platform("x86_64", "linux");
        }

        @Override
        public Executor executor(NodeId id) {
            return new RuntimeExecutor(Map.of());
        }

        @Override
        public CompletableFuture<Void> networks(Message.NetworkUpdate update) {
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public void leaveNetworks() {
            withoutNetworks.add(hostname);
        }

        @Override
        public Consumer<Message.IngressTable> forwarder() {
            return _ -> {};
        }
    }

    private DaemonConfig config(String name) throws IOException {
        return new DaemonConfig(
                HOST,
                name,
                folder.resolve(name),
                folder.resolve(name + "-run"),
                "",
                Ports.free(),
                Ports.free(),
                folder.resolve("tls"),
                "",
                "",
                List.of(),
                "info",
                Location.DEFAULT);
    }

    private ClusterNode start(DaemonConfig config) {
        var identity = new CurrentIdentity();
        var node =
                new ClusterNode(
                        OwnAddresses.of(config),
                        identity,
                        new IdleHost(config.hostname(), new TlsFacts(identity), withoutNetworks),
                        fatal::add,
                        InstantSource.system());
        running.add(node);
        return node;
    }

    private void stop(ClusterNode node) {
        running.remove(node);
        node.close();
    }

    private ClusterNode firstManager(DaemonConfig config) throws InterruptedException {
        ClusterNode node = start(config);
        init(node);
        return node;
    }

    private static void init(ClusterNode node) throws InterruptedException {
        node.init(
                new LocalNode.InitRequest(
                        "",
                        "",
                        "",
                        0,
                        List.of(),
                        0,
                        false,
                        ClusterSpec.DEFAULT,
                        Availability.ACTIVE));
    }

    private static ManagerRole manager(ClusterNode node) {
        return node.manager().orElseThrow();
    }

    private static NodeId id(ClusterNode node) {
        return new NodeId(node.identity().get().nodeId());
    }

    private ClusterNode join(
            ClusterNode leader, int port, DaemonConfig config, Function<Cluster, Secret> token)
            throws InterruptedException {
        Cluster cluster = cluster(leader);
        ClusterNode node = start(config);
        node.join(
                new LocalNode.JoinRequest(
                        "",
                        "",
                        "",
                        List.of(HOST + ":" + port),
                        token.apply(cluster),
                        Availability.ACTIVE));
        return node;
    }

    private static Cluster cluster(ClusterNode manager) {
        return manager(manager).store().read(view -> Objects.requireNonNull(view.cluster()));
    }

    private static Node known(ClusterNode leader, NodeId id) {
        return manager(leader).store().read(view -> view.node(id).orElseThrow());
    }

    /// Retries as clients do: the leader writes the node too.
    private static void setRole(ClusterNode leader, NodeId id, Role role)
            throws InterruptedException {
        eventually(
                "the role is accepted",
                () -> {
                    Node node = known(leader, id);
                    try {
                        new DaemonControl(manager(leader))
                                .updateNode(id, node.meta().version(), node.spec().withRole(role));
                        return true;
                    } catch (BeltException.Conflict _) {
                        return false;
                    }
                });
    }

    private static void eventually(String what, Deadline.Condition condition)
            throws InterruptedException {
        assertThat(Deadline.in(TIMEOUT).await(INTERVAL, condition)).as(what).isTrue();
    }

    @AfterEach
    void stopAll() {
        List.copyOf(running).reversed().forEach(this::stop);
        assertThat(fatal).isEmpty();
    }

    @Test
    void aWorkerBecomesAManagerAndAWorkerAgain() throws Exception {
        DaemonConfig own = config("one");
        ClusterNode one = firstManager(own);
        ClusterNode two = join(one, own.clusterPort(), config("two"), Cluster::workerToken);
        assertThat(two.manager()).isEmpty();

        setRole(one, id(two), Role.MANAGER);
        eventually(
                "two is in the Raft group",
                () ->
                        two.manager().isPresent()
                                && manager(one).raft().status().peers().size() == 1);
        eventually(
                "two has the cluster's state",
                () -> manager(two).store().read(view -> view.node(id(one))).isPresent());
        assertThat(two.identity().get().role()).isEqualTo(CertificateRole.MANAGER);

        setRole(one, id(two), Role.WORKER);
        eventually(
                "two has left the Raft group",
                () -> two.manager().isEmpty() && manager(one).raft().status().peers().isEmpty());
        eventually(
                "two has a worker's certificate",
                () -> two.identity().get().role() == CertificateRole.WORKER);
    }

    @Test
    void membersTakeUpTheirMembershipAfterARestart() throws Exception {
        DaemonConfig ofOne = config("one");
        DaemonConfig ofTwo = config("two");
        ClusterNode one = firstManager(ofOne);
        ClusterNode two = join(one, ofOne.clusterPort(), ofTwo, Cluster::workerToken);
        NodeId worker = id(two);
        var control = new DaemonControl(manager(one));
        Instant now = Instant.now();
        control.addOperator(
                new OperatorCertificate("1f", "ada", "admin", now, now.plusSeconds(600), null));
        control.revokeOperator("1f");
        eventually("two refuses a revoked operator", () -> two.isRevoked("1f"));
        stop(two);
        stop(one);

        ClusterNode again = start(ofOne);
        again.resume();
        ClusterNode twoAgain = start(ofTwo);
        assertThat(twoAgain.isRevoked("1f")).as("before it reaches a manager").isTrue();
        twoAgain.resume();

        eventually("one leads again", () -> manager(again).raft().isLeader());
        eventually("two is back", () -> known(again, worker).status().state() == NodeState.READY);
    }

    @Test
    void aClusterContinuesFromItsBackupOnAnotherMachine() throws Exception {
        DaemonConfig ofOne = config("one");
        ClusterNode one = firstManager(ofOne);
        ClusterNode two = join(one, ofOne.clusterPort(), config("two"), Cluster::workerToken);
        NodeId lost = id(one);
        NodeId worker = id(two);
        var backup = new ByteArrayOutputStream();
        manager(one).store().save(backup);
        Cluster cluster = cluster(one);
        stop(two);
        stop(one);

        DaemonConfig ofThree = config("three");
        ClusterNode three = start(ofThree);
        three.restore(backup.toByteArray());

        assertThat(three.identity().get().clusterId()).isEqualTo(cluster.id().value());
        assertThat(known(three, lost).role()).isEqualTo(Role.WORKER);
        assertThat(known(three, worker).description().hostname()).isEqualTo("two");
        assertThat(manager(three).directory().managers())
                .extracting(Message.ManagerAddress::nodeId)
                .containsExactly(id(three));
        join(three, ofThree.clusterPort(), config("four"), _ -> cluster.managerToken());
        eventually(
                "the old token makes a manager",
                () -> manager(three).raft().status().peers().size() == 1);

        stop(three);
        ClusterNode again = start(ofThree);
        again.resume();
        eventually("it has kept the cluster", () -> again.manager().isPresent());
    }

    @Test
    void aDamagedForeignOrMissingLogIsRebuiltOnceTheOthersHaveALeader() throws Exception {
        DaemonConfig ofOne = config("one");
        DaemonConfig ofTwo = config("two");
        DaemonConfig ofThree = config("three");
        ClusterNode one = firstManager(ofOne);
        ClusterNode two = join(one, ofOne.clusterPort(), ofTwo, Cluster::managerToken);
        ClusterNode three = join(one, ofOne.clusterPort(), ofThree, Cluster::managerToken);
        String kept = secret(one, "kept");
        stop(three);
        stop(two);
        Path log = ManagerRole.folder(ofThree);
        Path segment;
        try (Stream<Path> files = Files.walk(log)) {
            segment =
                    files.filter(each -> each.getFileName().toString().startsWith("log_"))
                            .findFirst()
                            .orElseThrow();
        }
        byte[] damaged = Files.readAllBytes(segment);
        damaged[40] ^= 1;
        Files.write(segment, damaged);

        ClusterNode again = start(ofThree);
        again.resume();
        assertThat(again.manager()).as("one of three managers is no majority").isEmpty();
        assertThat(segment).hasBinaryContent(damaged);
        start(ofTwo).resume();
        stopOnceItHas(again, kept);

        DaemonConfig foreign = config("foreign");
        stop(firstManager(foreign));
        Files.move(log, folder.resolve("first"));
        Files.move(ManagerRole.folder(foreign), log);
        again = start(ofThree);
        again.resume();
        stopOnceItHas(again, kept);

        Files.move(log, folder.resolve("second"));
        again = start(ofThree);
        again.resume();
        stopOnceItHas(again, kept);
    }

    private void stopOnceItHas(ClusterNode node, String file) throws InterruptedException {
        eventually(
                "it has the cluster's state",
                () ->
                        node.manager()
                                .flatMap(role -> role.store().read(view -> view.file(file)))
                                .isPresent());
        assertThat(node.worker().orElseThrow().awaitSettled(TIMEOUT)).as("it votes").isTrue();
        stop(node);
    }

    @Test
    void damagedBackupsAndMembersAreLeftAlone() throws Exception {
        ClusterNode node = start(config("one"));
        assertThatThrownBy(() -> node.restore(new byte[] {1, 2, 3}))
                .isInstanceOf(BeltException.class);
        assertThat(node.state()).isEqualTo(LocalState.INACTIVE);

        init(node);
        NodeId id = id(node);
        assertThatThrownBy(() -> init(node)).hasMessageContaining("already part of a swarm");
        assertThat(id(node)).isEqualTo(id);
        assertThat(manager(node).raft().isLeader()).isTrue();
    }

    @Test
    void whoIsRemovedForgetsTheCluster() throws Exception {
        DaemonConfig own = config("one");
        ClusterNode one = firstManager(own);
        ClusterNode two = join(one, own.clusterPort(), config("two"), Cluster::workerToken);

        new DaemonControl(manager(one)).removeNode(id(two), true);

        eventually("two is in no cluster", () -> two.identity().find().isEmpty());
        eventually("two says why", () -> two.state().kind() == LocalState.Kind.ERROR);
        assertThat(two.worker()).isEmpty();
        assertThat(withoutNetworks).containsExactly("two");
    }

    @Test
    void aNodeThatLeftIsTheSameOneWhenItReturns() throws Exception {
        DaemonConfig own = config("one");
        DaemonConfig other = config("two");
        ClusterNode one = firstManager(own);
        ClusterNode two = join(one, own.clusterPort(), other, Cluster::workerToken);
        NodeId id = id(two);
        eventually(
                "it has a label",
                () -> {
                    Node node = known(one, id);
                    var labelled =
                            new NodeSpec(
                                    "", Map.of("disk", "ssd"), Role.WORKER, Availability.ACTIVE);
                    try {
                        new DaemonControl(manager(one))
                                .updateNode(id, node.meta().version(), labelled);
                        return true;
                    } catch (BeltException.Conflict _) {
                        return false;
                    }
                });

        two.leave();
        assertThat(two.state()).isEqualTo(LocalState.INACTIVE);
        stop(two);
        eventually("it is down", () -> known(one, id).status().state() == NodeState.DOWN);
        ClusterNode again = join(one, own.clusterPort(), other, Cluster::managerToken);

        assertThat(id(again)).isEqualTo(id);
        eventually("it is a manager now", () -> again.manager().isPresent());
        eventually("it is ready", () -> known(one, id).status().state() == NodeState.READY);
        assertThat(known(one, id).spec().labels()).containsEntry("disk", "ssd");
        assertThat(manager(one).store().<Integer>read(view -> view.nodes().size())).isEqualTo(2);

        setRole(one, id, Role.WORKER);
        eventually("it is a worker again", () -> again.manager().isEmpty());
        again.leave();
        new DaemonControl(manager(one)).removeNode(id, true);
        stop(again);
        ClusterNode third = join(one, own.clusterPort(), other, Cluster::workerToken);
        assertThat(id(third)).as("it was removed").isNotEqualTo(id);
    }

    @Test
    void aManagerThatLeftByForceIsTheSameNodeWhenItReturns() throws Exception {
        DaemonConfig own = config("one");
        DaemonConfig other = config("three");
        ClusterNode one = firstManager(own);
        ClusterNode two = join(one, own.clusterPort(), config("two"), Cluster::managerToken);
        eventually("the second is a member", () -> known(one, id(two)).manager() != null);
        ClusterNode three = join(one, own.clusterPort(), other, Cluster::managerToken);
        NodeId id = id(three);
        eventually("the third is a member", () -> known(one, id).manager() != null);

        three.leave();
        stop(three);
        eventually("it is down", () -> known(one, id).status().state() == NodeState.DOWN);
        ClusterNode again = join(one, own.clusterPort(), other, Cluster::workerToken);

        assertThat(id(again)).isEqualTo(id);
        assertThat(known(one, id).manager()).isNull();
        assertThat(manager(one).store().<Integer>read(view -> view.nodes().size())).isEqualTo(3);
    }

    private static void rotateCa(ClusterNode leader) {
        Cluster cluster = cluster(leader);
        ClusterSpec now = cluster.spec();
        ClusterSpec wanted = now.withForceRotate(now.forceRotate() + 1);
        new DaemonControl(manager(leader))
                .updateCluster(cluster.meta().version(), wanted, ClusterControl.Rotation.NONE);
    }

    private static List<String> roots(ClusterNode node) {
        return node.identity().get().roots().stream().map(Pem::of).toList();
    }

    @Test
    void aRotationOfTheCaWaitsForEveryNodeAndOutlivesItsLeader() throws Exception {
        DaemonConfig ofOne = config("one");
        DaemonConfig ofTwo = config("two");
        DaemonConfig ofFour = config("four");
        ClusterNode one = firstManager(ofOne);
        ClusterNode two = join(one, ofOne.clusterPort(), ofTwo, Cluster::managerToken);
        ClusterNode three = join(one, ofOne.clusterPort(), config("three"), Cluster::managerToken);
        ClusterNode four = join(one, ofOne.clusterPort(), ofFour, Cluster::workerToken);
        Cluster before = cluster(one);
        String former = before.rootCertificate();
        stop(four);
        JoinToken ticket = JoinToken.create(former, new SecureRandom());
        new DaemonControl(manager(one))
                .putTicket(
                        new JoinTicket(
                                ticket.id(),
                                Role.WORKER,
                                "batch",
                                List.of("seven"),
                                Instant.now().plusSeconds(600),
                                List.of()));

        rotateCa(one);

        String next = Objects.requireNonNull(cluster(one).rotation()).rootCertificate();
        eventually(
                "the managers trust both roots",
                () ->
                        List.of(one, two, three).stream()
                                .allMatch(node -> roots(node).equals(List.of(former, next))));
        stop(one);
        eventually(
                "another manager leads",
                () -> manager(two).raft().isLeader() || manager(three).raft().isLeader());
        ClusterNode leader = manager(two).raft().isLeader() ? two : three;
        assertThat(cluster(leader).rotation()).as("it waits for four").isNotNull();
        join(leader, ofTwo.clusterPort(), config("five"), _ -> before.workerToken());

        start(ofFour).resume(); // knows only the former root
        start(ofOne).resume();

        eventually("the rotation has ended", () -> cluster(leader).rotation() == null);
        eventually(
                "no node trusts the former root",
                () -> running.stream().allMatch(node -> roots(node).equals(List.of(next))));
        Cluster after = cluster(leader);
        assertThat(after.rootCertificate()).isEqualTo(next);
        var issuer = Pem.certificates(next).getFirst();
        eventually(
                "the nodes report it, as clients expect",
                () ->
                        manager(leader)
                                .store()
                                .<Boolean>read(view ->
                                        view.nodes().stream()
                                                .allMatch(node ->
                                                        node.description()
                                                                .tls()
                                                                .equals(
                                                                        NodeDescription.TlsInfo.of(
                                                                                next, issuer)))));
        join(leader, ofTwo.clusterPort(), config("six"), Cluster::workerToken);
        ClusterNode late = start(config("seven"));
        assertThatThrownBy(() ->
                        late.join(
                                new LocalNode.JoinRequest(
                                        "",
                                        "",
                                        "",
                                        List.of(HOST + ":" + ofTwo.clusterPort()),
                                        before.workerToken(),
                                        Availability.ACTIVE)))
                .hasMessageContaining("A valid join token is necessary");
        Optional<Duration> again =
                late.joinByTicket(
                        List.of(HOST + ":" + ofTwo.clusterPort()),
                        new Joining.Request(ticket.text(), "seven", HOST, Availability.ACTIVE));
        assertThat(again).as("a ticket outlives the root that it names").isEmpty();
        assertThat(roots(late)).containsExactly(next);
    }

    private static void lockManagers(ClusterNode leader, boolean wanted) {
        Cluster cluster = cluster(leader);
        ClusterSpec spec = cluster.spec().withAutoLock(wanted);
        new DaemonControl(manager(leader))
                .updateCluster(cluster.meta().version(), spec, ClusterControl.Rotation.NONE);
    }

    /// Whether a text is readable in any file of a node's keys and log.
    private static boolean isOnDisk(DaemonConfig config, String text) {
        for (String part : List.of("certificates", "raft")) {
            try (Stream<Path> files = Files.walk(config.stateDir().resolve(part))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
                        return true;
                    }
                }
            } catch (IOException | UncheckedIOException _) {
                return true; // a file was replaced meanwhile: the next look is right
            }
        }
        return false;
    }

    @Test
    void lockedManagersNeedTheirKeyAfterARestart() throws Exception {
        DaemonConfig ofOne = config("one");
        DaemonConfig ofTwo = config("two");
        ClusterNode one = firstManager(ofOne);
        ClusterNode two = join(one, ofOne.clusterPort(), ofTwo, Cluster::managerToken);
        assertThat(isOnDisk(ofOne, "PRIVATE KEY")).isTrue();

        for (boolean locked : List.of(true, false, true)) {
            lockManagers(one, locked);
            for (DaemonConfig each : List.of(ofOne, ofTwo)) {
                eventually(
                        "keys are readable only if they are not locked",
                        () -> isOnDisk(each, "PRIVATE KEY") != locked);
            }
        }
        assertThat(isOnDisk(ofOne, cluster(one).workerToken().reveal())).isFalse();
        assertThat(isOnDisk(ofTwo, cluster(one).workerToken().reveal())).isFalse();
        Secret key = Objects.requireNonNull(cluster(one).lock()).key();
        stop(two);

        ClusterNode again = start(ofTwo);
        again.resume();
        assertThat(again.state()).isEqualTo(LocalState.LOCKED);
        assertThatThrownBy(() -> init(again)).hasMessageContaining("needs to be unlocked");
        Secret other = UnlockKey.create(new SecureRandom()).text();
        assertThatThrownBy(() -> again.unlock(other))
                .isInstanceOf(BeltException.MissingCredentials.class)
                .hasMessage("swarm could not be unlocked: invalid key provided");
        assertThatThrownBy(() -> again.unlock(Secret.of("SWMKEY-1-x")))
                .isInstanceOf(BeltException.InvalidInput.class)
                .hasMessage("invalid key string");
        assertThat(again.state()).isEqualTo(LocalState.LOCKED);

        try (var _ = new ServerSocket(ofTwo.raftPort())) {
            assertThatThrownBy(() -> again.unlock(key)).isInstanceOf(BeltException.Conflict.class);
        }
        assertThat(again.state()).as("after a start that failed").isEqualTo(LocalState.LOCKED);
        again.unlock(key);
        String worker = cluster(one).workerToken().reveal();
        eventually(
                "it has read its log",
                () ->
                        manager(again)
                                .store()
                                .<Boolean>read(view -> {
                                    Cluster read = view.cluster();
                                    return read != null
                                            && read.workerToken().reveal().equals(worker);
                                }));
        assertThatThrownBy(() -> again.unlock(key))
                .hasMessage("swarm is not locked")
                .hasFieldOrPropertyWithValue("code", DaemonProblem.NOT_LOCKED);
    }

    private static Fields json(String text) {
        return Fields.parse(text.getBytes(StandardCharsets.UTF_8));
    }

    /// A node without a process, which is ready for tasks.
    private static NodeId silentNode(ClusterNode leader) throws Exception {
        Node self = known(leader, id(leader));
        var id = new NodeId(RandomId.next());
        NodeDescription like = self.description();
        var node =
                new Node(
                        id,
                        0,
                        Meta.NEW,
                        self.spec().withRole(Role.WORKER),
                        Role.WORKER,
                        Membership.ACCEPTED,
                        new NodeDescription(
                                "silent",
                                like.platform(),
                                like.resources(),
                                new EngineDescription("28.0", Map.of(), List.of(), ""),
                                like.tls(),
                                like.beltVersion(),
                                like.features()),
                        new NodeStatus(NodeState.UNKNOWN, "", "127.0.0.9"),
                        null);
        manager(leader).raft().propose(List.of(new Action.PutNode(node, 0))).get();
        var ready = new NodeStatus(NodeState.READY, "", "127.0.0.9");
        manager(leader).store().soft(List.of(new SoftChange.NodeSeen(id, ready)));
        return id;
    }

    private static Task runOn(ClusterNode leader, NodeId node, String name, String secret)
            throws InterruptedException {
        ServiceId service =
                new DaemonControl(manager(leader))
                        .createService(
                                ServiceSpecReader.read(
                                        json(
                                                """
                                                {"Name":"%s","Labels":{"a":"%s-label"},"TaskTemplate":{"Runtime":"belt/exec",
                                                "ContainerSpec":{"Command":["sleep"],"Env":["A=%s-env"],"Secrets":[{"SecretID":"%s",
                                                "SecretName":"%s","File":{"Name":"s","UID":"0","GID":"0","Mode":292}}]},
                                                "Placement":{"Constraints":["node.id==%s"]}}}\
                                                """
                                                        .formatted(
                                                                name, name, name, secret, name,
                                                                node))));
        eventually("there is a task", () -> !tasks(leader, service).isEmpty());
        return tasks(leader, service).getFirst();
    }

    private static List<Task> tasks(ClusterNode leader, ServiceId service) {
        return manager(leader)
                .store()
                .read(view ->
                        view.tasksOf(service).stream().filter(task -> task.number() != 0).toList());
    }

    private static String secret(ClusterNode leader, String name) {
        byte[] content = (name + "-content").getBytes(StandardCharsets.UTF_8);
        return new DaemonControl(manager(leader))
                .createFile(new FileSpec(FileKind.SECRET, name, Map.of(), "", Bytes.of(content)));
    }

    /// Everything that a manager sends on a stream.
    private static final class Received implements StreamListener {
        private final List<Message> messages = new CopyOnWriteArrayList<>();
        private final List<String> payloads = new CopyOnWriteArrayList<>();

        @Override
        public void onOpen(belt.transport.Stream stream) {}

        @Override
        public void onFrame(belt.transport.Stream stream, byte kind, byte[] payload) {
            payloads.add(new String(payload, StandardCharsets.ISO_8859_1));
            MessageCodec.decode(kind, payload).ifPresent(messages::add);
        }

        @Override
        public void onClose(belt.transport.Stream stream, CloseCause cause) {}

        boolean has(String text) {
            return payloads.stream().anyMatch(each -> each.contains(text));
        }

        boolean has(Class<? extends Message> kind) {
            return messages.stream().anyMatch(kind::isInstance);
        }
    }

    private static void send(belt.transport.Stream stream, Message message) {
        stream.send(MessageCodec.kind(message), MessageCodec.payload(message));
    }

    @Test
    void aWorkersIdentityReadsOnlyItsOwnTasksByAnyMessage() throws Exception {
        DaemonConfig own = config("one");
        ClusterNode one = firstManager(own);
        ClusterNode two = join(one, own.clusterPort(), config("two"), Cluster::workerToken);
        NodeIdentity worker = two.identity().get();
        NodeDescription description = known(one, id(two)).description();
        stop(two); // its agent would take the session back
        NodeId silent = silentNode(one);
        String hidden = secret(one, "hidden");
        Task other = runOn(one, silent, "hidden", hidden);
        Map<Class<?>, Object> ids =
                Map.of(
                        NodeId.class, silent,
                        TaskId.class, other.id(),
                        ServiceId.class, other.serviceId());
        Cluster cluster = cluster(one);
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), own.clusterPort());
        InstantSource clock = InstantSource.system();
        var token = new TokenCheck(JoinToken.parse(cluster.workerToken()), clock);
        var asWorker = new Received();
        var asStranger = new Received();
        try (EventLoops loops = EventLoops.start(1);
                var client = new StreamClient(loops, StreamLimits.Buffers.DEFAULT)) {
            var member = client.connect(DialOptions.member(address, () -> worker, clock), asWorker);
            var stranger = client.connect(DialOptions.joining(address, token), asStranger);
            var hello = new Message.Hello(1, 1, description, HOST, List.of());
            send(member, hello);
            eventually("there is a session", () -> asWorker.has(Message.Assignments.class));

            String request = CertificateRequest.create().pem();
            for (String text :
                    List.of(hidden, "hidden", silent.value(), other.id().value(), request)) {
                for (Message each : new EveryMessage(ids, text).all()) {
                    send(member, each);
                    send(stranger, each);
                }
                send(member, hello); // one of them was a greeting with another description
            }

            runOn(one, new NodeId(worker.nodeId()), "visible", secret(one, "visible"));
            eventually("its own task arrives", () -> asWorker.has("visible-env"));
            eventually("a certificate arrives", () -> asWorker.has(Message.RenewReply.class));
            send(stranger, new Message.RootRequest());
            eventually("the root arrives", () -> asStranger.has(Message.RootReply.class));
        }
        assertThat(asWorker.messages)
                .filteredOn(each -> each instanceof Message.RenewReply)
                .allMatch(each ->
                        each instanceof Message.RenewReply reply
                                && reply.role() == Role.WORKER
                                && reply.logKey().reveal().isEmpty());
        for (String secret :
                List.of(
                        "hidden-env",
                        "hidden-label",
                        "hidden-content",
                        "PRIVATE KEY",
                        cluster.workerToken().reveal(),
                        cluster.managerToken().reveal(),
                        cluster(one).dataKey().reveal())) {
            assertThat(asWorker.has(secret)).as(secret).isFalse();
            assertThat(asStranger.has(secret)).as(secret).isFalse();
        }
        assertThat(tasks(one, other.serviceId()))
                .as("nobody but its node reports on a task")
                .allMatch(task -> task.state() == TaskState.ASSIGNED);
    }
}
