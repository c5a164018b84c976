package belt.client;

import belt.model.Availability;
import belt.model.Membership;
import belt.model.NodeCondition;
import belt.model.NodeDescription;
import belt.model.NodeOperations;
import belt.model.NodeSpec;
import belt.model.NodeState;
import belt.model.NodeStatus;
import belt.model.Reachability;
import belt.model.Role;
import belt.model.health.Impairment;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A node of the cluster. Values that only a newer manager knows are read as a paused worker in an unknown state; the `…Text` methods
/// return what the manager sent.
///
/// @param version of the object, for updates
/// @param description the part that the API reports
/// @param standing null unless it is a manager
/// @param drainedFrom the availability that an unfinished drain restores if it fails or is released; null if there is none
public record NodeSummary(
        String id,
        long version,
        Instant createdAt,
        NodeSpec spec,
        NodeDescription description,
        NodeStatus status,
        Membership membership,
        @Nullable Standing standing,
        Reported reported,
        @Nullable Availability drainedFrom) {
    /// A manager's status among the managers.
    public record Standing(boolean leader, Reachability reachability) {}

    /// The values as the manager sent them, for display only.
    ///
    /// @param reachability empty for a worker
    public record Reported(String role, String availability, String state, String reachability) {}

    public String hostname() {
        return description.hostname();
    }

    /// The desired role; {@link #manager} is the current one.
    public Role role() {
        return spec.role();
    }

    public Availability availability() {
        return spec.availability();
    }

    public Map<String, String> labels() {
        return spec.labels();
    }

    public NodeOperations operations() {
        return spec.operations();
    }

    /// Whether an unfinished drain may still restore its availability.
    public boolean isInDrain() {
        return drainedFrom != null;
    }

    /// The availability that it has when its maintenance is over.
    public Availability availabilityAfterDrain() {
        return drainedFrom == null ? availability() : drainedFrom;
    }

    /// Whether it is being upgraded, drained, restarted or replaced.
    public boolean isInterrupted() {
        return isInDrain() || operations().interruptsNode();
    }

    public NodeState state() {
        return status.state();
    }

    public String roleText() {
        return reported.role();
    }

    public String availabilityText() {
        return reported.availability();
    }

    public String stateText() {
        return reported.state();
    }

    public String reachabilityText() {
        return reported.reachability();
    }

    /// As the managers see it.
    public String address() {
        return status.address();
    }

    /// Empty if it has no working engine.
    public String engineVersion() {
        return description.engine().version();
    }

    public boolean leader() {
        return standing != null && standing.leader();
    }

    public boolean manager() {
        return standing != null;
    }

    /// Whether it is a manager that the leader reaches.
    public boolean reachable() {
        return standing != null && standing.reachability() == Reachability.REACHABLE;
    }

    public boolean ready() {
        return state() == NodeState.READY;
    }

    /// The jobs that it cannot do. None while it is down, because its last report is stale.
    public List<NodeCondition> conditions() {
        return state() == NodeState.DOWN ? List.of() : description.conditions();
    }

    /// Whether it is ready, but cannot do all its jobs.
    public boolean impaired() {
        return ready() && !conditions().isEmpty();
    }

    /// {@link #stateText}, or `impaired`.
    public String healthText() {
        return impaired() ? "impaired" : stateText();
    }

    /// Whether it is a manager that responds, but cannot write its Raft log.
    public boolean stalled() {
        return reachable()
                && description.conditions().stream()
                        .anyMatch(each -> each.kind() == NodeCondition.Kind.RAFT_LOG);
    }

    /// Whether it counts toward the quorum.
    public boolean votes() {
        return reachable() && !stalled();
    }

    public static List<Impairment> impairments(Collection<NodeSummary> nodes) {
        var conditions = new HashMap<String, List<NodeCondition>>();
        nodes.forEach(node -> conditions.put(node.hostname(), node.conditions()));
        return Impairment.of(conditions);
    }

    /// The leader's reason for that state; may be empty.
    public String message() {
        return status.message();
    }

    /// Whether it joined with a manager's ticket and waits to be accepted.
    public boolean waits() {
        return membership == Membership.PENDING;
    }

    /// The name of its site; empty for the default site.
    public String site() {
        return description.site();
    }

    /// The address at which other sites reach it; empty if it has none.
    public String publicAddress() {
        return description.publicAddress();
    }

    /// Whether it has an engine, and therefore keeps the cluster's own images.
    public boolean keepsImages() {
        return description.features().contains(NodeDescription.IMAGES);
    }

    /// This manager, known to be unreachable although the leader has not noticed yet.
    public NodeSummary asUnreachable() {
        return new NodeSummary(
                id,
                version,
                createdAt,
                spec,
                description,
                status,
                membership,
                new Standing(false, Reachability.UNREACHABLE),
                reported,
                drainedFrom);
    }
}
