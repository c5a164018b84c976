package belt.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class StartProgressTest {
    private long nanos;
    private final StartProgress progress = new StartProgress(() -> nanos);

    private void pass(Duration time) {
        nanos += time.toNanos() + 1;
    }

    @Test
    void aLaunchIsSlowAndThenStuckUntilItEnds() {
        progress.launching("web.1");
        assertThat(progress.isLaunchSlow()).isFalse();
        pass(StartProgress.SLOW);
        assertThat(progress.isLaunchSlow()).isTrue();
        assertThat(progress.findStuck()).isEmpty();
        pass(StartProgress.STUCK);
        assertThat(progress.findStuck().orElseThrow()).contains("web.1");
        progress.launched();
        assertThat(progress.findStuck()).isEmpty();
    }

    @Test
    void aPullMayTakeAnyTimeWhileOneAdvances() {
        pass(StartProgress.ABANDONED);
        progress.pulling("large");
        var _ = progress.awaitingImage();
        for (int minute = 0; minute < 60; minute++) {
            pass(Duration.ofSeconds(30));
            progress.abandonStalledPulls();
            assertThat(progress.findStuck()).isEmpty();
            progress.pullAdvanced();
        }
        assertThat(progress.isLaunchSlow()).isFalse();
        assertThat(progress.pulled()).isTrue();
    }

    @Test
    void aStalledPullIsNamedWhileATaskWaitsAndIsLaterInterrupted() {
        progress.pulling("shop/web");
        pass(StartProgress.STUCK);
        progress.abandonStalledPulls();
        assertThat(progress.findStuck()).isEmpty();
        Runnable waited = progress.awaitingImage();
        assertThat(progress.findStuck().orElseThrow()).contains("shop/web");
        waited.run();
        assertThat(progress.findStuck()).isEmpty();
        assertThat(Thread.interrupted()).isFalse();

        pass(StartProgress.ABANDONED);
        progress.abandonStalledPulls();
        assertThat(Thread.currentThread().isInterrupted()).isTrue();
        assertThat(progress.pulled()).isFalse();
        assertThat(Thread.interrupted()).isFalse();
    }
}
