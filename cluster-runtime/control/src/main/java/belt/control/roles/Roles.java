package belt.control.roles;

import belt.api.Message;
import belt.api.RoleMessage;
import belt.core.BeltException;
import belt.core.Loop;
import belt.model.ContainerFeatures;
import belt.model.ManagerPeer;
import belt.model.MinimumVersion;
import belt.model.Node;
import belt.model.NodeCondition;
import belt.model.NodeDescription;
import belt.model.NodeId;
import belt.model.NodeState;
import belt.model.Role;
import belt.model.SecretReferences;
import belt.model.state.Maintenance;
import belt.model.state.StoredSecret;
import belt.store.Action;
import belt.store.Change;
import belt.store.Proposer;
import belt.store.Store;
import belt.store.View;
import belt.store.Watch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reconciles Raft membership with the desired roles: promoted nodes become members once their server is waiting,
/// demoted ones leave the group, the leader last and after transferring leadership (swarm-semantics §6.5). One thread,
/// one change at a time.
public final class Roles implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Roles.class);
    private static final Duration RETRY = Duration.ofSeconds(5);

    private record Request(
            NodeId id, RoleMessage.RaftJoin message, CompletableFuture<Message> answer) {}

    private final Loop loop = new Loop("roles", Duration.ofMinutes(15), LOG::warn);
    private final Store store;
    private final Proposer proposer;
    private final RaftMembership membership;
    private final NodeId self;
    private final ConcurrentLinkedQueue<Request> requests = new ConcurrentLinkedQueue<>();
    private final Watch watch;
    private final Thread thread;

    public Roles(Store store, Proposer proposer, RaftMembership membership, NodeId self) {
        this.store = store;
        this.proposer = proposer;
        this.membership = membership;
        this.self = self;
        this.watch = store.watch(_ -> {}, Change.OfNode.class);
        this.thread = Thread.ofPlatform().name("roles").daemon(true).unstarted(this::run);
    }

    public void start() {
        thread.start();
    }

    /// Handles a promoted node whose Raft server waits to become a member.
    public CompletableFuture<Message> join(NodeId id, RoleMessage.RaftJoin message) {
        var request = new Request(id, message, new CompletableFuture<>());
        requests.add(request);
        watch.wake();
        return request.answer();
    }

    private void run() {
        try {
            do {
                loop.attempt(() -> {
                    answerRequests();
                    reconcile();
                });
            } while (watch.next(RETRY) != null);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        requests.forEach(request ->
                request.answer().complete(new RoleMessage.RaftJoined("the leader changed")));
    }

    private void answerRequests() throws InterruptedException {
        var early = new ArrayList<Request>();
        for (Request request = requests.poll(); request != null; request = requests.poll()) {
            if (isDescribed(request.id())) {
                request.answer().complete(new RoleMessage.RaftJoined(admit(request)));
            } else {
                early.add(request);
            }
        }
        requests.addAll(early);
    }

    /// Whether a node's description is stored. That of a node that has joined just now follows within milliseconds, and
    /// its change wakes this thread.
    private boolean isDescribed(NodeId id) {
        return store.read(view -> view.node(id))
                .map(node -> !node.description().beltVersion().isEmpty())
                .orElse(true);
    }

    private String admit(Request request) throws InterruptedException {
        Node node = store.read(view -> view.node(request.id())).orElse(null);
        if (node == null || node.spec().role() != Role.MANAGER) {
            return "node " + request.id() + " has not been promoted to manager";
        }
        Optional<String> old = store.read(view -> tooOld(view, node));
        if (old.isPresent()) {
            return old.get(); // it repeats the request, also after an upgrade
        }
        ManagerPeer known = node.manager();
        String member =
                known != null && known.hasMoved()
                        ? known.raftAddress()
                        : request.message().raftAddress();
        for (Node other : store.read(view -> List.copyOf(view.managers()))) {
            ManagerPeer taken = other.manager();
            if (taken != null
                    && taken.hasMoved()
                    && taken.raftAddress().equals(member)
                    && !other.id().equals(node.id())) {
                return member
                        + " is the former address of manager "
                        + other.description().hostname()
                        + "; replace that manager first, or use another address";
            }
        }
        var peer =
                new ManagerPeer(
                        member, request.message().clusterAddress(), request.message().apiAddress());
        try {
            membership.add(node.id(), peer.raftAddress());
            settle(new Action.SetNodeRole(node.id(), Role.MANAGER, peer));
            LOG.info("node {} was promoted to manager", node.id());
            return "";
        } catch (BeltException e) {
            LOG.warn("promotion of node {} failed: {}", node.id(), e.getMessage());
            return String.valueOf(e.getMessage());
        }
    }

    /// Why a node's beltd is too old for the log; empty if it is not. A beltd that cannot read the stored state would
    /// stop, but still count as a manager.
    public static Optional<String> tooOld(View view, Node candidate) {
        NodeDescription node = candidate.description();
        String refusal = "node " + node.hostname() + " cannot become a manager: its beltd ";
        if (node.outdated()) {
            return Optional.of(
                    refusal
                            + node.beltVersion()
                            + " is older than "
                            + MinimumVersion.TEXT
                            + "; run belt repair "
                            + node.hostname());
        }
        if (!view.networks().isEmpty() && !node.knowsNetworks()) {
            return Optional.of(refusal + "runs without the cluster's networks");
        }
        if (!view.resources(Maintenance.KIND).isEmpty()
                && !node.features().contains(Maintenance.FEATURE)) {
            return Optional.of(refusal + "is too old for the maintenance pages of this cluster");
        }
        if (!view.resources(StoredSecret.KIND).isEmpty()
                && !node.features().contains(SecretReferences.FEATURE)) {
            return Optional.of(refusal + "is too old for the stored secrets of this cluster");
        }
        return view.services().stream()
                        .map(service ->
                                ContainerFeatures.CURRENT.requiredBy(service.spec().container()))
                        .allMatch(node.features()::containsAll)
                ? Optional.empty()
                : Optional.of(refusal + "is too old for the container settings of this cluster");
    }

    private void reconcile() throws InterruptedException {
        try {
            followAddresses();
            demote();
            evict();
        } catch (BeltException e) {
            LOG.warn("Raft membership change failed, retrying in {}: {}", RETRY, e.getMessage());
        }
    }

    private void followAddresses() throws InterruptedException {
        for (Node node : store.read(view -> List.copyOf(view.managers()))) {
            ManagerPeer peer = node.manager();
            String host = node.status().address();
            if (peer != null
                    && node.status().state() == NodeState.READY
                    && !host.isEmpty()
                    && !peer.clusterAddress().startsWith(host + ":")) {
                LOG.info(
                        "manager {} has moved from {} to {}",
                        node.id(),
                        peer.clusterAddress(),
                        host);
                settle(new Action.SetNodeRole(node.id(), Role.MANAGER, peer.movedTo(host)));
            }
        }
    }

    private void demote() throws InterruptedException {
        List<Node> unwanted =
                store.read(view ->
                        view.managers().stream()
                                .filter(node ->
                                        node.spec().role() == Role.WORKER
                                                && node.role() == Role.MANAGER)
                                .toList());
        for (Node node : unwanted) {
            if (node.id().equals(self)) {
                handOver();
                return;
            }
            if (!quorumWithout(node.id())) {
                LOG.warn("not demoting node {}: quorum would be lost", node.id());
                continue;
            }
            membership.remove(node.id());
            settle(new Action.SetNodeRole(node.id(), Role.WORKER, null));
            LOG.info("node {} was demoted to worker", node.id());
        }
    }

    private void handOver() throws InterruptedException {
        for (Map.Entry<NodeId, Boolean> member : membership.members().entrySet()) {
            boolean stays =
                    store.read(view -> view.node(member.getKey()))
                            .filter(node ->
                                    node.conditions().stream()
                                            .noneMatch(each ->
                                                    each.kind() == NodeCondition.Kind.RAFT_LOG))
                            .map(node -> node.spec().role() == Role.MANAGER)
                            .orElse(false);
            if (!member.getKey().equals(self) && member.getValue() && stays) {
                LOG.info(
                        "transferring leadership to {}: this node is being demoted",
                        member.getKey());
                membership.transferLeadership(member.getKey());
                return;
            }
        }
    }

    /// Removes members of the group whose node object no longer exists.
    private void evict() throws InterruptedException {
        for (NodeId member : membership.members().keySet()) {
            boolean known = store.read(view -> view.node(member)).isPresent();
            if (!known && !member.equals(self) && quorumWithout(member)) {
                membership.remove(member);
            }
        }
    }

    /// For any thread.
    public boolean quorumWithout(NodeId leaving) {
        return quorumWithout(working(membership.members(), store), leaving);
    }

    /// The members, of which those that cannot write their Raft log count as unreachable.
    public static Map<NodeId, Boolean> working(Map<NodeId, Boolean> members, Store store) {
        return store.read(view -> {
            var working = new HashMap<>(members);
            working.replaceAll((id, reachable) ->
                    reachable
                            && view.node(id).stream()
                                    .flatMap(node -> node.conditions().stream())
                                    .noneMatch(each -> each.kind() == NodeCondition.Kind.RAFT_LOG));
            return working;
        });
    }

    /// Whether more than half of the remaining members can be reached.
    public static boolean quorumWithout(Map<NodeId, Boolean> members, NodeId leaving) {
        long rest = members.keySet().stream().filter(id -> !id.equals(leaving)).count();
        long reachable =
                members.entrySet().stream()
                        .filter(each -> each.getValue() && !each.getKey().equals(leaving))
                        .count();
        return reachable >= rest / 2 + 1;
    }

    private void settle(Action action) throws InterruptedException {
        try {
            proposer.propose(List.of(action)).get(20, TimeUnit.SECONDS);
        } catch (java.util.concurrent.ExecutionException
                | java.util.concurrent.TimeoutException e) {
            LOG.warn("storing {} failed: {}", action, e.toString());
        }
    }

    public Loop loop() {
        return loop;
    }

    @Override
    public void close() {
        watch.close();
        thread.interrupt();
        try {
            thread.join(Duration.ofSeconds(5));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
