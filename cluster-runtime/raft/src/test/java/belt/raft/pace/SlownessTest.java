package belt.raft.pace;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class SlownessTest {
    private final Slowness slowness = new Slowness(Duration.ofMillis(800));
    private long now;

    private int after(long seconds, long delayMillis) {
        for (int i = 0; i < seconds; i++) {
            now += Duration.ofSeconds(1).toNanos();
            slowness.delayed(Duration.ofMillis(delayMillis), now);
        }
        return slowness.factor();
    }

    @Test
    void smallDelaysChangeNothing() {
        assertThat(after(600, 150)).isEqualTo(1);
    }

    @Test
    void oneLongPauseOnlyDoubles() {
        assertThat(after(1, 60_000)).isEqualTo(2);
    }

    @Test
    void followsTheDelaysUpAndDown() {
        assertThat(after(600, 700)).isEqualTo(4);
        assertThat(after(600, 9_000)).isEqualTo(Slowness.MAX_FOR_DELAYS);
        assertThat(after(Slowness.CALM.toSeconds() + 1, 0)).isEqualTo(4);
        assertThat(after(600, 0)).isEqualTo(1);
    }

    @Test
    void eachFailedElectionDoublesUpToALimit() {
        for (int expected : List.of(2, 4, 8, 16, 16)) {
            slowness.electionFailed(now);
            assertThat(slowness.factor()).isEqualTo(expected);
        }
    }
}
