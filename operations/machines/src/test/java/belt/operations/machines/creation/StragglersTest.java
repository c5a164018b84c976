package belt.operations.machines.creation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class StragglersTest {
    private final Stragglers stragglers =
            new Stragglers(Duration.ofMinutes(10), Duration.ofSeconds(15));

    private boolean overdue(int missing, int expected, int now) {
        return stragglers.areOverdue(
                missing, 3000, Instant.ofEpochSecond(expected), Instant.ofEpochSecond(now));
    }

    @Test
    void theMissingGetTheirShareOfTheTimeoutAfterEachArrival() {
        assertThat(overdue(3000, 0, 0)).isFalse();
        assertThat(overdue(3000, 0, 599)).isFalse();
        assertThat(overdue(300, 0, 599)).isFalse();
        assertThat(overdue(300, 0, 658)).isFalse();
        assertThat(overdue(300, 0, 659)).isTrue();
    }

    @Test
    void theLastOrderIsNotGivenUpBeforeItIsDue() {
        assertThat(overdue(10, 100, 0)).isFalse();
        assertThat(overdue(10, 100, 114)).isFalse();
        assertThat(overdue(10, 100, 115)).isTrue();
    }
}
