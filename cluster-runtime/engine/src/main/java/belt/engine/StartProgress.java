package belt.engine;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/// The requests to the engine on which tasks' starts are waiting. Each thread has at most one, and ends it itself. Thread-safe.
final class StartProgress {
    static final Duration SLOW = Duration.ofSeconds(5);
    static final Duration STUCK = Duration.ofSeconds(40);

    /// A pull is shared by later tasks, so one that is stuck for this long is ended. A new connection may succeed.
    static final Duration ABANDONED = Duration.ofMinutes(5);

    private record Begun(String subject, long nanos) {}

    private final LongSupplier nanoTime;
    private final Map<Thread, Begun> launches = new ConcurrentHashMap<>();
    private final Map<Thread, Begun> pulls = new ConcurrentHashMap<>();

    /// The pulls of builds and of background copies hold up no task.
    private final AtomicInteger tasksWithoutImage = new AtomicInteger();

    /// Counts for all pulls, because the engine queues their layers.
    private volatile long pulledNanos;

    StartProgress(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.pulledNanos = nanoTime.getAsLong();
    }

    /// @param container its name or ID
    void launching(String container) {
        launches.put(Thread.currentThread(), new Begun(container, nanoTime.getAsLong()));
    }

    void pulling(String image) {
        pulls.put(Thread.currentThread(), new Begun(image, nanoTime.getAsLong()));
    }

    /// @return what ends the wait
    Runnable awaitingImage() {
        tasksWithoutImage.incrementAndGet();
        return tasksWithoutImage::decrementAndGet;
    }

    void pullAdvanced() {
        pulledNanos = nanoTime.getAsLong();
    }

    void launched() {
        launches.remove(Thread.currentThread());
    }

    /// Ends a pull, and withdraws the interrupt if it was abandoned.
    ///
    /// @return false if it was abandoned
    synchronized boolean pulled() {
        if (pulls.remove(Thread.currentThread()) != null) {
            return true;
        }
        var _ = Thread.interrupted();
        return false;
    }

    boolean isLaunchSlow() {
        return launches.values().stream().anyMatch(each -> isOlder(each.nanos(), SLOW));
    }

    /// Describes a request that has made no progress for too long.
    Optional<String> findStuck() {
        return launches.values().stream()
                .filter(each -> isOlder(each.nanos(), STUCK))
                .findAny()
                .map(each -> "the engine hangs while it starts container " + each.subject())
                .or(() ->
                        pulls.values().stream()
                                .filter(each ->
                                        tasksWithoutImage.get() > 0 && isStalled(each, STUCK))
                                .findAny()
                                .map(each ->
                                        "the pull of " + each.subject() + " makes no progress"));
    }

    synchronized void abandonStalledPulls() {
        pulls.forEach((thread, pull) -> {
            if (isStalled(pull, ABANDONED)) {
                pulls.remove(thread);
                thread.interrupt();
            }
        });
    }

    private boolean isStalled(Begun pull, Duration limit) {
        return isOlder(pull.nanos(), limit) && isOlder(pulledNanos, limit);
    }

    private boolean isOlder(long nanos, Duration limit) {
        return nanoTime.getAsLong() - nanos > limit.toNanos();
    }
}
