package belt.model.placement;

import belt.core.Constraint;
import belt.model.Node;
import belt.model.Platform;
import belt.model.Role;
import java.math.BigInteger;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Evaluates placement constraints (swarm-semantics §3.4).
public final class Constraints {
    private Constraints() {}

    /// Parses the constraints of a stored spec. If one is invalid, none applies, as in Swarm: they were checked when the
    /// spec was sent.
    public static List<Constraint> parseStored(List<String> texts) {
        try {
            return texts.stream().map(Constraint::parse).toList();
        } catch (IllegalArgumentException _) {
            return List.of();
        }
    }

    public static boolean allMatch(List<Constraint> constraints, Node node) {
        return constraints.isEmpty() || allMatch(constraints, Candidate.of(node));
    }

    public static boolean allMatch(List<Constraint> constraints, Candidate node) {
        for (Constraint each : constraints) {
            if (!matches(each, node)) {
                return false;
            }
        }
        return true;
    }

    public static boolean matches(Constraint constraint, Candidate node) {
        if (constraint.attribute() == Constraint.Attribute.IP) {
            return node.id() == null || matchesAddress(constraint, node);
        }
        String value = valueOf(constraint, node);
        return constraint.attribute() != Constraint.Attribute.UNKNOWN
                && (value == null || constraint.accepts(value));
    }

    private static boolean matchesAddress(Constraint constraint, Candidate node) {
        String[] range = constraint.value().split("/", 2);
        byte[] network = parseAddress(range[0]);
        int bits = network.length * 8;
        int prefix =
                range.length == 1
                        ? bits
                        : range[1].matches("\\d{1,3}") ? Integer.parseInt(range[1]) : -1;
        if (bits == 0 || prefix < 0 || prefix > bits) {
            return false; // even with !=
        }
        if ("".equals(node.id()) && (range.length == 1 || node.address().isEmpty())) {
            // A single address is that of an existing node.
            return range.length > 1 || !constraint.equal();
        }
        byte[] own = parseAddress(node.address());
        boolean inside =
                own.length == network.length
                        && new BigInteger(1, own).xor(new BigInteger(1, network)).bitLength()
                                <= bits - prefix;
        return inside == constraint.equal();
    }

    /// Empty if the text is not a complete address. The JDK also accepts abbreviations such as `10.1`.
    private static byte[] parseAddress(String text) {
        try {
            return text.contains(":") || text.split("\\.", -1).length == 4
                    ? InetAddress.ofLiteral(text).getAddress()
                    : new byte[0];
        } catch (IllegalArgumentException _) {
            return new byte[0];
        }
    }

    /// The node's value for the constraint's key: empty if it has none, and null if it is unknown.
    public static @Nullable String valueOf(Constraint constraint, Candidate node) {
        Platform platform = node.host().platform();
        Map<String, String> engineLabels = node.host().engineLabels();
        return switch (constraint.attribute()) {
            case ID -> node.id();
            case HOSTNAME -> node.hostname();
            case IP -> node.address();
            case ROLE -> node.role() == Role.MANAGER ? "manager" : "worker";
            case OS -> platform == null ? null : platform.os();
            case ARCH -> platform == null ? null : platform.architecture();
            case NODE_LABEL -> node.labels().getOrDefault(constraint.label(), "");
            case ENGINE_LABEL ->
                    engineLabels == null ? null : engineLabels.getOrDefault(constraint.label(), "");
            case UNKNOWN -> "";
        };
    }
}
