package belt.control.preview;

import belt.model.Node;
import belt.model.NodeId;
import belt.model.preview.Proposal.Fate;
import java.util.List;
import java.util.Map;

/// The nodes at one moment at which a proposal's tasks move.
///
/// @param remaining all that are in the cluster afterwards
/// @param returning those that accept tasks, or would if they were not evacuated now
/// @param open those that accept tasks
record Stage(
        Map<NodeId, Fate> evacuated, List<Node> remaining, List<Node> returning, List<Node> open) {
    boolean evacuates(Node node) {
        return evacuated.containsKey(node.id());
    }

    boolean removes(Node node) {
        return evacuated.getOrDefault(node.id(), Fate.DRAINED).leavesCluster();
    }

    boolean returns(Node node) {
        return evacuated.get(node.id()) == Fate.RETURNS;
    }
}
