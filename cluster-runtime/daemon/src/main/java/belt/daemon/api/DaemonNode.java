package belt.daemon.api;

import belt.agent.Agent;
import belt.agent.ingress.TaskSockets;
import belt.agent.task.RunningTask;
import belt.api.SessionMessage;
import belt.api.SessionMessage.ManagerAddress;
import belt.core.BeltException;
import belt.core.Secret;
import belt.core.json.JsonObject;
import belt.daemon.config.DaemonProblem;
import belt.daemon.config.HostPort;
import belt.daemon.config.OwnAddresses;
import belt.daemon.membership.ClusterNode;
import belt.daemon.membership.LocalState;
import belt.daemon.membership.ManagerRole;
import belt.daemon.membership.WorkerRole;
import belt.http.dto.MetricsText;
import belt.http.swarm.node.ClusterImages;
import belt.http.swarm.node.Diagnosis;
import belt.http.swarm.node.LocalNode;
import belt.http.swarm.node.LocalTask;
import belt.model.EngineDescription;
import belt.model.NodeId;
import belt.model.TaskId;
import belt.overlay.diagnosis.NodeDiagnosis;
import belt.pki.CertificateRole;
import belt.pki.NodeIdentity;
import belt.raft.RaftStatus;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// This node as the API sees it.
public final class DaemonNode implements LocalNode {
    private final OwnAddresses addresses;
    private final ClusterNode node;
    private final InstantSource clock;
    private final @Nullable NodeDiagnosis networks;
    private final IntSupplier reclaimPorts;
    private final DaemonMetrics metrics;
    private final Supplier<List<String>> usedRanges;
    private final Supplier<EngineDescription> engine;

    /// @param networks null on a node that takes no part in the cluster's networks
    /// @param reclaimPorts the repair of such a node
    public DaemonNode(
            OwnAddresses addresses,
            ClusterNode node,
            InstantSource clock,
            @Nullable NodeDiagnosis networks,
            IntSupplier reclaimPorts,
            DaemonMetrics metrics,
            Supplier<List<String>> usedRanges,
            Supplier<EngineDescription> engine) {
        this.engine = engine;
        this.usedRanges = usedRanges;
        this.addresses = addresses;
        this.node = node;
        this.clock = clock;
        this.networks = networks;
        this.reclaimPorts = reclaimPorts;
        this.metrics = metrics;
    }

    @Override
    public void measure(MetricsText text) {
        metrics.write(text);
    }

    @Override
    public Optional<ClusterImages> images() {
        return node.images().map(DaemonImages::new);
    }

    @Override
    public List<String> usedRanges() {
        return usedRanges.get();
    }

    @Override
    public Diagnosis diagnosis() {
        return networks == null
                ? new Diagnosis.None(reclaimPorts)
                : new DaemonDiagnosis(
                        this::facts,
                        addresses::dataPath,
                        clock,
                        networks,
                        addresses.config().stateDir(),
                        engine);
    }

    @Override
    public boolean isRevoked(String serial) {
        return node.isRevoked(serial) || LocalNode.super.isRevoked(serial);
    }

    @Override
    public Facts facts() {
        NodeIdentity identity = node.identity().find().orElse(null);
        LocalState state = node.state();
        List<RemoteManager> managers =
                node
                        .worker()
                        .map(activeRole -> activeRole.agent().managers())
                        .orElse(List.<ManagerAddress>of())
                        .stream()
                        .map(each -> new RemoteManager(each.nodeId(), each.clusterFrom(site())))
                        .toList();
        State shown =
                switch (state.kind()) {
                    case INACTIVE -> State.INACTIVE;
                    case PENDING -> State.PENDING;
                    case ACTIVE -> State.ACTIVE;
                    case LOCKED -> State.LOCKED;
                    case ERROR -> State.ERROR;
                };
        if (identity == null) {
            return new Facts(null, "", shown, false, state.error(), List.of());
        }
        boolean manager =
                switch (standing()) {
                    case Standing.Leading _, Standing.Following _, Standing.Leaderless _ -> true;
                    case Standing.Locked _,
                            Standing.Starting _,
                            Standing.Worker _,
                            Standing.NotMember _ ->
                            false;
                };
        // With the ID, a command that removes a clone would remove the original node.
        return new Facts(
                isClone() ? null : new NodeId(identity.nodeId()),
                addresses.config().advertiseAddress(),
                isClone() ? State.ERROR : shown,
                manager,
                state.error().isEmpty()
                        ? node.worker().map(WorkerRole::problem).orElse("")
                        : state.error(),
                managers);
    }

