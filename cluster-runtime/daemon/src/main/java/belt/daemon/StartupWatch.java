package belt.daemon;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Reports once where the daemon is waiting if it is slow to start. Until it has started, it has no API that could tell.
final class StartupWatch implements AutoCloseable {
    private static final int FRAMES = 15;

    private final CountDownLatch started = new CountDownLatch(1);

    private StartupWatch() {}

    /// Watches the calling thread until it is closed.
    static StartupWatch begin(Duration patience, Consumer<String> report) {
        var watch = new StartupWatch();
        Thread starting = Thread.currentThread();
        // A platform thread also runs while all carriers of virtual threads are blocked.
        Thread.ofPlatform()
                .name("startup watch")
                .daemon()
                .start(() -> watch.await(starting, patience, report));
        return watch;
    }

    private void await(Thread starting, Duration patience, Consumer<String> report) {
        try {
            if (!started.await(patience.toMillis(), TimeUnit.MILLISECONDS)) {
                report.accept(
                        "beltd has not started after %d s; its main thread is %s at %s"
                                .formatted(
                                        patience.toSeconds(),
                                        starting.getState(),
                                        position(starting)));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static String position(Thread thread) {
        return Arrays.stream(thread.getStackTrace())
                .limit(FRAMES)
                .map(StackTraceElement::toString)
                .collect(Collectors.joining(" < "));
    }

    @Override
    public void close() {
        started.countDown();
    }
}
