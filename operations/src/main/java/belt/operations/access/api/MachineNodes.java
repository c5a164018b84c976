package belt.operations.access.api;

import belt.client.NodeSummary;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/// Which node a machine is. Both have one name, but a machine that was made again leaves its former node behind under that
/// name: from here on a node is addressed by its id.
public final class MachineNodes {
    private MachineNodes() {}

    /// By the machines' names. Of namesakes it is the one that is ready, else the one that joined last.
    public static Map<String, NodeSummary> of(List<NodeSummary> nodes) {
        Comparator<NodeSummary> current =
                Comparator.comparing(NodeSummary::ready).thenComparing(NodeSummary::createdAt);
        return nodes.stream()
                .collect(
                        Collectors.toMap(
                                NodeSummary::hostname,
                                node -> node,
                                BinaryOperator.maxBy(current),
                                LinkedHashMap::new));
    }

    public static Optional<NodeSummary> find(List<NodeSummary> nodes, String machine) {
        return Optional.ofNullable(of(nodes).get(machine));
    }
}
