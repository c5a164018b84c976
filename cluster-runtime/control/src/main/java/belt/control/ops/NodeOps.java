package belt.control.ops;

import belt.control.roles.RaftMembership;
import belt.control.roles.Roles;
import belt.model.JoinTicket;
import belt.model.Membership;
import belt.model.Node;
import belt.model.NodeDescription;
import belt.model.NodeId;
import belt.model.NodeSettings;
import belt.model.NodeSpec;
import belt.model.NodeState;
import belt.model.NodeStatus;
import belt.model.Role;
import belt.store.Action;
import belt.store.Proposer;
import belt.store.Store;
import belt.store.TxResult;
import java.util.Map;
import java.util.Optional;

/// Requested changes of nodes; only on the leader.
public final class NodeOps {
    private final Store store;
    private final Commit commit;
    private final RaftMembership membership;

    public NodeOps(Store store, Proposer proposer, RaftMembership membership) {
        this.store = store;
        this.commit = new Commit(proposer, store);
        this.membership = membership;
    }

    /// Replaces the spec of a node: labels, availability, role.
    ///
    /// @param version the version that the caller saw
    public void update(NodeId id, long version, NodeSpec spec) {
        Node node =
                store.read(view -> view.node(id))
                        .orElseThrow(() -> SwarmTexts.nodeNotFound(id.value()));
        if (node.meta().version() != version) {
            throw SwarmTexts.outOfSequence();
        }
        if (node.membership() == Membership.PENDING) {
            throw SwarmTexts.waitsForApproval(node.description().hostname());
        }
        if (spec.labels().containsKey(NodeSettings.OBSOLETE_DRAIN_LABEL)) {
            throw SwarmTexts.unsupported(
                    "this belt is too old to drain nodes, because the leader now runs all drains: upgrade the belt CLI");
        }
        if (node.spec().role() == Role.MANAGER && spec.role() == Role.WORKER) {
            requireDemotable(node);
        }
        // a node that has joined just now has not described itself: the Raft group checks it again
        boolean described = !node.description().beltVersion().isEmpty();
        if (described && node.spec().role() == Role.WORKER && spec.role() == Role.MANAGER) {
            Optional<String> old = store.read(view -> Roles.tooOld(view, node));
            if (old.isPresent()) {
                throw SwarmTexts.noPromotion(old.get());
            }
            requireReachable(node.description());
        }
        if (commit.of(new Action.SetNodeSpec(id, spec.withoutOldReason(), version))
                instanceof TxResult.Conflict) {
            throw SwarmTexts.outOfSequence();
        }
    }

    private void requireReachable(NodeDescription node) {
        boolean otherSites =
                store.read(view ->
                        view.nodes().stream()
                                .map(Node::description)
                                .anyMatch(other ->
                                        !other.beltVersion().isEmpty()
                                                && !other.site().equals(node.site())));
        if (otherSites && node.publicAddress().isEmpty()) {
            throw SwarmTexts.noPublicAddress(node.hostname());
        }
    }

    private void requireDemotable(Node node) {
        long wanted =
                store.read(view ->
                        view.nodes().stream()
                                .filter(other -> other.spec().role() == Role.MANAGER)
                                .count());
        if (wanted <= 1) {
            throw SwarmTexts.lastManager();
        }
        Map<NodeId, Boolean> members = Roles.working(membership.members(), store);
        if (members.containsKey(node.id()) && !Roles.quorumWithout(members, node.id())) {
            throw SwarmTexts.quorum();
        }
    }

    /// Accepts a node that requested to join with a manager's ticket; it gets its certificate on its next request. No
    /// effect on a node that was accepted before.
    public void accept(NodeId id) {
        Node node =
                store.read(view -> view.node(id))
                        .orElseThrow(() -> SwarmTexts.nodeNotFound(id.value()));
        if (node.membership() == Membership.ACCEPTED) {
            return;
        }
        Role role =
                store.read(view ->
                        view.tickets().stream()
                                .filter(ticket -> ticket.useBy(id).isPresent())
                                .map(JoinTicket::role)
                                .findFirst()
                                .orElse(Role.WORKER));
        NodeSpec before = node.spec();
        var spec = new NodeSpec(before.name(), before.labels(), role, before.availability());
        Node accepted =
                node.withSpec(spec)
                        .withRole(role, null)
                        .withMembership(Membership.ACCEPTED)
                        .withStatus(new NodeStatus(NodeState.UNKNOWN, "", node.status().address()));
        if (commit.of(new Action.PutNode(accepted, node.meta().version()))
                instanceof TxResult.Conflict) {
            throw SwarmTexts.outOfSequence();
        }
    }

    /// Removes a node from the cluster.
    ///
    /// @param force also if it is READY
    public void remove(NodeId id, boolean force) {
        Node node =
                store.read(view -> view.node(id))
                        .orElseThrow(() -> SwarmTexts.nodeNotFound(id.value()));
        if (node.manager() != null || membership.members().containsKey(id)) {
            throw SwarmTexts.stillManager(id.value());
        }
        if (node.status().state() == NodeState.READY && !force) {
            throw SwarmTexts.notDown(node);
        }
        commit.of(new Action.RemoveNode(id));
    }
}
