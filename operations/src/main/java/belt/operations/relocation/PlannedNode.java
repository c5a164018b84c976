package belt.operations.relocation;

import belt.client.JsonObject;
import belt.client.NodeSummary;
import belt.net.Cidr;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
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
    private static final String LABELS = "node.labels.";
    private static final String ENGINE_LABELS = "engine.labels.";

    static PlannedNode of(NodeSummary node) {
        return of(node, node.spec());
    }

    /// @param spec the one that it gets
    static PlannedNode of(NodeSummary node, JsonObject spec) {
        return new PlannedNode(
                node.hostname(),
                spec.text("Role").equals("manager"),
                spec.textMap("Labels"),
                node,
                0);
    }

    /// Its id; its name while it has none.
    String key() {
        return present == null ? name : present.id();
    }

    /// How much of a resource it has; of one that has yet to join at most the memory is known.
    long capacity(String resource) {
        if (present == null) {
            return resource.equals("memory") && machineMemoryBytes > 0
                    ? machineMemoryBytes
                    : Long.MAX_VALUE;
        }
        return Placement.amounts(present.document().object("Description", "Resources"))
                .getOrDefault(resource, 0L);
    }

    /// Whether it meets a constraint (swarm-semantics §3.4). What a node tells only when it joins may be anything.
    public boolean mayMeet(String constraint) {
        int at = constraint.contains("==") ? constraint.indexOf("==") : constraint.indexOf("!=");
        if (at < 1) {
            return true; // the cluster reports the mistake
        }
        String key = constraint.substring(0, at).strip();
        String value = constraint.substring(at + 2).strip();
        boolean equal = constraint.charAt(at) == '=';
        Predicate<String> fits = own -> own.equalsIgnoreCase(value) == equal;
        String lower = key.toLowerCase(Locale.ROOT);
        return switch (lower) {
            case "node.role" -> fits.test(manager ? "manager" : "worker");
            case "node.hostname" -> fits.test(name);
            case "node.id" -> fits.test(present == null ? "" : present.id());
            case "node.ip" -> hasAddress(value, equal);
            case "node.platform.os" -> describes(fits, "Platform", "OS");
            case "node.platform.arch" -> describes(fits, "Platform", "Architecture");
            default ->
                    lower.startsWith(LABELS)
                            ? fits.test(labels.getOrDefault(key.substring(LABELS.length()), ""))
                            : lower.startsWith(ENGINE_LABELS)
                                    && describes(
                                            fits,
                                            "Engine",
                                            "Labels",
                                            key.substring(ENGINE_LABELS.length()));
        };
    }

    private boolean describes(Predicate<String> fits, String... path) {
        return present == null || fits.test(present.document().object("Description").text(path));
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
