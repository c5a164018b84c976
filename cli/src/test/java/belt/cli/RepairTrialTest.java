package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.hosts.ChangeGate.Change;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class RepairTrialTest {
    @Test
    void aRepairKeepsOnlyABuildThatReconnects() throws Exception {
        try (var cluster = HostedCluster.start(2, "swarm join node1 node2")) {
            String working = cluster.release();
            cluster.belt("repair node2");

            cluster.release();
            cluster.gate().reset();
            cluster.gate()
                    .at(
                            new Change("node2: link beltd", 1),
                            () -> cluster.api("node2").membership().leave(true));

            assertThat(cluster.belt(1, "repair node2 --timeout 4s").err)
                    .contains("did not reconnect", "rolled back");
            assertThat(cluster.versions(List.of("node2"))).containsExactly(working);
        }
    }
}
