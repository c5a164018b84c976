package belt.agent.volume;

import belt.agent.problem.AgentProblem;
import belt.agent.task.VolumeCheck;
import belt.agent.timer.Timer;
import belt.api.Message;
import belt.api.VolumeMessage;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.model.DiskOrder;
import belt.model.LocalVolume;
import belt.model.NodeId;
import belt.model.NodeVolumes;
import belt.model.ServiceSpec;
import belt.model.TaskVolume;
import belt.model.VolumeWriters;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the {@link ClaimReconciler} on the agent's session: when it opens, when a claim or a volume has changed, and before a task starts.
/// Thread-safe; the lock allows one run at a time.
public final class ClaimSync implements VolumeCheck, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClaimSync.class);
    private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofSeconds(30);
    private static final Duration WRITE_POLL = Duration.ofSeconds(1);
    private static final Duration ORDER_POLL = Duration.ofSeconds(1);

    private record Request(long number, CompletableFuture<VolumeMessage.VolumeClaims> reply) {}

    private final Supplier<NodeId> node;
    private final @Nullable LocalVolumes disk;
    private final Predicate<Message> send;
    private final Timer timer;
    private final ReentrantLock lock = new ReentrantLock();
    private final AtomicLong requests = new AtomicLong();
    private final AtomicLong runs = new AtomicLong();
    private final AtomicBoolean watching = new AtomicBoolean();
    private final AtomicBoolean retrying = new AtomicBoolean();

    /// The leader repeats its questions. With a slow engine, a listing for each would delay the first answer.
    private final Set<Long> answering = ConcurrentHashMap.newKeySet();

    private volatile boolean connected;
    private volatile boolean closed;
    private volatile @Nullable Request open;

    /// Of the latest run; null while it is in progress, and if it failed.
    private volatile ClaimReconciler.@Nullable Outcome outcome;

    /// @param disk null on a node without an engine, which only reports that it has no volumes
    /// @param send returns false if there is no session
    public ClaimSync(
            Supplier<NodeId> node,
            @Nullable LocalVolumes disk,
            Predicate<Message> send,
            Timer timer) {
        this.node = node;
        this.disk = disk;
        this.send = send;
        this.timer = timer;
    }

    public void start() {
        if (disk != null) {
            disk.whenOrderFinishes(this::changed);
            schedulePoll(disk);
        }
    }

    public void connected() {
        connected = true;
        changed();
    }

    public void disconnected() {
        connected = false;
        Request request = open;
        if (request != null) {
            request.reply().completeExceptionally(noLeader());
        }
    }

    public void received(VolumeMessage.VolumeClaims reply) {
        Request request = open;
        if (request != null && request.number() == reply.number()) {
            request.reply().complete(reply);
        } else if (disk == null && !reply.orders().isEmpty()) {
            List<DiskOrder.Result> results =
                    reply.orders().stream().map(ClaimSync::withoutDisk).toList();
            var _ = send.test(new VolumeMessage.VolumeReport(0, NodeVolumes.NONE, results));
        } else if (disk == null && !reply.stored()) {
            timer.after(POLL, this::changed);
        }
    }

    private static DiskOrder.Result withoutDisk(DiskOrder order) {
        return new DiskOrder.Result(
                order.id(),
                switch (order.kind()) {
                    case CHECK_UNUSED, RETIRE, DISCARD -> "";
                    case RESTAGE, REPLACE_PATH, CHECK_ACTIVE, SNAPSHOT ->
                            "this node has no engine, so it cannot store volumes";
                });
    }

    /// Does not block.
    public void answer(VolumeMessage.ListVolumes request) {
        LocalVolumes volumes = disk;
        if (volumes == null) {
            var _ = send.test(new VolumeMessage.VolumeList(request.number(), NodeVolumes.NONE));
        } else if (answering.add(request.number())) {
            inBackground(volumes, () -> list(volumes, request.number()) && !isSettled(volumes));
        }
    }

    private boolean list(LocalVolumes volumes, long number) throws InterruptedException {
        try {
            return send.test(
                    new VolumeMessage.VolumeList(
                            number, volumes.list().withWriters(volumes.survey())));
        } finally {
            answering.remove(number);
        }
    }

    @Override
    public void changed() {
        LocalVolumes volumes = disk;
        if (!connected) {
            return;
        }
        if (volumes == null) {
            var _ = send.test(new VolumeMessage.VolumeReport(0, NodeVolumes.NONE));
        } else {
            inBackground(volumes, () -> true);
        }
    }

    @Override
    public Set<String> verify(List<TaskVolume> volumes) throws InterruptedException {
        LocalVolumes local = disk;
        if (local == null) {
            return Set.of();
        }
        // On a thread of its own: stopping the task must not interrupt a change on the disk.
        var run = new FutureTask<>(() -> run(local, volumes));
        Thread.ofVirtual().name("volumes").start(run);
        try {
            return run.get().verify(volumes);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof BeltException problem
                    ? problem
                    : new BeltException.Bug("checking the volumes failed: " + e.getCause(), e);
        }
    }

    @Override
    public void verifyDirectories(ServiceSpec spec) throws InterruptedException {
        if (disk != null) {
            disk.verifyDirectories(spec);
        }
    }

    @Override
    public VolumeWriters writers() throws InterruptedException {
        return disk == null ? VolumeWriters.NONE : disk.writers();
    }

    /// Callers that arrive during one run share the next one.
    private ClaimReconciler.Outcome run(LocalVolumes volumes, List<TaskVolume> opening)
            throws InterruptedException {
        long seen = runs.get();
        var reconciler = new ClaimReconciler(node.get(), volumes, this::report);
        lock.lockInterruptibly();
        try {
            ClaimReconciler.Outcome latest = outcome;
            if (latest == null || runs.get() == seen) {
                runs.incrementAndGet();
                outcome = null;
                latest = reconciler.reconcile();
                outcome = latest;
                if (!latest.reply().orders().isEmpty()) {
                    retryOrders();
                }
                if (latest.held().volumes().stream().anyMatch(LocalVolume::isReplaceable)
                        && !watching.getAndSet(true)) {
                    watchWrites(volumes);
                }
            }
            reconciler.reopenUnclaimed(latest, opening);
            return latest;
        } finally {
            lock.unlock();
        }
    }

    /// Tasks may be stopped until the orders are done, so they cannot wait for the regular poll.
    private void retryOrders() {
        if (!retrying.getAndSet(true)) {
            timer.after(
                    ORDER_POLL,
                    () -> {
                        retrying.set(false);
                        changed();
                    });
        }
    }

    private VolumeMessage.VolumeClaims report(NodeVolumes volumes, List<DiskOrder.Result> results)
            throws InterruptedException {
        var request = new Request(requests.incrementAndGet(), new CompletableFuture<>());
        open = request;
        if (!connected
                || !send.test(new VolumeMessage.VolumeReport(request.number(), volumes, results))) {
            throw noLeader();
        }
        try {
            return request.reply().get(REPLY_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException _) {
            throw noLeader();
        }
    }

    private static BeltException noLeader() {
        return new BeltException.Unreachable(
                AgentProblem.LEADER_AWAY,
                "no leader has confirmed the claims of this node's volumes");
    }

    /// Finds volumes that were created, filled or removed outside of tasks, repeats what has failed, and lets retained copies expire.
    private void schedulePoll(LocalVolumes volumes) {
        timer.after(
                POLL,
                () -> {
                    if (!closed) {
                        inBackground(
                                volumes,
                                () -> connected && !lock.isLocked() && !isSettled(volumes));
                        schedulePoll(volumes);
                    }
                });
    }

    /// The leader abandons a replaceable volume when its node fails, so it must learn of the first write promptly.
    private void watchWrites(LocalVolumes volumes) {
        timer.after(
                WRITE_POLL,
                () -> {
                    if (!closed) {
                        inBackground(volumes, volumes::hasNewWrites);
                        watchWrites(volumes);
                    }
                });
    }

    private boolean isSettled(LocalVolumes volumes) throws InterruptedException {
        ClaimReconciler.Outcome latest = outcome;
        return latest != null
                && latest.reply().stored()
                && !volumes.isExpiryDue()
                && latest.failures().isEmpty()
                && latest.reply().conflicts().isEmpty()
                && latest.held().equals(volumes.list());
    }

    private void inBackground(LocalVolumes volumes, Deadline.Condition needed) {
        Thread.ofVirtual()
                .name("volumes")
                .start(() -> {
                    try {
                        if (needed.holds()) {
                            run(volumes, List.of());
                        }
                    } catch (BeltException.Unreachable e) {
                        LOG.debug("volumes are not reported yet: {}", e.getMessage());
                    } catch (BeltException e) {
                        LOG.warn(
                                "reporting the volumes failed, retrying later: {}", e.getMessage());
                    } catch (InterruptedException _) {
                        Thread.currentThread().interrupt();
                    }
                });
    }

    @Override
    public void close() {
        closed = true;
        disconnected();
    }
}
