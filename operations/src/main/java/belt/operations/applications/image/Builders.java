package belt.operations.applications.image;

import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.NaturalOrder;
import belt.model.Availability;
import belt.model.image.ClusterImage;
import belt.operations.applications.relocation.PlannedNode;
import belt.operations.workspace.invocation.Risks;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Chooses the architecture of a build, and its node.
///
/// @param nodes all of the cluster
public record Builders(List<NodeSummary> nodes) {
    /// The node label, with the value `true`, of nodes that build before all others.
    public static final String LABEL = "belt.builder";

    static String architecture(NodeSummary node) {
        return ClusterImage.architecture(node.description().platform().architecture());
    }

    /// The nodes that could get a container or lead, and know nothing of the cluster's own images.
    public List<String> outdated() {
        return nodes.stream()
                .filter(node ->
                        node.ready() && !node.keepsImages() && !node.engineVersion().isEmpty())
                .filter(node -> node.manager() || node.availability() == Availability.ACTIVE)
                .map(NodeSummary::hostname)
                .toList();
    }

    /// @throws BeltException.Refused if there are such nodes
    public void requireCurrent() {
        if (!outdated().isEmpty()) {
            throw new BeltException.Refused(
                            ImageProblem.OLD_NODE,
                            "beltd on "
                                    + Risks.named(outdated())
                                    + " is too old for images without a registry")
                    .withRemedy("belt upgrade");
        }
    }

    /// The architectures that suit a service, first the one that most of its nodes have.
    public List<String> architectures(BuildSource source, List<String> constraints) {
        List<NodeSummary> meeting =
                nodes.stream()
                        .filter(node ->
                                constraints.stream().allMatch(PlannedNode.of(node)::mayMeet))
                        .toList();
        Map<String, Long> counts =
                (meeting.isEmpty() ? nodes : meeting)
                        .stream()
                                .collect(
                                        Collectors.groupingBy(
                                                Builders::architecture, Collectors.counting()));
        return (source.architectures().isEmpty() ? counts.keySet() : source.architectures())
                .stream()
                        .sorted(
                                Comparator.comparingLong(
                                                (String each) -> -counts.getOrDefault(each, 0L))
                                        .thenComparing(each -> each))
                        .toList();
    }

    /// The nodes that can build, in an order that stays the same: the first has the layers of the last build. Managers come before
    /// workers, as everybody reaches them.
    List<NodeSummary> of(String architecture) {
        return nodes.stream()
                .filter(node ->
                        node.ready()
                                && node.keepsImages()
                                && architecture(node).equals(architecture))
                .sorted(
                        Comparator.comparing((NodeSummary node) ->
                                        !node.labels().getOrDefault(LABEL, "").equals("true"))
                                .thenComparing(node -> !node.manager())
                                .thenComparing(NodeSummary::hostname, NaturalOrder.INSTANCE))
                .toList();
    }
}
