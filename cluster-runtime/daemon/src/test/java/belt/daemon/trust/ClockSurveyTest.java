package belt.daemon.trust;

import static org.assertj.core.api.Assertions.assertThat;

import belt.pki.Validity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClockSurveyTest {
    private static final Instant RIGHT = Instant.parse("2030-01-01T00:00:00Z");
    private static final Instant WRONG = RIGHT.plus(Duration.ofDays(400));
    private static final Validity CERTIFICATE =
            new Validity(RIGHT.minusSeconds(1), RIGHT.plus(Duration.ofDays(90)));

    @Test
    void theMajorityDecides() {
        assertThat(
                        ClockSurvey.findBetterTime(
                                WRONG, List.of(RIGHT, RIGHT.plusSeconds(60)), CERTIFICATE))
                .contains(RIGHT);
        assertThat(ClockSurvey.findBetterTime(WRONG, List.of(RIGHT, WRONG), CERTIFICATE)).isEmpty();
        assertThat(ClockSurvey.findBetterTime(WRONG, List.of(), CERTIFICATE)).isEmpty();
    }

    @Test
    void onlyOneSideOfATieYields() {
        assertThat(ClockSurvey.findBetterTime(WRONG, List.of(RIGHT), CERTIFICATE)).contains(RIGHT);
        assertThat(ClockSurvey.findBetterTime(RIGHT, List.of(WRONG), CERTIFICATE)).isEmpty();
    }
}
