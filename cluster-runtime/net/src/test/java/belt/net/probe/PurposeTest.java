package belt.net.probe;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.ClusterPorts;
import org.junit.jupiter.api.Test;

class PurposeTest {
    @Test
    void aReplyOfAPublishedProcessIsNeverTakenForAProbe() {
        for (Purpose purpose : Purpose.values()) {
            assertThat(Purpose.ofPort(purpose.port(-1))).contains(purpose);
            assertThat(purpose.port(-1)).isLessThan(ClusterPorts.FIRST_OF_PROCESSES);
        }
    }
}
