package belt.provision.step;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class StartupWatchdogTest {
    private Duration now = Duration.ofSeconds(7);
    private StartupWatchdog startupWatchdog = watchdog(true);

    private StartupWatchdog watchdog(boolean curable) {
        var ping = new Condition.Ping(List.of("/run/d.sock"), "/", "", "");
        return new StartupWatchdog(
                new Step.WaitFor(ping, Duration.ofSeconds(90), curable),
                Duration.ofMinutes(30),
                () -> now.toNanos());
    }

    private void after(int seconds, String signs) {
        now = now.plusSeconds(seconds);
        startupWatchdog.seen(signs);
    }

    @Test
    void waitsAsLongAsTheDaemonWorks() {
        after(1, "0\n ");
        for (int second = 1; second <= 5; second++) {
            after(80, "4711\n" + second + " 100");
            assertThat(startupWatchdog.over()).isFalse();
        }
        after(89, "4711\n5 100");
        assertThat(startupWatchdog.over()).isFalse();
        after(1, "4711\n5 100");
        assertThat(startupWatchdog.over()).isTrue();
        assertThat(startupWatchdog.why()).isEqualTo("no progress for 90 s");
    }

    @Test
    void aDaemonThatIsStartedAgainAndAgainMakesNone() {
        startupWatchdog = watchdog(false);
        for (int pid = 1; pid <= 9; pid++) {
            after(10, pid + "\n1 " + pid);
        }
        assertThat(startupWatchdog.over()).isTrue();
        assertThat(startupWatchdog.why()).isEqualTo("its daemon keeps exiting");
    }

    @Test
    void givesUpOnADaemonThatIsNeverSeenRunning() {
        startupWatchdog = watchdog(false);
        for (int look = 0; look < 5; look++) {
            after(30, "exited-1\n");
        }
        assertThat(startupWatchdog.over()).isFalse();
        after(30, "exited-2\n");
        after(30, "exited-3\n");
        assertThat(startupWatchdog.over()).isTrue();
        assertThat(startupWatchdog.why()).isEqualTo("its daemon keeps exiting");
    }

    @Test
    void doesNotWaitForEver() {
        for (int second = 0; second < 1800; second += 10) {
            assertThat(startupWatchdog.over()).isFalse();
            after(10, "4711\n" + second);
        }
        assertThat(startupWatchdog.over()).isTrue();
        assertThat(startupWatchdog.why()).isEqualTo("still starting after the --timeout of 1800 s");
    }

    @Test
    void onlyTheTimeoutEndsTheWaitForASilentDaemonThatNothingWouldCure() {
        startupWatchdog = watchdog(false);
        after(1799, "4711\n0");
        assertThat(startupWatchdog.over()).isFalse();
        after(1, "4711\n0");
        assertThat(startupWatchdog.over()).isTrue();
    }

    @Test
    void seesTheProgressOfADaemonThatWasStartedASecondTime() {
        after(1, "1\n0");
        after(1, "2\n0");
        after(80, "2\n1");
        after(80, "2\n2");
        assertThat(startupWatchdog.over()).isFalse();
    }
}
