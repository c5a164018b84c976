package belt.operations.applications.relocation;

import static org.assertj.core.api.Assertions.assertThat;

import belt.model.Membership;
import belt.model.NodeState;
import belt.operations.Summaries;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PlannedNodesTest {
    @Test
    void aNodeThatAwaitsApprovalTakesNoTasks() {
        var nodes = new PlannedNodes();
        Stream.of(
                        Summaries.node("reconnecting"),
                        Summaries.node("pending").membership(Membership.PENDING))
                .map(node -> node.state(NodeState.UNKNOWN).build())
                .forEach(node -> nodes.put(node, node.spec()));
        assertThat(nodes.finishStep().open())
                .extracting(PlannedNode::name)
                .containsExactly("reconnecting");
    }
}
