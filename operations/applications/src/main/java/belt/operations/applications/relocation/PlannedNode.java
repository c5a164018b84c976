package belt.operations.applications.relocation;

import belt.client.NodeSummary;
import belt.model.Availability;
import belt.model.NodeSpec;
import belt.model.Role;
import belt.model.placement.Candidate;
import belt.model.placement.HostFacts;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A node as it will be after a change.
///
/// @param candidate always available: callers select the nodes that accept tasks
/// @param present as it is now; null if it has yet to join
public record PlannedNode(Candidate candidate, @Nullable NodeSummary present) {
    public static PlannedNode of(NodeSummary node) {
        return of(node, node.spec());
    }

    /// @param spec the one that it gets
    static PlannedNode of(NodeSummary node, NodeSpec spec) {
        return new PlannedNode(
                new Candidate(
                        node.id(),
                        node.hostname(),
                        node.address(),
                        spec.role(),
                        spec.labels(),
                        true,
                        HostFacts.of(node.description())),
                node);
    }

    public static PlannedNode joining(
            String name, boolean manager, Map<String, String> labels, HostFacts host) {
        return new PlannedNode(
                new Candidate(
                        "", name, "", manager ? Role.MANAGER : Role.WORKER, labels, true, host),
                null);
    }

    public String name() {
        return candidate.hostname();
    }

    /// Its id; its name while it has none.
    public String key() {
        return present == null ? name() : present.id();
    }

    /// Whether tasks that cannot run on it today might run there after the change.
    boolean opensUp() {
        return present == null
                || present.availability() != Availability.ACTIVE
                || present.role() != candidate.role()
                || !present.labels().equals(candidate.labels());
    }

    public boolean mayMeet(String constraint) {
        return candidate.mayMeet(constraint);
    }
}
