package belt.http.swarm.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class TrialEventsTest {
    private final TrialEvents trial = new TrialEvents();

    private boolean includes(String id, String attributes) {
        return trial.includes(
                "{\"Actor\":{\"ID\":\"%s\",\"Attributes\":{%s}}}\n"
                        .formatted(id, attributes.replace('\'', '"'))
                        .getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void followsTheTrialFromItsNameToItsIds() {
        String image = "sha256:" + "1".repeat(64);
        String container = "2".repeat(64);
        String bridge = "3".repeat(64);
        String other = "4".repeat(64);
        assertThat(includes(image, "'name':'belt-start-trial:latest'")).isTrue();
        assertThat(includes(container, "'name':'belt-start-trial'")).isTrue();
        assertThat(includes(bridge, "'container':'" + container + "','name':'bridge'")).isTrue();
        assertThat(includes(image, "'name':'" + image + "'")).isTrue();
        assertThat(includes(bridge, "'container':'" + other + "','name':'bridge'")).isFalse();
        assertThat(includes(other, "'name':'belt-start-trial-2'")).isFalse();
    }
}
