package belt.operations.diagnosis.why;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.NodeVerdict;
import belt.client.NodeVerdict.Obstacle;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReasonsTest {
    private static final Obstacle MEMORY =
            new Obstacle("512 MiB of memory short", "", "reserve at most 512 MiB of memory", "");
    private static final Obstacle REGION =
            new Obstacle(
                    "constraint node.labels.region==nyc3 is not met",
                    "",
                    "drop node.labels.region==nyc3",
                    "");
    private static final Obstacle DOWN = new Obstacle("down", "", "", "");

    private static NodeVerdict node(String name, Obstacle... obstacles) {
        return new NodeVerdict(name, List.of(obstacles));
    }

    @Test
    void nodesAreCountedByRuleAndTheNearestMissThatASettingMendsIsNamed() {
        assertThat(
                        Reasons.ofPlacement(
                                List.of(
                                        node("web0", DOWN),
                                        node("web4", REGION),
                                        node("web1", MEMORY),
                                        node("web2", MEMORY),
                                        node("web3", MEMORY, REGION))))
                .containsExactly(
                        "3 of 5 nodes: 512 MiB of memory short",
                        "2 of 5 nodes: constraint node.labels.region==nyc3 is not met",
                        "1 of 5 nodes: down",
                        "web4 fits if you drop node.labels.region==nyc3");
    }

    @Test
    void nothingIsToBeChangedWhereANodeFits() {
        assertThat(Reasons.ofPlacement(List.of(node("web1"), node("web2", MEMORY))))
                .containsExactly("1 of 2 nodes: 512 MiB of memory short");
    }

    @Test
    void aLogShowsTheErrorAboveItsStackTrace() {
        var log = new ArrayList<>(List.of("listening", "IOError: no /srv/db", ""));
        for (int frame = 1; frame <= 9; frame++) {
            log.add("\tat frame" + frame);
        }
        assertThat(Reasons.ofLog(log))
                .hasSize(5)
                .startsWith("earlier in its log: IOError: no /srv/db")
                .endsWith("its last log line: at frame9");
        assertThat(Reasons.ofLog(List.of(" "))).isEmpty();
    }
}
