package belt.control.loop;

import belt.store.Change;
import belt.store.Store;
import belt.store.Watch;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Drives one loop step by step: on its own thread ({@link LoopThread}), or manually in a simulation.
public final class LoopDriver implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LoopDriver.class);

    /// Pause before a loop is reopened after a failed proposal: leadership is uncertain then, and a leader that lost it
    /// closes its loops long before this is over.
    static final Duration PAUSE = Duration.ofMillis(500);

    /// Timers are checked this often even without changes, in case the clock was set.
    private static final Duration MAX_WAIT = Duration.ofSeconds(1);

    private final ControlLoop loop;
    private final Outbox outbox;
    private final Store store;
    private final InstantSource clock;
    private volatile @Nullable Watch watch;
    private volatile boolean closed;
    private @Nullable Instant openAt;

    public LoopDriver(ControlLoop loop, Outbox outbox, Store store, InstantSource clock) {
        this.loop = loop;
        this.outbox = outbox;
        this.store = store;
        this.clock = clock;
    }

    public String name() {
        return loop.name();
    }

    /// One round: waits for changes, observes, decides.
    ///
    /// @param timeout maximum wait for changes
    /// @return false once it was closed
    /// @throws InterruptedException if the thread was interrupted while waiting
    public boolean step(Duration timeout) throws InterruptedException {
        if (closed) {
            return false;
        }
        try {
            round(timeout);
        } catch (RuntimeException e) {
            LOG.error("{} failed, reopening it", loop.name(), e);
            openAt = clock.instant().plus(PAUSE);
        }
        return !closed;
    }

    private void round(Duration timeout) throws InterruptedException {
        Watch current = watch;
        if (current == null || (openAt != null && !clock.instant().isBefore(openAt))) {
            open();
            return;
        }
        List<Change> first = current.next(shorter(timeout));
        if (first == null) {
            return;
        }
        List<Runnable> done = outbox.take();
        // the changes of finished proposals were published before the proposals finished
        List<Change> rest = current.poll();
        Throwable failure = outbox.failure();
        if (failure != null && openAt == null) {
            LOG.warn(
                    "{}: proposal failed, restarting the loop: {}",
                    loop.name(),
                    failure.toString());
            openAt = clock.instant().plus(PAUSE);
        }
        if (openAt != null || rest == null) {
            return;
        }
        List<Change> changes = first;
        if (!rest.isEmpty()) {
            changes = new ArrayList<>(first);
            changes.addAll(rest);
        }
        if (changes.stream().anyMatch(Change.OfEverything.class::isInstance)) {
            open();
            return;
        }
        loop.observe(changes);
        done.forEach(Runnable::run);
        loop.decide();
    }

    private void open() {
        openAt = null;
        Watch old = watch;
        if (old != null) {
            old.close();
        }
        outbox.begin();
        Watch opened = loop.open(store);
        watch = opened;
        outbox.attach(opened);
        if (closed) {
            opened.close();
            return;
        }
        loop.decide();
    }

    private Duration shorter(Duration timeout) {
        Instant due = openAt != null ? openAt : loop.due();
        if (due == null) {
            return timeout;
        }
        Duration left = Duration.between(clock.instant(), due);
        if (left.isNegative()) {
            return Duration.ZERO;
        }
        Duration capped = left.compareTo(MAX_WAIT) < 0 ? left : MAX_WAIT;
        return capped.compareTo(timeout) < 0 ? capped : timeout;
    }

    /// When the next step is due even without changes; null if never.
    public @Nullable Instant due() {
        return openAt != null ? openAt : loop.due();
    }

    /// Makes a waiting step read the clock again.
    public void wake() {
        Watch current = watch;
        if (current != null) {
            current.wake();
        }
    }

    /// Closes the driver; a waiting step returns.
    @Override
    public void close() {
        closed = true;
        Watch current = watch;
        if (current != null) {
            current.close();
        }
    }
}
