package belt.operations.diagnosis.dashboard;

import belt.client.ClusterOverview.Node;
import belt.core.NaturalOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Nodes in groups by the value of a label, for a map of them.
///
/// @param label such as `rack`; empty if all are in one group
/// @param groups by value, the nodes sorted by name
public record NodeGroups(String label, Map<String, List<Node>> groups) {
    /// By the label that most nodes have and that divides them best; by none if there is no such label.
    public static NodeGroups of(List<Node> nodes) {
        return of(nodes, dividingLabel(nodes));
    }

    /// @param label nodes without it are in a group with an empty name
    public static NodeGroups of(List<Node> nodes, String label) {
        var groups = new TreeMap<String, List<Node>>(NaturalOrder.INSTANCE);
        for (Node node : nodes) {
            String value = label.isEmpty() ? "" : node.labels().getOrDefault(label, "");
            groups.computeIfAbsent(value, _ -> new ArrayList<>()).add(node);
        }
        groups.values().forEach(each -> each.sort(BY_NAME));
        return new NodeGroups(label, groups);
    }

    private static final Comparator<Node> BY_NAME =
            (one, other) -> NaturalOrder.INSTANCE.compare(one.name(), other.name());

    /// More than half of the nodes have it, and a value has two nodes or more on average.
    private static String dividingLabel(List<Node> nodes) {
        Map<String, Set<String>> values = new HashMap<>();
        Map<String, Integer> owners = new HashMap<>();
        for (Node node : nodes) {
            node.labels()
                    .forEach((label, value) -> {
                        values.computeIfAbsent(label, _ -> new HashSet<>()).add(value);
                        owners.merge(label, 1, Integer::sum);
                    });
        }
        return values.entrySet().stream()
                .filter(each -> each.getValue().size() > 1)
                .filter(each -> each.getValue().size() <= nodes.size() / 2)
                .filter(each -> owners.getOrDefault(each.getKey(), 0) > nodes.size() / 2)
                .map(Map.Entry::getKey)
                .min(Comparator.naturalOrder())
                .orElse("");
    }
}
