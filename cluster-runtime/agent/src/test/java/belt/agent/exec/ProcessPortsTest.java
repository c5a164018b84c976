package belt.agent.exec;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.ClusterPorts;
import belt.net.probe.Purpose;
import org.junit.jupiter.api.Test;

class ProcessPortsTest {
    @Test
    void theFirewallsRangeHoldsEveryPortAndNoneIsTheDoctors() {
        var ports = new ProcessPorts();
        for (int i = ClusterPorts.FIRST_OF_PROCESSES; i <= ClusterPorts.LAST_OF_PROCESSES; i++) {
            int port = ports.next().orElseThrow();
            assertThat(port)
                    .isBetween(ClusterPorts.FIRST_OF_PROCESSES, ClusterPorts.LAST_OF_PROCESSES);
            assertThat(Purpose.ofPort(port)).isEmpty();
        }
    }
}
