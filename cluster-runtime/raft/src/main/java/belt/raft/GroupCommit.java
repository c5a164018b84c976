package belt.raft;

import belt.core.BeltException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Batches transactions that arrive close together into one entry, and pipelines several entries. An idle log takes a
/// transaction at once; while entries are in flight, transactions are collected until the window is over, the batch is
/// large enough, or the log is idle again. Where many write at the same time, the window counts on an idle log too: an
/// entry costs more than a transaction. Transactions that are not urgent, such as joins, get an entry of their own at most
/// every {@link #PACE}. One thread submits, so the order of arrival is the order in the log.
///
/// Lock order: only its own lock, held for queue work; submitting and completing happen outside of it.
final class GroupCommit implements AutoCloseable {
    /// Maximum number of entries in flight; see docs/design/raft.md.
    private static final int UNDER_WAY_MAX = 8;

    static final Duration PACE = Duration.ofMillis(50);

    private static final int GATHER_BYTES = 256 << 10;

    private final Function<Batch, CompletableFuture<?>> submit;
    private final Function<Throwable, BeltException> translate;
    private final InstantSource clock;
    private final long windowNanos;
    private final @Nullable LogCipher cipher;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Deque<Proposal> waiting = new ArrayDeque<>();
    private final Set<Batch> underWay = new HashSet<>();
    private final Thread thread;
    private long waitingBytes;
    private int waitingUrgent;

    /// Whether the last entry had several transactions, and when it was made.
    private boolean shared;

    private long lastNanos = System.nanoTime() - PACE.toNanos();
    private Instant last = Instant.EPOCH;
    private @Nullable BeltException closed;

    /// @param submit hands a batch to the log; the future ends when Ratis has answered
    GroupCommit(
            Function<Batch, CompletableFuture<?>> submit,
            Function<Throwable, BeltException> translate,
            InstantSource clock,
            RaftSettings settings) {
        this.submit = submit;
        this.translate = translate;
        this.clock = clock;
        this.windowNanos = settings.log().window().toNanos();
        this.cipher = settings.cipher();
        this.thread = Thread.ofPlatform().daemon().name("raft-group-commit").unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    /// Queues a transaction. Never blocks for I/O.
    void add(Proposal proposal) {
        BeltException why;
        lock.lock();
        try {
            why = closed;
            if (why == null) {
                waiting.add(proposal);
                waitingBytes += proposal.bytes();
                waitingUrgent += proposal.urgent() ? 1 : 0;
                changed.signalAll();
            }
        } finally {
            lock.unlock();
        }
        if (why != null) {
            proposal.result().completeExceptionally(why);
        }
    }

    private void run() {
        while (true) {
            Batch batch;
            lock.lock();
            try {
                while (!due()) {
                    changed.awaitNanos(patienceNanos());
                }
                if (closed != null) {
                    return;
                }
                batch = gather();
                underWay.add(batch);
            } catch (InterruptedException e) {
                throw new IllegalStateException("nobody interrupts this thread", e);
            } finally {
                lock.unlock();
            }
            submit(batch);
        }
    }

    private boolean due() {
        if (closed != null) {
            return true;
        }
        if (waiting.isEmpty() || underWay.size() >= UNDER_WAY_MAX) {
            return false;
        }
        boolean idle = waitingUrgent > 0 && underWay.isEmpty() && !crowded();
        return idle || waitingBytes >= GATHER_BYTES || windowLeft() <= 0;
    }

    private boolean crowded() {
        return shared && System.nanoTime() - lastNanos < windowNanos;
    }

    private long windowLeft() {
        Proposal first = waiting.peek();
        if (first == null) {
            return Long.MAX_VALUE;
        }
        return waitingUrgent == 0
                ? PACE.toNanos() - (System.nanoTime() - lastNanos)
                : windowNanos - (System.nanoTime() - first.arrivedNanos());
    }

    private long patienceNanos() {
        boolean window = !waiting.isEmpty() && underWay.size() < UNDER_WAY_MAX;
        return window ? Math.max(1, windowLeft()) : TimeUnit.DAYS.toNanos(1);
    }

    private Batch gather() {
        var proposals = new ArrayList<Proposal>();
        int bytes = 0;
        while (true) {
            Proposal next = waiting.peek();
            if (next == null
                    || (!proposals.isEmpty()
                            && bytes + next.bytes() > RatisProperties.ENTRY_BYTES_MAX)) {
                break;
            }
            proposals.add(waiting.remove());
            bytes += next.bytes();
            waitingUrgent -= next.urgent() ? 1 : 0;
        }
        waitingBytes -= bytes;
        shared = proposals.size() > 1;
        lastNanos = System.nanoTime();
        Instant now = clock.instant();
        // Small corrections of the clock do not reverse time. After a large one, the old time was
        // wrong.
        if (now.isAfter(last) || now.isBefore(last.minus(Duration.ofDays(1)))) {
            last = now;
        }
        return new Batch(last, proposals, cipher);
    }

    private void submit(Batch batch) {
        CompletableFuture<?> answer;
        try {
            answer = submit.apply(batch);
        } catch (RuntimeException e) {
            answer = CompletableFuture.failedFuture(e);
        }
        answer.whenComplete((_, thrown) -> {
            if (thrown != null) {
                batch.fail(translate.apply(thrown));
            }
            lock.lock();
            try {
                underWay.remove(batch);
                changed.signalAll();
            } finally {
                lock.unlock();
            }
        });
    }

    /// Fails the queued transactions, and those in flight too if `all`.
    void failPending(BeltException why, boolean all) {
        List<Proposal> dropped;
        List<Batch> lost;
        lock.lock();
        try {
            dropped = List.copyOf(waiting);
            lost = all ? List.copyOf(underWay) : List.of();
            waiting.clear();
            waitingBytes = 0;
            waitingUrgent = 0;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        lost.forEach(batch -> batch.fail(why));
        Thread.ofVirtual()
                .name("raft-result")
                .start(() -> dropped.forEach(each -> each.result().completeExceptionally(why)));
    }

    /// Fails all queued and in-flight transactions, and all later ones.
    void close(BeltException why) {
        lock.lock();
        try {
            if (closed == null) {
                closed = why;
            }
        } finally {
            lock.unlock();
        }
        failPending(why, true);
    }

    @Override
    public void close() {
        close(RatisFailures.closed(new IllegalStateException("beltd is stopping")));
    }
}
