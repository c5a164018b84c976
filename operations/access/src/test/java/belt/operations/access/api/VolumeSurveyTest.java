package belt.operations.access.api;

import static org.assertj.core.api.Assertions.assertThat;

import belt.model.NodeVolumes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class VolumeSurveyTest {
    private Instant now = Instant.EPOCH;
    private int requests;

    /// The node answers the third request.
    private Map<String, NodeVolumes> survey(int secondsPerRequest, int limit) {
        requests = 0;
        return VolumeSurvey.bestEffort(
                List.of("n1"),
                _ -> {
                    now = now.plusSeconds(secondsPerRequest);
                    return ++requests == 3 ? Map.of("n1", NodeVolumes.NONE) : Map.of();
                },
                Duration.ofSeconds(limit),
                () -> now);
    }

    @Test
    void aSlowNodeIsAwaitedUpToTheLimitAndADisconnectedOneIsNot() {
        assertThat(survey(10, 60)).containsOnlyKeys("n1");
        assertThat(survey(10, 20)).isEmpty();
        assertThat(requests).isEqualTo(2);
        assertThat(survey(0, 60)).isEmpty();
        assertThat(requests).isEqualTo(1);
    }
}
