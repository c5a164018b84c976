package belt.operations.applications.image;

import belt.client.NodeSummary;
import belt.core.NaturalOrder;
import belt.model.Availability;
import belt.model.image.BuilderInfo;
import belt.model.image.ClusterImage;
import belt.operations.applications.relocation.PlannedNode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Chooses the architecture of a build, and its node.
///
/// @param nodes all of the cluster
record Builders(List<NodeSummary> nodes) {
    static String architecture(NodeSummary node) {
        return ClusterImage.architecture(node.description().platform().architecture());
    }

    boolean isMixed() {
        return nodes.stream().map(Builders::architecture).distinct().count() > 1;
    }

    /// The architectures that suit a service: first its current one, then the one that most of its nodes have.
    ///
    /// @param dataNodes the ids of the nodes that have its volumes
    /// @param current the architecture on which it runs; empty if there is none
    List<String> architectures(
            BuildSource source, List<String> constraints, Set<String> dataNodes, String current) {
        List<NodeSummary> candidates = prefer(nodes, node -> !node.engineVersion().isEmpty());
        candidates =
                prefer(
                        candidates,
                        node -> constraints.stream().allMatch(PlannedNode.of(node)::mayMeet));
        candidates = prefer(candidates, node -> dataNodes.contains(node.id()));
        // A paused node keeps its tasks, so it is no reason to change the architecture.
        candidates =
                prefer(
                        candidates,
                        node ->
                                node.ready()
                                        && (node.availability() == Availability.ACTIVE
                                                || (node.availability() == Availability.PAUSE
                                                        && architecture(node).equals(current))));
        Map<String, Long> counts =
                candidates.stream()
                        .collect(
                                Collectors.groupingBy(
                                        Builders::architecture, Collectors.counting()));
        return (source.architectures().isEmpty() ? counts.keySet() : source.architectures())
                .stream()
                        .sorted(
                                Comparator.comparing((String each) ->
                                                !(each.equals(current) && counts.containsKey(each)))
                                        .thenComparingLong(each -> -counts.getOrDefault(each, 0L))
                                        .thenComparing(each -> each))
                        .toList();
    }

    /// Those that match, or all if none does.
    private static List<NodeSummary> prefer(
            List<NodeSummary> nodes, Predicate<NodeSummary> condition) {
        List<NodeSummary> matching = nodes.stream().filter(condition).toList();
        return matching.isEmpty() ? nodes : matching;
    }

    /// The nodes that can build, in an order that stays the same: the first has the layers of the last build. Managers come before
    /// workers, as everybody reaches them.
    List<NodeSummary> of(String architecture) {
        return nodes.stream()
                .filter(node ->
                        node.ready()
                                && node.keepsImages()
                                && !node.description().outdated()
                                && architecture(node).equals(architecture))
                .sorted(
                        Comparator.comparing((NodeSummary node) ->
                                        !node.labels()
                                                .getOrDefault(BuilderInfo.LABEL, "")
                                                .equals("true"))
                                .thenComparing(node -> !node.manager())
                                .thenComparing(NodeSummary::hostname, NaturalOrder.INSTANCE))
                .toList();
    }
}
