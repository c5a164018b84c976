package belt.control.constraint;

import belt.control.problem.ControlProblem;
import belt.core.BeltException;
import belt.core.Constraint;
import belt.model.Node;
import belt.model.Role;
import belt.net.Cidr;
import java.util.List;

/// Holds the constraints of a spec against a node of the store; all of them must be met.
public final class Constraints {
    private Constraints() {}

    /// @throws BeltException.InvalidInput with Swarm's text if it cannot be read
    public static Constraint parse(String text) {
        try {
            return Constraint.parse(text);
        } catch (IllegalArgumentException e) {
            throw new BeltException.InvalidInput(
                    ControlProblem.BAD_CONSTRAINT, String.valueOf(e.getMessage()), e);
        }
    }

    /// @throws BeltException.InvalidInput on the first that cannot be read
    public static List<Constraint> parse(List<String> texts) {
        return texts.stream().map(Constraints::parse).toList();
    }

    /// Parses the constraints of a stored spec. If one is invalid, none applies, as in Swarm: they were checked when the
    /// spec was sent.
    public static List<Constraint> parseStored(List<String> texts) {
        try {
            return parse(texts);
        } catch (BeltException.InvalidInput e) {
            return List.of();
        }
    }

    public static boolean allMatch(List<Constraint> constraints, Node node) {
        for (Constraint each : constraints) {
            if (!matches(each, node)) {
                return false;
            }
        }
        return true;
    }

    public static boolean matches(Constraint constraint, Node node) {
        if (constraint.attribute() == Constraint.Attribute.IP) {
            // a value that is no address and no range is met by no node, not even with !=
            return Cidr.find(constraint.value())
                    .filter(range ->
                            Cidr.find(node.status().address()).filter(range::contains).isPresent()
                                    == constraint.equal())
                    .isPresent();
        }
        return constraint.attribute() != Constraint.Attribute.UNKNOWN
                && constraint.accepts(valueOf(constraint, node));
    }

    /// What the node has at the constraint's key; empty if it has nothing, or the key is unknown.
    public static String valueOf(Constraint constraint, Node node) {
        return switch (constraint.attribute()) {
            case ID -> node.id().value();
            case HOSTNAME -> node.description().hostname();
            case IP -> node.status().address();
            case ROLE -> node.role() == Role.MANAGER ? "manager" : "worker";
            case OS -> node.description().platform().os();
            case ARCH -> node.description().platform().architecture();
            case NODE_LABEL -> node.spec().labels().getOrDefault(constraint.label(), "");
            case ENGINE_LABEL ->
                    node.description().engine().labels().getOrDefault(constraint.label(), "");
            case UNKNOWN -> "";
        };
    }
}
