package belt.operations.membership.tracking;

import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.NameRanges;
import belt.core.NodePattern;
import belt.core.StopRequest;
import belt.model.state.OperationRecord.State;
import belt.operations.Progress;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.plan.Exclusive;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.StateLock;
import belt.operations.workspace.state.StateProblem;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Lets one upgrade run at a time without blocking deployments and the autoscaler. The upgrade's operation record excludes other upgrades, and
/// the cluster's lock is taken only to write that record and for the sections passed to {@link #get}. Used by the command's thread.
public final class UpgradeLock implements Exclusive, AutoCloseable {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /// Identifies the last upgrade from this folder, which has ended if its file lock is free.
    private static final String LAST = "last-upgrade";

    private final ClusterState cluster;
    private final Exclusive clusterLock;
    private final OperationRecords records;
    private final OperationRecorder recorder;
    private final InstantSource clock;
    private final Reporter out;
    private final StopRequest stop;
    private final Set<String> finished = ConcurrentHashMap.newKeySet();
    private @Nullable StateLock folderLock;
    private boolean held;

    public UpgradeLock(
            ClusterState cluster,
            Exclusive clusterLock,
            OperationRecords records,
            OperationRecorder recorder,
            InstantSource clock,
            Reporter out,
            StopRequest stop) {
        this.cluster = cluster;
        this.clusterLock = clusterLock;
        this.records = records;
        this.recorder = recorder;
        this.clock = clock;
        this.out = out;
        this.stop = stop;
    }

    /// Waits for another operator's upgrade to end.
    ///
    /// @throws BeltException.Conflict after the timeout, or at once if the other upgrade runs in this folder
    public void awaitTurn(Duration timeout) throws InterruptedException {
        folderLock = cluster.lockUpgrade(recorder.command(), clock);
        markAbandoned();
        Optional<ClusterOperation> other = records.findUpgrade(clock.instant());
        if (other.isPresent()) {
            sayWaiting(other.get());
            Deadline.in(timeout)
                    .await(
                            POLL_INTERVAL,
                            () -> {
                                stop.check();
                                return records.findUpgrade(clock.instant()).isEmpty();
                            });
            records.requireNoUpgrade(clock.instant());
        }
    }

    /// The mark also stops a silent command that wakes up again.
    private void markAbandoned() throws InterruptedException {
        String last = cluster.read(LAST).orElse("");
        for (ClusterOperation each : records.stored()) {
            if (each.isUpgrade()
                    && each.state().active()
                    && (identity(each).equals(last)
                            || !each.at(clock.instant()).state().active())) {
                records.write(
                        each.with(State.INTERRUPTED, each.toRecord().seen(), each.progress()));
            }
        }
    }

    private static String identity(ClusterOperation operation) {
        return operation.id() + " " + operation.toRecord().began().toEpochMilli() + "\n";
    }

    /// The names of the nodes that the last run of this command rebooted, if it ended early and recently.
    public Set<String> readFinished() throws InterruptedException {
        Instant oldest = clock.instant().minus(ClusterOperation.RESUMABLE);
        records.stored().reversed().stream()
                .filter(each -> each.isContinuedBy(recorder.command()))
                .findFirst()
                .filter(each ->
                        !each.finished().isEmpty() && each.toRecord().seen().isAfter(oldest))
                .ifPresent(each ->
                        finished.addAll(
                                NodePattern.expandAll(
                                        List.of(each.finished()), Integer.MAX_VALUE)));
        return Set.copyOf(finished);
    }

    public void addFinished(String node) {
        finished.add(node);
    }

    /// The upgrade has reached its end, so the same command starts from the beginning next time.
    public void clearFinished() {
        finished.clear();
    }

    /// Records the upgrade and runs it.
    ///
    /// @throws BeltException.Conflict if another upgrade has started since {@link #awaitTurn}
    public void runRecorded(Progress shown, OperationRecorder.Work work)
            throws InterruptedException {
        ClusterOperation begun =
                get(() -> {
                    markAbandoned();
                    records.requireNoUpgrade(clock.instant());
                    return recorder.begin(NameRanges.of(finished));
                });
        cluster.write(LAST, identity(begun));
        recorder.run(begun, () -> NameRanges.of(finished), shown, work);
    }

    /// Waits while another operation, such as a drain or a rolling restart, takes nodes out of service.
    public void awaitOtherOperations() throws InterruptedException {
        for (boolean first = true; ; first = false) {
            stop.check();
            Optional<ClusterOperation> other =
                    records.stored().stream()
                            .filter(each ->
                                    !each.isUpgrade() && each.at(clock.instant()).state().active())
                            .findFirst();
            if (other.isEmpty()) {
                return;
            }
            if (first) {
                sayWaiting(other.get());
            }
            pause();
        }
    }

    /// Reentrant. Waits for the lock without a timeout, so that a deployment does not make the upgrade fail.
    @Override
    public <T> T get(Section<T> work) throws InterruptedException {
        if (held) {
            return work.run();
        }
        for (boolean first = true; ; first = false) {
            try {
                return clusterLock.get(() -> {
                    held = true;
                    return work.run();
                });
            } catch (BeltException.Conflict e) {
                if (held || (e.code() != StateProblem.LOCKED && e.code() != StateProblem.LEASED)) {
                    throw e;
                }
                if (first) {
                    out.say("waiting: " + e.getMessage());
                }
            } finally {
                held = false;
            }
            pause();
        }
    }

    private void sayWaiting(ClusterOperation other) {
        out.say(
                "waiting: cluster "
                        + cluster.name()
                        + " is being changed by '"
                        + other.command()
                        + "' of "
                        + other.who());
    }

    private void pause() throws InterruptedException {
        Deadline.in(POLL_INTERVAL).await(POLL_INTERVAL, stop::requested);
        stop.check();
    }

    @Override
    public void close() {
        if (folderLock != null) {
            folderLock.close();
        }
    }
}
