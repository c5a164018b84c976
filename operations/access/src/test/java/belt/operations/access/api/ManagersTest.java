package belt.operations.access.api;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.NodeSummary;
import belt.model.Reachability;
import belt.operations.Summaries;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

public class ManagersTest {
    private static final Managers THREE =
            managers(
                    manager("m1", true, "reachable"),
                    manager("m2", false, "reachable"),
                    manager("m3", false, "reachable"),
                    worker("w1"),
                    worker("w2"));

    @Test
    void theLeaderIsFoundOnceThereIsACluster() {
        assertThat(THREE.findLeader()).contains("m1");
        assertThat(Managers.NONE.findLeader()).isEmpty();
    }

    @Test
    void oneOfThreeMayStandStillAndTwoMayNot() {
        assertThat(THREE.lossWithout(Set.of("m1", "w1", "w2"))).isEmpty();
        assertThat(THREE.lossWithout(Set.of("m1", "m3")))
                .contains(
                        "without m1, m3 only 1 of 3 managers is available, and the cluster loses its quorum");
        assertThat(THREE.lossWithout(Set.of("w1", "w2", "other"))).isEmpty();
    }

    @Test
    void aManagerThatDoesNotAnswerCountsAgainstTheOthers() {
        var managers =
                managers(
                        manager("m1", true, "reachable"),
                        manager("m2", false, "reachable"),
                        manager("m3", false, "unreachable"));
        assertThat(managers.vital(List.of("m1", "m2", "m3", "w1"))).containsExactly("m1", "m2");
        assertThat(managers.lossWithout(Set.of("m3"))).isEmpty();
    }

    @Test
    void theOnlyManagerIsMissed() {
        assertThat(managers(manager("m1", true, "reachable")).lossWithout(Set.of("m1")))
                .contains("without m1 no manager is available, and the cluster loses its quorum");
    }

    @Test
    void whoLeavesInGoodOrderIsMissedOnlyByManagersThatDoNotAnswer() {
        assertThat(THREE.lossAfter(Set.of("m1", "m3", "w1"))).isEmpty();
        assertThat(THREE.lossAfter(Set.of("w1"))).isEmpty();
        assertThat(THREE.lossAfter(Set.of("m1", "m2", "m3")))
                .contains(
                        "no manager is left, and the cluster's data is deleted with the last one");
        var managers =
                managers(
                        manager("m1", true, "reachable"),
                        manager("m2", false, "reachable"),
                        manager("m3", false, "unreachable"));
        assertThat(managers.lossAfter(Set.of("m3"))).isEmpty();
        assertThat(managers.lossAfter(Set.of("m1")))
                .contains(
                        "only 1 of the 2 remaining managers is available, and the cluster loses its quorum");
    }

    @Test
    void workersGoTogetherManagersInTurnTheLeaderLast() {
        assertThat(THREE.inTurn(List.of("m1", "w1", "m2", "w2", "m3"), name -> name))
                .containsExactly(List.of("w1", "w2"), List.of("m2"), List.of("m3"), List.of("m1"));
    }

    @Test
    void whereNobodyCanTellAllGoInTurnAndOnlyWorkersAreHarmless() {
        var unknown = new Managers(Optional.empty(), Set.of("a", "b"), Set.of("b"));
        assertThat(unknown.inTurn(List.of("a", "b"), name -> name))
                .containsExactly(List.of("a"), List.of("b"));
        assertThat(unknown.lossWithout(Set.of("a", "b")).orElseThrow())
                .contains("a quorum without a (");
        assertThat(unknown.lossAfter(Set.of("a"))).isPresent();
        assertThat(unknown.lossAfter(Set.of("b", "outside"))).isEmpty();
        assertThat(Managers.NONE.inTurn(List.of("a", "b"), name -> name))
                .containsExactly(List.of("a", "b"));
    }

    public static Managers managers(NodeSummary... nodes) {
        return Managers.of(MachineNodes.withoutMachines(List.of(nodes)));
    }

    public static NodeSummary worker(String name) {
        return node(name, null);
    }

    public static NodeSummary manager(String name, boolean leader, String reachability) {
        return node(
                name,
                new NodeSummary.Standing(
                        leader, Reachability.valueOf(reachability.toUpperCase(Locale.ROOT))));
    }

    private static NodeSummary node(
            String name, NodeSummary.@org.jspecify.annotations.Nullable Standing standing) {
        return Summaries.node(name).standing(standing).build();
    }
}
