package belt.agent.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ResolvConfTest {
    @Test
    void shortNamesComeFirstUnlessTheServiceSetsNdots() {
        assertThat(ResolvConf.options(List.of("timeout:1"))).isEqualTo("timeout:1 ndots:0");
        assertThat(ResolvConf.options(List.of("ndots:2"))).isEqualTo("ndots:2");
    }
}