    @Override
    public Standing standing() {
        Optional<NodeIdentity> identity = node.identity().find();
        if (identity.isEmpty()) {
            return node.state().kind() == LocalState.Kind.LOCKED
                    ? new Standing.Locked()
                    : new Standing.NotMember();
        }
        ManagerRole activeRole = node.manager().orElse(null);
        if (activeRole == null) {
            return identity.get().role() == CertificateRole.MANAGER && !isClone()
                    ? new Standing.Starting()
                    : new Standing.Worker();
        }
        if (activeRole.leader().isPresent()) {
            return new Standing.Leading(activeRole.store(), new DaemonControl(activeRole));
        }
        if (activeRole.raft().role() == RaftStatus.Role.NONE) {
            return new Standing.Starting();
        }
        return activeRole
                .directory()
                .leader()
                .or(() -> findSessionLeader(activeRole))
                .filter(leader ->
                        !leader.nodeId().equals(activeRole.self()) && !leader.api().isEmpty())
                .<Standing>map(leader ->
                        new Standing.Following(
                                activeRole.store(), resolved(leader.apiFrom(site()))))
                .orElseGet(() -> new Standing.Leaderless(activeRole.store()));
    }

    /// A manager whose disk hangs cannot store the new term, so only its agent knows the new leader.
    private Optional<SessionMessage.ManagerAddress> findSessionLeader(ManagerRole manager) {
        return manager.raft()
                .findStall()
                .flatMap(_ -> node.worker())
                .map(WorkerRole::agent)
                .filter(Agent::connected)
                .flatMap(agent -> agent.managers().stream().findFirst());
    }

    @Override
    public Optional<Runnable> admitChange() {
        return node.manager().flatMap(role -> role.raft().admitRequest());
    }

    private boolean isClone() {
        return node.worker().filter(WorkerRole::isClone).isPresent();
    }

    private String site() {
        return addresses.config().site();
    }

    @Override
    public void stopServingBundle() {
        node.stopServingBundle();
    }

    @Override
    public void suggestManagers(List<String> found) {
        // they are this node's own way to them, whatever their site
        List<ManagerAddress> managers =
                found.stream()
                        .map(each -> new ManagerAddress(new NodeId(""), each, "", site(), ""))
                        .toList();
        node.worker().ifPresent(role -> role.agent().suggest(managers));
    }

    private static InetSocketAddress resolved(String text) {
        InetSocketAddress address = HostPort.of(text);
        return new InetSocketAddress(address.getHostString(), address.getPort());
    }

    @Override
    public NodeId init(InitRequest request) {
        try {
            if (!request.forceNewCluster() || node.identity().find().isEmpty()) {
                return node.entry().init(request);
            }
            addresses.requireCurrent(request.advertiseAddress());
            return node.entry().forceNewCluster();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BeltException.OperationFailed(
                    DaemonProblem.JOIN_FAILED, "interrupted while creating the cluster");
        }
    }

    @Override
    public NodeId restore(byte[] backup, boolean trial) throws InterruptedException {
        return node.entry().restore(backup, trial);
    }

    @Override
    public void join(JoinRequest request) throws InterruptedException {
        node.entry().join(request);
    }

    @Override
    public void unlock(Secret key) throws InterruptedException {
        node.stored().unlock(key);
    }

    @Override
    public boolean addLogKey(Secret key, boolean active) throws InterruptedException {
        return node.keyring().addLogKey(key, active);
    }

    @Override
    public void leave(boolean force) throws InterruptedException {
        node.exit().leave();
    }

    @Override
    public Optional<Instant> certificateEnd() {
        return node.identity().find().map(NodeIdentity::notAfter);
    }

    @Override
    public JsonObject raft() {
        var members = new LinkedHashMap<String, Object>();
        node.manager()
                .ifPresent(activeRole -> {
                    RaftStatus status = activeRole.raft().status();
                    members.put("Role", status.role().name().toLowerCase(java.util.Locale.ROOT));
                    members.put("Leader", status.leader() == null ? "" : status.leader().value());
                    members.put("Term", status.position().term());
                    members.put("Committed", status.position().committed());
                    members.put("Applied", status.position().applied());
                    members.put("AppliedBytes", status.position().appliedBytes());
                    members.put("DiskBytes", status.position().diskBytes());
                    members.put("Peers", status.peers().stream().map(DaemonNode::peer).toList());
                });
        return JsonObject.of(members);
    }

    private static Map<String, Object> peer(RaftStatus.Peer peer) {
        return Map.of(
                "ID", peer.id().value(),
                "Addr", peer.address(),
                "Reachable", peer.reachable());
    }

    @Override
    public Optional<LocalTask> findTask(TaskId id) {
        return node.worker().stream()
                .flatMap(role -> role.agent().running().stream())
                .filter(task -> task.id().equals(id))
                .findFirst()
                .flatMap(DaemonNode::reach);
    }

    private static Optional<LocalTask> reach(RunningTask task) {
        try {
            TaskSockets sockets = TaskSockets.of(task.container());
            return Optional.of(
                    new LocalTask(
                            task.spec(),
                            sockets.sharesNodeNetwork(),
                            sockets::connectAnywhere,
                            sockets::connect));
        } catch (IOException _) {
            return Optional.empty(); // it has just ended
        }
    }
}
