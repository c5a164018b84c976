package belt.http.testkit;

import belt.control.ops.ServiceOps;
import belt.control.slot.DirtyCheck;
import belt.core.RandomId;
import belt.core.Secret;
import belt.core.json.JsonObject;
import belt.http.json.JsonBodies;
import belt.http.swarm.node.ClusterControl;
import belt.http.swarm.node.LocalNode;
import belt.http.swarm.node.LocalTask;
import belt.model.Availability;
import belt.model.Cluster;
import belt.model.ClusterId;
import belt.model.ClusterSpec;
import belt.model.EngineDescription;
import belt.model.ManagerPeer;
import belt.model.Membership;
import belt.model.Meta;
import belt.model.Node;
import belt.model.NodeDescription;
import belt.model.NodeId;
import belt.model.NodeSpec;
import belt.model.NodeState;
import belt.model.NodeStatus;
import belt.model.Platform;
import belt.model.Resources;
import belt.model.Role;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.Task;
import belt.model.TaskId;
import belt.model.TaskState;
import belt.spec.json.ServiceSpecJson;
import belt.store.Action;
import belt.store.Entry;
import belt.store.Proposer;
import belt.store.SoftChange;
import belt.store.Store;
import belt.store.TxResult;
import belt.store.View;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/// A store that a test fills, as the leader `node1` shows it. Nothing happens in it by itself and the API can change
/// nothing: it is for answers that depend on a state alone. Tests of changes need the daemon's `TestCluster`.
public final class StoredCluster implements LocalNode {
    /// The tasks that run on this node, by id.
    public final Map<String, LocalTask> localTasks = new ConcurrentHashMap<>();

    private final Store store = new Store();
    private final List<NodeId> nodes = new ArrayList<>();

    /// With the ready nodes `node1`, `node2` and `node3`; the latter two are workers.
    public StoredCluster() {
        apply(
                new Action.PutCluster(
                        new Cluster(
                                new ClusterId(RandomId.next()),
                                Meta.NEW,
                                ClusterSpec.DEFAULT,
                                Secret.of(""),
                                Secret.of(""),
                                "",
                                Secret.of(""),
                                List.of("10.0.0.0/8"),
                                24,
                                4789,
                                List.of()),
                        0));
        addNode(Role.MANAGER);
        addNode(Role.WORKER);
        addNode(Role.WORKER);
    }

    private void addNode(Role role) {
        var id = new NodeId(RandomId.next());
        nodes.add(id);
        String address = "10.77.1." + nodes.size();
        var description =
                new NodeDescription(
                        "node" + nodes.size(),
                        new Platform("x86_64", "linux"),
                        new Resources(2_000_000_000L, 1L << 30, 0, List.of()),
                        new EngineDescription("20.10.24", Map.of(), List.of()),
                        new NodeDescription.TlsInfo("", "", ""),
                        "0.1.0");
        var peer = new ManagerPeer(address + ":2378", address + ":2377", address + ":2376");
        apply(
                new Action.PutNode(
                        new Node(
                                id,
                                0,
                                Meta.NEW,
                                new NodeSpec("", Map.of(), role, Availability.ACTIVE),
                                role,
                                Membership.ACCEPTED,
                                description,
                                new NodeStatus(NodeState.UNKNOWN, "", address),
                                role == Role.MANAGER ? peer : null),
                        0));
        store.soft(
                List.of(new SoftChange.NodeSeen(id, new NodeStatus(NodeState.READY, "", address))));
    }

    public Store store() {
        return store;
    }

    public TxResult apply(Action... actions) {
        return apply(Instant.now(), actions);
    }

    public TxResult apply(Instant at, Action... actions) {
        return store.apply(new Entry(at, List.of(List.of(actions)))).getFirst();
    }

    /// Stores a service, with a task on each of the first nodes.
    ///
    /// @param json its spec
    /// @param tasks the state of each
    public ServiceId addService(String json, TaskState... tasks) {
        ServiceSpec spec =
                ServiceSpecJson.read(JsonBodies.parse(json.getBytes(StandardCharsets.UTF_8)));
        Proposer atOnce =
                actions -> CompletableFuture.completedFuture(apply(actions.toArray(Action[]::new)));
        ServiceId id =
                new ServiceOps(store, atOnce, (_, _, _) -> List.of(), InstantSource.system())
                        .create(spec);
        long version = store.read(view -> view.service(id)).orElseThrow().specVersion();
        for (int i = 0; i < tasks.length; i++) {
            NodeId node = nodes.get(i);
            var task = new TaskId(RandomId.next());
            long place = store.read(view -> view.node(node)).orElseThrow().number();
            apply(
                    new Action.AssignTasks(
                            id,
                            version,
                            0,
                            List.of(new Action.NewTask(task, i + 1, place, TaskState.RUNNING))));
            long number = store.read(view -> view.task(task)).orElseThrow().number();
            apply(
                    new Action.ReportTasks(
                            List.of(
                                    new Action.TaskReport(
                                            number,
                                            tasks[i],
                                            Instant.now(),
                                            "",
                                            "",
                                            null,
                                            List.of()))));
        }
        return id;
    }

    @Override
    public Facts facts() {
        return new Facts(nodes.getFirst(), "10.77.1.1", State.ACTIVE, true, "", List.of());
    }

    @Override
    public Standing standing() {
        Object readOnly =
                Proxy.newProxyInstance(
                        ClusterControl.class.getClassLoader(),
                        new Class<?>[] {ClusterControl.class},
                        (_, method, given) ->
                                switch (method.getName()) {
                                    case "managers" -> Map.of(nodes.getFirst(), true);
                                    case "problems" -> List.of();
                                    case "verdicts" -> Map.of();
                                    case "isUpToDate" ->
                                            DirtyCheck.upToDate(
                                                    (View) given[0],
                                                    (Service) given[1],
                                                    (Task) given[2]);
                                    default -> throw noChanges();
                                });
        return new Standing.Leading(store, (ClusterControl) readOnly);
    }

    @Override
    public Optional<Instant> certificateEnd() {
        return Optional.empty();
    }

    @Override
    public JsonObject raft() {
        return JsonObject.empty();
    }

    @Override
    public NodeId init(InitRequest request) {
        throw noChanges();
    }

    @Override
    public NodeId restore(byte[] backup, boolean trial) {
        throw noChanges();
    }

    @Override
    public void join(JoinRequest request) {
        throw noChanges();
    }

    @Override
    public boolean addLogKey(Secret key, boolean active) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void unlock(Secret key) {
        throw noChanges();
    }

    @Override
    public void leave(boolean force) {
        throw noChanges();
    }

    private static AssertionError noChanges() {
        return new AssertionError("a stored cluster takes no changes");
    }

    @Override
    public Optional<LocalTask> findTask(TaskId id) {
        return Optional.ofNullable(localTasks.get(id.value()));
    }
}
