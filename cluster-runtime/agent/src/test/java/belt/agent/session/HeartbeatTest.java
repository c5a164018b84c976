package belt.agent.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class HeartbeatTest {
    private long now;
    private final Heartbeat heartbeat =
            new Heartbeat(() -> now, () -> Instant.ofEpochSecond(0, now));

    /// @return whether the manager counts as dead at this heartbeat
    private boolean beat(Duration late) {
        now += heartbeat.plan().plus(late).toNanos();
        heartbeat.sending();
        return heartbeat.isDead();
    }

    @Test
    void aNodeThatWasStoppedStillGivesTheManagerThreeHeartbeats() {
        assertThat(beat(Duration.ofMinutes(5))).isFalse();
        assertThat(beat(Duration.ZERO)).isFalse();
        assertThat(beat(Duration.ZERO)).isFalse();
        assertThat(beat(Duration.ZERO)).isTrue();
    }

    @Test
    void anAnswerDuringTheDelayIsNoCreditForLater() {
        now += heartbeat.plan().plusMinutes(5).toNanos();
        heartbeat.heard();
        heartbeat.sending();
        for (int i = 0; i < Heartbeat.SILENT_PERIODS; i++) {
            assertThat(beat(Duration.ZERO)).isFalse();
        }
        assertThat(beat(Duration.ZERO)).isTrue();
    }

    @Test
    void nodesThatBeganAtDifferentTimesSendTogetherAndNeverLate() {
        var due = new TreeSet<Long>();
        for (int began = 0; began < 5_000; began += 7) {
            now = Duration.ofMillis(began).toNanos();
            Duration delay = heartbeat.plan();
            assertThat(delay).isBetween(Duration.ofMillis(4_750), Duration.ofSeconds(5));
            due.add(began + delay.toMillis());
        }
        assertThat(due).hasSize(20);
    }
}
