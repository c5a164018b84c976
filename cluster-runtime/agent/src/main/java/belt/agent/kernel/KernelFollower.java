package belt.agent.kernel;

import belt.api.KernelMessage;
import belt.api.Message;
import belt.api.SessionMessage;
import belt.core.Loop;
import belt.core.codec.MalformedException;
import belt.model.kernel.KernelOrder;
import belt.model.kernel.KernelStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Applies the leader's {@link KernelOrder}s, corrects drift once a minute, and reports what it cannot set. One thread does this work;
/// previews have their own.
public final class KernelFollower implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(KernelFollower.class);
    private static final Duration INTERVAL = Duration.ofMinutes(1);
    private static final String UNMANAGED =
            "beltd leaves this kernel alone, because belt did not install it";

    private final Loop loop = new Loop("kernel settings", Duration.ofMinutes(5), LOG::warn);
    private final Optional<KernelTuner> tuner;
    private final Predicate<Message> leader;
    private final Semaphore orders = new Semaphore(0);
    private final Thread thread =
            Thread.ofVirtual().name("kernel settings").unstarted(Loop.vital(this::run));
    private volatile @Nullable KernelOrder order;

    /// The result of the first pass with the latest revision.
    private volatile KernelStatus outcome = KernelStatus.failed(KernelStatus.NO_ORDER, "");

    /// Used only by the thread.
    private KernelMessage.Troubles sent = KernelMessage.Troubles.NONE;

    /// @param root the directory that contains `proc` and `etc`; empty if the kernel must not be changed
    /// @param leader sends a message; false if there is no session
    public KernelFollower(Optional<Path> root, Predicate<Message> leader, InstantSource clock) {
        this.tuner =
                root.map(each ->
                        new KernelTuner(new RunningKernel(each), new KernelFiles(each), clock));
        this.leader = leader;
    }

    public void start() {
        if (tuner.isPresent()) {
            thread.start();
        }
    }

    /// Does not block.
    ///
    /// @return false if the message is about something else
    public boolean handle(Message message) {
        switch (message) {
            case KernelMessage.Tune(var next) -> {
                order = next;
                orders.release();
            }
            case SessionMessage.Query query when query.target().startsWith(KernelOrder.STATUS) ->
                    Thread.startVirtualThread(() -> {
                        var _ =
                                leader.test(
                                        new SessionMessage.QueryReply(
                                                query.number(),
                                                200,
                                                answer(query.target()).encode()));
                    });
            default -> {
                return false;
            }
        }
        return true;
    }

    private KernelStatus answer(String target) {
        KernelOrder current = order;
        if (current == null) {
            return outcome;
        }
        if (tuner.isEmpty()) {
            return KernelStatus.failed(current.revision(), UNMANAGED);
        }
        try {
            return target.equals(KernelOrder.STATUS)
                    ? outcome
                    : tuner.get().preview(current.previewing(target));
        } catch (IOException | MalformedException e) {
            return failure(current, e);
        }
    }

    private void run() {
        try {
            loop.attempt(() -> follow(false));
            while (true) {
                boolean ordered = orders.tryAcquire(INTERVAL.toSeconds(), TimeUnit.SECONDS);
                orders.drainPermits();
                loop.attempt(() -> follow(ordered));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// @param ordered whether an order has arrived, perhaps in a new session whose leader knows no troubles
    private void follow(boolean ordered) {
        KernelOrder current = order;
        if (current == null) {
            resume();
            return;
        }
        boolean revised = current.revision() != outcome.revision();
        KernelStatus status;
        try {
            status = tuner.orElseThrow().apply(current, revised && current.acknowledged());
        } catch (IOException e) {
            status = failure(current, e);
        }
        var troubles = new KernelMessage.Troubles(status.troubles(), status.error());
        boolean repeat = ordered && !troubles.equals(KernelMessage.Troubles.NONE);
        if ((repeat || !troubles.equals(sent)) && leader.test(troubles)) {
            sent = troubles;
        }
        if (revised) {
            outcome = status;
        }
    }

    private void resume() {
        try {
            tuner.orElseThrow().resume();
        } catch (IOException e) {
            LOG.warn("cannot apply the stored kernel settings: {}", e.toString());
        }
    }

    private static KernelStatus failure(KernelOrder order, Exception cause) {
        return KernelStatus.failed(
                order.revision(), "beltd cannot apply the kernel settings: " + cause.getMessage());
    }

    public Loop loop() {
        return loop;
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
