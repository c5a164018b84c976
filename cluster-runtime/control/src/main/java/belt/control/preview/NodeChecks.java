package belt.control.preview;

import belt.control.update.WriterCheck.Survey;
import belt.core.NaturalOrder;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.NodeState;
import belt.model.NodeVolumes;
import belt.model.VolumeWriters;
import belt.model.preview.Finding;
import belt.model.preview.Proposal;
import belt.model.preview.ServiceChanges;
import belt.store.View;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Asks the nodes what is in the way of a change outside the cluster's state. A node that does not answer stops nothing, because it applies
/// the same rules when a task starts. Only the constructor reads the store.
final class NodeChecks {

    private final ForeignWriters writers;
    private final PortsInUse ports;
    private final boolean checksPorts;
    private final List<Node> nodes;

    NodeChecks(View view, Proposal proposal, ServiceChanges changes) {
        writers = new ForeignWriters(view, proposal, changes);
        ports = new PortsInUse(changes);
        checksPorts = ports.hasNewPorts() && !proposal.provisional();
        nodes =
                view.nodes().stream()
                        .filter(node ->
                                writers.nodes().contains(node.id())
                                        || (checksPorts
                                                && node.status().state() == NodeState.READY))
                        .sorted(
                                Comparator.comparing(
                                        node -> node.description().hostname(),
                                        NaturalOrder.INSTANCE))
                        .toList();
    }

    /// @param ties by service name, the node to which its data or its group binds it
    List<Finding> find(Survey survey, Map<String, NodeId> ties) throws InterruptedException {
        var findings = new ArrayList<Finding>();
        var taken = new ArrayList<Finding>();
        Map<NodeId, NodeVolumes> answers =
                nodes.isEmpty()
                        ? Map.of()
                        : survey.ask(nodes.stream().map(Node::id).collect(Collectors.toSet()));
        for (Node node : nodes) {
            VolumeWriters found = answers.getOrDefault(node.id(), NodeVolumes.NONE).writers();
            if (found != null) {
                findings.addAll(writers.find(node, found));
                if (checksPorts && taken.isEmpty()) {
                    ports.find(node, found.ports(), ties).ifPresent(taken::add);
                }
            }
        }
        findings.addAll(taken);
        return findings.stream().distinct().toList();
    }
}
