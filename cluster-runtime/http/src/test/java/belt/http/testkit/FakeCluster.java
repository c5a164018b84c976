package belt.http.testkit;

import belt.control.allocator.IngressNetwork;
import belt.control.ops.FileOps;
import belt.control.ops.NetworkOps;
import belt.control.ops.OperatorOps;
import belt.control.ops.ServiceOps;
import belt.control.slot.DirtyCheck;
import belt.core.BeltException;
import belt.core.Bytes;
import belt.core.ProblemCode;
import belt.core.RandomId;
import belt.core.Secret;
import belt.http.json.Json;
import belt.http.swarm.ClusterControl;
import belt.http.swarm.LocalNode;
import belt.model.AttachedContainer;
import belt.model.Availability;
import belt.model.Cluster;
import belt.model.ClusterId;
import belt.model.ClusterSpec;
import belt.model.EngineDescription;
import belt.model.FileSpec;
import belt.model.JoinTicket;
import belt.model.ManagerLock;
import belt.model.ManagerPeer;
import belt.model.Membership;
import belt.model.Meta;
import belt.model.Network;
import belt.model.NetworkSpec;
import belt.model.Node;
import belt.model.NodeDescription;
import belt.model.NodeFit;
import belt.model.NodeId;
import belt.model.NodeSpec;
import belt.model.NodeState;
import belt.model.NodeStatus;
import belt.model.OperatorCertificate;
import belt.model.Platform;
import belt.model.PortConfig;
import belt.model.Resources;
import belt.model.Role;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.model.StoredFile;
import belt.model.Task;
import belt.model.TaskId;
import belt.model.TaskState;
import belt.store.Action;
import belt.store.Entry;
import belt.store.Proposer;
import belt.store.SoftChange;
import belt.store.Store;
import belt.store.TxResult;
import belt.store.View;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// A cluster in memory: a real store, changes applied at once, and tasks that run as soon as they exist.
public final class FakeCluster implements LocalNode, ClusterControl {
    /// The names of the nodes; the first one is the leader.
    private static final List<String> HOSTS = List.of("node1", "node2", "node3");

    private static final String ROOT =
            """
            -----BEGIN CERTIFICATE-----
            MIIBaTCCARCgAwIBAgIUKiAjcKVz2zzxqzbGCGbI2zYOC1gwCgYIKoZIzj0EAwIw
            -----END CERTIFICATE-----
            """;

    private final Store store = new Store();
    private final Proposer proposer =
            actions -> CompletableFuture.completedFuture(apply(actions.toArray(Action[]::new)));
    private final FileOps files = new FileOps(store, proposer);
    private final NetworkOps networks = new NetworkOps(store, proposer);
    private final OperatorOps operators = new OperatorOps(store, proposer, InstantSource.system());
    private final ServiceOps services =
            new ServiceOps(store, proposer, (_, _, spec) -> ports(spec), InstantSource.system());
    private @Nullable NodeId self;
    private volatile boolean worker;

    /// The problem code of the fake's errors.
    private record Problem(String id) implements ProblemCode {
        @Override
        public String fix() {
            return "Read the message";
        }
    }

    private TxResult apply(Action... actions) {
        return store.apply(new Entry(Instant.now(), List.of(List.of(actions)))).getFirst();
    }

    /// The cluster's store.
    public Store store() {
        return store;
    }

    // ---- this node

    @Override
    public Facts facts() {
        NodeId id = self;
        return id == null
                ? Facts.NONE
                : new Facts(
                        id,
                        "10.77.1.1",
                        State.ACTIVE,
                        true,
                        "",
                        List.of(new RemoteManager(id, "10.77.1.1:2377")));
    }

    /// Makes this node a worker.
    public void demoteSelf() {
        worker = true;
    }

    @Override
    public Standing standing() {
        if (worker) {
            return new Standing.Worker();
        }
        return self == null ? new Standing.NotMember() : new Standing.Leading(store, this);
    }

    @Override
    public NodeId init(InitRequest request) {
        apply(
                new Action.PutCluster(
                        new Cluster(
                                new ClusterId(RandomId.next()),
                                Meta.NEW,
                                request.spec(),
                                Secret.of("SWMTKN-1-digest-worker"),
                                Secret.of("SWMTKN-1-digest-manager"),
                                ROOT,
                                Secret.of("key"),
                                request.addressPool().isEmpty()
                                        ? List.of("10.0.0.0/8")
                                        : request.addressPool(),
                                request.subnetSize() == 0 ? 24 : request.subnetSize(),
                                request.dataPathPort() == 0 ? 4789 : request.dataPathPort(),
                                List.of()),
                        0));
        NodeId first = addNode(1);
        self = first;
        store.read(IngressNetwork::missing)
                .ifPresent(network -> apply(new Action.PutNetwork(network, 0)));
        return first;
    }

