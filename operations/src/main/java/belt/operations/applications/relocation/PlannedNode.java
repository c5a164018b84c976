package belt.operations.applications.relocation;

import belt.client.NodeSummary;
import belt.core.Constraint;
import belt.model.NodeDescription;
import belt.model.NodeSpec;
import belt.model.Role;
import belt.net.Cidr;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A node as it will be after a change.
///
/// @param labels its node labels
/// @param present as it is now; null if it has yet to join
/// @param machineMemoryBytes of one that has yet to join; 0 if unknown
public record PlannedNode(
        String name,
        boolean manager,
        Map<String, String> labels,
        @Nullable NodeSummary present,
        long machineMemoryBytes) {
    public static PlannedNode of(NodeSummary node) {
        return of(node, node.spec());
    }

    /// @param spec the one that it gets
    static PlannedNode of(NodeSummary node, NodeSpec spec) {
        return new PlannedNode(
                node.hostname(), spec.role() == Role.MANAGER, spec.labels(), node, 0);
    }

    /// Its id; its name while it has none.
    public String key() {
        return present == null ? name : present.id();
    }

    /// How much of a resource it has; of one that has yet to join at most the memory is known.
    long capacity(String resource) {
        if (present == null) {
            return resource.equals("memory") && machineMemoryBytes > 0
                    ? machineMemoryBytes
                    : Long.MAX_VALUE;
        }
        return Placement.amounts(present.description().resources()).getOrDefault(resource, 0L);
    }

    /// Whether it meets a constraint (swarm-semantics §3.4). What a node tells only when it joins may be anything.
    public boolean mayMeet(String text) {
        Constraint constraint;
        try {
            constraint = Constraint.parse(text);
        } catch (IllegalArgumentException _) {
            return true; // the cluster reports the mistake
        }
        return switch (constraint.attribute()) {
            case ROLE -> constraint.accepts(manager ? "manager" : "worker");
            case HOSTNAME -> constraint.accepts(name);
            case ID -> constraint.accepts(present == null ? "" : present.id());
            case IP -> hasAddress(constraint.value(), constraint.equal());
            case OS -> describes(constraint, node -> node.platform().os());
            case ARCH -> describes(constraint, node -> node.platform().architecture());
            case NODE_LABEL -> constraint.accepts(labels.getOrDefault(constraint.label(), ""));
            case ENGINE_LABEL ->
                    describes(
                            constraint,
                            node -> node.engine().labels().getOrDefault(constraint.label(), ""));
            case UNKNOWN -> false;
        };
    }

    private boolean describes(Constraint constraint, Function<NodeDescription, String> attribute) {
        return present == null || constraint.accepts(attribute.apply(present.description()));
    }

    /// A single address in a constraint is that of a node that exists.
    private boolean hasAddress(String range, boolean wanted) {
        if (present == null) {
            return !wanted || range.contains("/");
        }
        Optional<Cidr> own = Cidr.find(present.address());
        return Cidr.find(range)
                .filter(each -> own.filter(each::contains).isPresent() == wanted)
                .isPresent();
    }
}
