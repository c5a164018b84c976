package belt.operations.access.api;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.NodeSummary;
import belt.model.NodeState;
import belt.operations.Summaries;
import belt.operations.workspace.state.Access;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.NodeIds;
import belt.provider.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MachineNodesTest {
    private static final Machine WEB = machine("m1", "web");

    @TempDir private Path folder;

    private static Machine machine(String id, String name) {
        return Machine.named(name, id, "local", "demo").addresses(List.of("10.0.0.1")).build();
    }

    private static NodeSummary node(String id, int joined, NodeState state, String address) {
        return Summaries.node("web")
                .id(id)
                .createdAt(Instant.ofEpochSecond(joined))
                .state(state)
                .address(address)
                .build();
    }

    private ClusterState cluster() {
        return new ClusterState(folder, Access.READ_WRITE);
    }

    private MachineNodes mapping(String recorded, NodeSummary... nodes) {
        cluster().inventory().put(List.of(WEB));
        cluster().inventory().nodeIds().record(Map.of(WEB, recorded));
        return MachineNodes.of(cluster(), List.of(nodes));
    }

    @Test
    void theRecordedNodeWinsEvenWhileItIsDown() {
        NodeSummary own = node("own", 1, NodeState.DOWN, "192.168.0.1");
        NodeSummary other = node("other", 2, NodeState.READY, "192.168.0.2");
        MachineNodes mapping = mapping("own", other, own);
        assertThat(mapping.byName()).isEqualTo(Map.of("web", own));
        assertThat(mapping.findMachine(other)).isEmpty();
        assertThat(Managers.of(mapping).nodesOf(Set.of("web"))).containsExactly(own);
    }

    @Test
    void aChangedHostNameDoesNotMatter() {
        NodeSummary own = Summaries.node("ip-10-0-0-1").id("own").build();
        assertThat(mapping("own", own).byName()).isEqualTo(Map.of("web", own));
    }

    @Test
    void aMachineThatAnotherToolJoinedAgainHasItsNewNode() {
        NodeSummary former = node("former", 1, NodeState.DOWN, "192.168.0.1");
        NodeSummary next = node("next", 2, NodeState.READY, "192.168.0.1");
        assertThat(mapping("former", former, next).find("web")).contains(next);
        assertThat(mapping("former", next).find("web")).contains(next);
        assertThat(mapping("former", former, next).findCurrentMachine(former)).isEmpty();
        assertThat(mapping("former", former, next).findCurrentMachine(next))
                .map(Machine::name)
                .contains("web");
    }

    @Test
    void withoutARecordTheAddressDecidesAndThenTheState() {
        NodeSummary own = node("own", 1, NodeState.DOWN, "10.0.0.1");
        NodeSummary ready = node("ready", 2, NodeState.READY, "10.0.0.2");
        NodeSummary down = node("down", 3, NodeState.DOWN, "10.0.0.3");
        assertThat(mapping("", ready, own, down).find("web")).contains(own);
        assertThat(mapping("", down, ready).find("web")).contains(ready);
    }

    @Test
    void aRecordBelongsToOneMachineAndIsRemovedWithIt() throws IOException {
        Machine bare = machine("m2", "db");
        cluster().nowNode(bare);
        mapping("first");
        mapping("second");
        NodeIds ids = cluster().inventory().nodeIds();
        assertThat(ids.of(List.of(WEB, bare))).isEqualTo(Map.of("web", "second"));
        assertThat(ids.of(List.of(machine("m3", "web")))).isEmpty();
        cluster().inventory().remove(List.of("web"));
        assertThat(Files.readString(folder.resolve("became-nodes"))).isEqualTo("m2\n");
    }
}