    /// Initialises the cluster as `docker swarm init` does, with {@link #addOthers}.
    public void initWithOthers() {
        init(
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
        addOthers();
    }

    /// Adds the other nodes.
    public void addOthers() {
        addNode(2);
        addNode(3);
    }

    private NodeId addNode(int number) {
        NodeId id = new NodeId(RandomId.next());
        String address = "10.77.1." + number;
        Role role = number == 1 ? Role.MANAGER : Role.WORKER;
        apply(
                new Action.PutNode(
                        new Node(
                                id,
                                0,
                                Meta.NEW,
                                new NodeSpec("", Map.of(), role, Availability.ACTIVE),
                                role,
                                Membership.ACCEPTED,
                                new NodeDescription(
                                        HOSTS.get(number - 1),
                                        new Platform("x86_64", "linux"),
                                        new Resources(2_000_000_000L, 1L << 30, 0, List.of()),
                                        new EngineDescription("20.10.24", Map.of(), List.of()),
                                        new NodeDescription.TlsInfo(ROOT, "c3ViamVjdA==", "a2V5"),
                                        "0.1.0",
                                        List.of(
                                                NodeDescription.FILES,
                                                NodeDescription.NETWORKS,
                                                NodeDescription.OPERATORS,
                                                NodeDescription.HISTORY)),
                                new NodeStatus(NodeState.UNKNOWN, "", address),
                                role == Role.MANAGER
                                        ? new ManagerPeer(
                                                address + ":2378",
                                                address + ":2377",
                                                address + ":2376")
                                        : null),
                        0));
        store.soft(
                List.of(new SoftChange.NodeSeen(id, new NodeStatus(NodeState.READY, "", address))));
        return id;
    }

    @Override
    public java.util.Optional<java.time.Instant> certificateEnd() {
        return java.util.Optional.empty();
    }

    @Override
    public NodeId restore(byte[] backup) {
        throw new AssertionError("not asked for");
    }

    @Override
    public void join(JoinRequest request) {
        throw new BeltException.InvalidInput(
                new Problem("fake.token"),
                "rpc error: code = InvalidArgument desc = A valid join token is necessary to join"
                        + " this cluster");
    }

    @Override
    public void unlock(Secret key) {
        throw new AssertionError("not asked for");
    }

    @Override
    public void leave(boolean force) {
        self = null;
    }

    @Override
    public Json raft() {
        return new Json.Obj(Map.of());
    }

    // ---- changes

    private static BeltException outOfSequence() {
        return new BeltException.Conflict(
                new Problem("control.out-of-sequence"),
                "rpc error: code = Unknown desc = update out of sequence");
    }

    @Override
    public ServiceId createService(ServiceSpec spec) {
        ServiceId id = services.create(spec);
        reconcile(id);
        return id;
    }

    private static List<PortConfig> ports(ServiceSpec spec) {
        return spec.endpoint() == null ? List.of() : spec.endpoint().ports();
    }

    @Override
    public void updateService(ServiceId id, long version, ServiceSpec spec) {
        services.update(id, version, spec);
        reconcile(id);
    }

    @Override
    public void rollbackService(ServiceId id, long version) {
        services.rollback(id, version);
        reconcile(id);
    }

    /// One task per slot, from the current template; all others are shut down, or removed with their slot.
    private void reconcile(ServiceId id) {
        Service service = store.read(view -> view.service(id)).orElseThrow();
        List<Node> nodes = store.read(view -> List.copyOf(view.nodes()));
        long slots =
                switch (service.spec().mode()) {
                    case ServiceMode.Replicated(long replicas) -> replicas;
                    case ServiceMode.ReplicatedJob(long concurrent, _) -> concurrent;
                    case ServiceMode.Global _, ServiceMode.GlobalJob _ -> nodes.size();
                };
        Map<Long, Task> current = new TreeMap<>();
        List<Long> outdated = new ArrayList<>();
        List<Long> surplus = new ArrayList<>();
        for (Task task : store.read(view -> List.copyOf(view.tasksOf(id)))) {
            if (task.desired().after(TaskState.RUNNING)) {
                continue;
            }
            if (task.slot() > slots) {
                surplus.add(task.number());
            } else if (store.read(view -> isUpToDate(view, service, task))) {
                current.put(task.slot(), task);
            } else {
                outdated.add(task.number());
            }
        }
        stop(outdated);
        apply(new Action.RemoveTasks(surplus));
        List<Action.NewTask> wanted = new ArrayList<>();
        for (long slot = 1; slot <= slots; slot++) {
            if (!current.containsKey(slot)) {
                Node node = nodes.get((int) ((slot - 1) % nodes.size()));
                wanted.add(
                        new Action.NewTask(
                                new TaskId(RandomId.next()),
                                slot,
                                node.number(),
                                TaskState.RUNNING));
            }
        }
        apply(new Action.AssignTasks(id, service.specVersion(), 0, wanted));
        run(id);
    }

    @Override
    public boolean isUpToDate(View view, Service service, Task task) {
        return DirtyCheck.upToDate(view, service, task);
    }

    @Override
    public List<NodeFit> placement(Service service) {
        return store.read(
                view -> belt.control.scheduler.PlacementReport.of(view, service, Instant.now()));
    }

    private void stop(List<Long> numbers) {
        apply(new Action.DesireTasks(numbers, TaskState.SHUTDOWN));
        numbers.forEach(number -> report(number, TaskState.SHUTDOWN));
    }

    private void run(ServiceId id) {
        for (Task task : store.read(view -> List.copyOf(view.tasksOf(id)))) {
            if (task.state() == TaskState.ASSIGNED) {
                report(task.number(), TaskState.RUNNING);
            }
        }
    }

    /// Completes all tasks of a job.
    public void complete(ServiceId id) {
        for (Task task : store.read(view -> List.copyOf(view.tasksOf(id)))) {
            report(task.number(), TaskState.COMPLETE);
        }
    }

    private void report(long number, TaskState state) {
        apply(
                new Action.ReportTasks(
                        List.of(
                                new Action.TaskReport(
                                        number, state, Instant.now(), "", "", null, List.of()))));
    }

    @Override
    public void removeService(ServiceId id) {
        apply(new Action.RemoveService(id));
        List<Long> numbers =
                store.read(view -> view.tasksOf(id).stream().map(Task::number).toList());
        apply(new Action.RemoveTasks(numbers));
    }

    @Override
    public void updateNode(NodeId id, long version, NodeSpec spec) {
        if (apply(new Action.SetNodeSpec(id, spec, version)) instanceof TxResult.Conflict) {
            throw outOfSequence();
        }
    }

    @Override
    public void removeNode(NodeId id, boolean force) {
        Node node = store.read(view -> view.node(id)).orElseThrow();
        if (node.status().state() == NodeState.READY && !force) {
            throw new BeltException.InvalidInput(
                    new Problem("fake.ready"),
                    "rpc error: code = FailedPrecondition desc = node "
                            + id
                            + " is not down and can't be removed");
        }
        apply(new Action.RemoveNode(id));
    }

    @Override
    public void acceptNode(NodeId id) {
        Node node = store.read(view -> view.node(id)).orElseThrow();
        apply(new Action.PutNode(node.withMembership(Membership.ACCEPTED), Action.ANY_VERSION));
    }

    @Override
    public void putTicket(JoinTicket ticket) {
        apply(new Action.PutTicket(ticket));
    }

    @Override
    public void removeTicket(String id) {
        apply(new Action.RemoveTicket(id));
    }

    @Override
    public void addOperator(OperatorCertificate certificate) {
        operators.add(certificate);
    }

    @Override
    public void revokeOperator(String serial) {
        operators.revoke(serial);
    }

    @Override
    public String createFile(FileSpec spec) {
        return files.create(spec);
    }

    @Override
    public void relabelFile(String id, long version, Map<String, String> labels) {
        files.relabel(id, version, labels);
    }

    @Override
    public void removeFile(String id) {
        files.remove(id);
    }

    @Override
    public Bytes fileContent(StoredFile file) {
        return files.content(file);
    }

    @Override
    public Network createNetwork(NetworkSpec spec) {
        return networks.create(spec);
    }

    @Override
    public void removeNetwork(String id) {
        networks.remove(id);
    }

    @Override
    public AttachedContainer attachContainer(AttachedContainer wanted) {
        return networks.attach(wanted);
    }

    @Override
    public void detachContainers(List<String> ids) {
        networks.detach(ids);
    }

    @Override
    public void updateCluster(long version, ClusterSpec spec, Rotation rotation) {
        Cluster cluster = store.read(view -> Optional.ofNullable(view.cluster())).orElseThrow();
        Cluster after =
                cluster.withSpec(spec)
                        .withTokens(
                                rotation.worker()
                                        ? Secret.of("SWMTKN-1-digest-rotated")
                                        : cluster.workerToken(),
                                cluster.managerToken());
        if (spec.autoLockManagers() != cluster.spec().autoLockManagers()) {
            String key = spec.autoLockManagers() ? "SWMKEY-1-fake" : "";
            after = after.withLock(new ManagerLock(Secret.of(key), 1));
        }
        if (apply(new Action.PutCluster(after, version)) instanceof TxResult.Conflict) {
            throw outOfSequence();
        }
    }

    @Override
    public Map<NodeId, Boolean> managers() {
        NodeId id = self;
        return id == null ? Map.of() : Map.of(id, true);
    }
}
