package belt.model;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A member of the cluster.
///
/// @param id its id
/// @param number a small number, assigned when the node is first stored; identifies the node in the log
/// @param meta version and times
/// @param spec desired configuration
/// @param role the role it has; differs from the spec's while a promotion or demotion is in progress
/// @param membership whether it was admitted
/// @param description what the node reported about itself; empty texts until its first session
/// @param status what the leader observed
/// @param manager its addresses as a manager; null unless it is a member of the Raft group
public record Node(
        NodeId id,
        long number,
        Meta meta,
        NodeSpec spec,
        Role role,
        Membership membership,
        NodeDescription description,
        NodeStatus status,
        @Nullable ManagerPeer manager) {
    public Node withMeta(Meta other) {
        return new Node(id, number, other, spec, role, membership, description, status, manager);
    }

    public Node withNumber(long other) {
        return new Node(id, other, meta, spec, role, membership, description, status, manager);
    }

    public Node withSpec(NodeSpec other) {
        return new Node(id, number, meta, other, role, membership, description, status, manager);
    }

    public Node withRole(Role other, @Nullable ManagerPeer peer) {
        return new Node(id, number, meta, spec, other, membership, description, status, peer);
    }

    public Node withMembership(Membership other) {
        return new Node(id, number, meta, spec, role, other, description, status, manager);
    }

    public Node withDescription(NodeDescription other) {
        return new Node(id, number, meta, spec, role, membership, other, status, manager);
    }

    public Node withStatus(NodeStatus other) {
        return new Node(id, number, meta, spec, role, membership, description, other, manager);
    }

    /// The address to which other nodes send the traffic of the cluster's networks.
    public String dataPath() {
        return description.dataPath().isEmpty() ? status.address() : description.dataPath();
    }

    /// The jobs that it could not do when it was last heard.
    public List<NodeCondition> conditions() {
        if (!description.outdated()) {
            return description.conditions();
        }
        String cause = description.beltVersion() + " is older than " + MinimumVersion.TEXT;
        var outdated = new NodeCondition(NodeCondition.Kind.OUTDATED, cause, meta.updatedAt());
        return Stream.concat(Stream.of(outdated), description.conditions().stream()).toList();
    }

    /// Whether it gets new tasks while it is up. An outdated node is like a paused one.
    public boolean takesTasks() {
        return spec.availability() == Availability.ACTIVE && !description.outdated();
    }

    /// Whether new tasks may be placed here.
    public boolean usable() {
        return status.state() == NodeState.READY && takesTasks() && !description.shuttingDown();
    }

    /// Whether new connections may go to its containers.
    public boolean acceptsTraffic() {
        return status.state() != NodeState.DOWN && !description.shuttingDown();
    }

    /// Whether connections go to other nodes where possible, because it may not pass them on.
    public boolean impairsTraffic() {
        for (NodeCondition each : conditions()) {
            if (each.kind().barsTraffic()) {
                return true;
            }
        }
        return false;
    }

    /// Whether it is expected back from a planned shutdown, so that the containers of Compose projects wait for it even while it is down.
    public boolean isExpectedBack() {
        return description.shuttingDown()
                && spec.availability() != Availability.DRAIN
                && !description.engine().isDead();
    }

    /// Whether a service's containers have to leave it.
    public boolean evicts(ServiceSpec service) {
        return invalid(service.task().runtime())
                && !(isExpectedBack() && ContainerReuse.appliesTo(service));
    }

    /// Whether its tasks of this runtime must run elsewhere: it is down or drained (swarm-semantics §1.7), or they are
    /// containers and its engine is dead.
    public boolean invalid(TaskRuntime runtime) {
        return isSilent(runtime) || spec.availability() == Availability.DRAIN;
    }

    /// Whether the leader receives no more statuses of its tasks of this runtime.
    public boolean isSilent(TaskRuntime runtime) {
        return status.state() == NodeState.DOWN
                || (runtime == TaskRuntime.CONTAINER && description.engine().isDead());
    }
}
