package belt.operations.workspace.state;

import java.util.Map;
import java.util.Set;

/// What is known of machines beside their records, for {@link Selector}.
///
/// @param groups machine → the groups it is in beside `@all`: `managers`, `workers`, `last-failed`, and `down` if the
///     cluster calls its node so
/// @param labels machine → the labels that its node has in the cluster
public record NodeFacts(Map<String, Set<String>> groups, Map<String, Map<String, String>> labels) {
    /// Nothing: for machines that are in no cluster.
    public static final NodeFacts NONE = new NodeFacts(Map.of(), Map.of());

    public NodeFacts {
        groups = Map.copyOf(groups);
        labels = Map.copyOf(labels);
    }

    boolean isIn(String machine, String group) {
        return groups.getOrDefault(machine, Set.of()).contains(group);
    }

    boolean hasLabel(String machine, String key, String value) {
        return value.equals(labels.getOrDefault(machine, Map.of()).get(key));
    }
}
