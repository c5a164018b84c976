package belt.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class StartupWatchTest {
    @Test
    void reportsWhereASlowStartIsWaiting() throws InterruptedException {
        var reports = new LinkedBlockingQueue<String>();
        try (var _ = StartupWatch.begin(Duration.ofMillis(10), reports::add)) {
            assertThat(reports.poll(1, TimeUnit.MINUTES))
                    .contains("beltd has not started", "reportsWhereASlowStartIsWaiting");
        }
    }
}
