package belt.raft.pace;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

class StalledLeaderTest {
    private final Slowness slowness = new Slowness(Duration.ofSeconds(1));
    private long second;
    private int steppedDown;

    private void aMinute(boolean unready, LongUnaryOperator applied) {
        var stalled =
                new StalledLeader(
                        () -> unready,
                        () -> new StalledLeader.Position(7, 100, applied.applyAsLong(second)),
                        () -> steppedDown++,
                        slowness);
        for (second = 0; second < 60; second++) {
            stalled.check(Duration.ofSeconds(second).toNanos());
        }
    }

    @Test
    void oneThatGetsNoFurtherStepsDown() {
        aMinute(true, _ -> 100);
        assertThat(steppedDown).isEqualTo(3);
    }

    @Test
    void oneThatAppliesALongLogIsLeftAlone() {
        aMinute(true, now -> now / 10);
        assertThat(steppedDown).isZero();
    }

    @Test
    void anIdleLeaderIsLeftAlone() {
        aMinute(false, _ -> 100);
        assertThat(steppedDown).isZero();
    }

    @Test
    void aSlowOneGetsMoreTime() {
        slowness.electionFailed(0);
        aMinute(true, now -> now / 25);
        assertThat(steppedDown).isZero();
    }
}
