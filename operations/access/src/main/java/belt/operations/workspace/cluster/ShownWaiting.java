package belt.operations.workspace.cluster;

import belt.core.Deadline;
import belt.core.StopRequest;
import belt.operations.Progress;
import belt.provider.Waiting;
import java.time.Duration;

/// Waits in real time, shows the reason where it takes long, and ends when the operator interrupts it.
///
/// @param progress where it is shown
/// @param interrupts Ctrl-C
record ShownWaiting(Progress progress, StopRequest interrupts) implements Waiting {
    private static final Duration WORTH_SAYING = Duration.ofSeconds(6);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    @Override
    public void pause(Duration time, String why) throws InterruptedException {
        if (time.compareTo(WORTH_SAYING) > 0) {
            progress.note("waiting " + time.toSeconds() + " s for " + why);
        }
        Deadline deadline = Deadline.in(time);
        while (!deadline.passed()) {
            interrupts.check();
            Duration left = deadline.left();
            Duration step = left.compareTo(POLL_INTERVAL) < 0 ? left : POLL_INTERVAL;
            Deadline.in(step).await(step, () -> false);
        }
    }
}
