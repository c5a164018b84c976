package belt.operations.data.volume;

import belt.client.ClaimSummary;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.RandomId;
import belt.model.CopyMetadata;
import belt.model.LocalVolume;
import belt.model.NodeId;
import belt.model.TypedResource;
import belt.model.VolumeIdentity;
import belt.model.backup.HandoverRequest;
import belt.model.backup.VolumeHandover;
import belt.model.backup.VolumeHandover.Part;
import belt.model.backup.VolumeHandover.Signal;
import belt.model.backup.VolumeHandover.State;
import belt.model.backup.VolumeSnapshot;
import belt.operations.access.api.Apis;
import belt.operations.workspace.invocation.Reporter;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Asks the leader to give some volumes to a node, and follows it. A volume for which no new copy is named adopts whatever the target has
/// under its name. An instance runs once.
public final class Handover {
    private static final Duration RENEWAL = Duration.ofSeconds(10);
    private static final Duration RELEASE_WAIT = Duration.ofSeconds(5);

    /// A pass over the command's own copies.
    @FunctionalInterface
    interface CopyPass {
        void run() throws InterruptedException;
    }

    private final Apis apis;
    private final HandoverOperations operations;
    private final HandoverChecks checks;
    private final ServiceRestart restart;
    private final Reporter out;
    private final Consumer<String> detached;
    private final List<ClaimedVolume> group;
    private final NodeSummary target;

    private final String id = RandomId.next();
    private final Map<String, Part> parts = new LinkedHashMap<>();
    private final Map<String, VolumeIdentity> copies = new HashMap<>();
    private boolean mayCommit;
    private @Nullable Long heldAtNanos;

    /// @param detached is given the operation's ID once the leader no longer needs this command
    public Handover(
            Apis apis,
            HandoverOperations operations,
            HandoverChecks checks,
            ServiceRestart restart,
            Reporter out,
            Consumer<String> detached,
            List<ClaimedVolume> group,
            NodeSummary target) {
        this.apis = apis;
        this.operations = operations;
        this.checks = checks;
        this.restart = restart;
        this.out = out;
        this.detached = detached;
        this.group = List.copyOf(group);
        this.target = target;
        group.forEach(volume -> setPart(volume.name(), null, "", "", ""));
    }

    private void setPart(
            String volume,
            @Nullable VolumeSnapshot snapshot,
            String job,
            String retained,
            String stack) {
        ClaimSummary claim = ClaimedVolume.require(group, volume).claim();
        NodeId holder = claim.version() == 0 ? null : new NodeId(claim.nodeId());
        parts.put(
                volume, new Part(volume, claim.identity(), snapshot, holder, job, retained, stack));
    }

    void useSnapshot(VolumeSnapshot snapshot, BackupJob job) {
        useSnapshot(snapshot, job, snapshot.volume(), "");
    }

    /// Gives a volume the snapshot of another one.
    ///
    /// @param stack the one that the volume belongs to; empty for none
    void useSnapshot(VolumeSnapshot snapshot, BackupJob job, String volume, String stack) {
        setPart(volume, snapshot, job.service().name(), "", stack);
    }

    void useRetained(RetainedCopy copy) throws InterruptedException {
        CopyMetadata metadata = copy.metadata();
        setPart(copy.volume(), null, "", copy.id(), "");
        addCopy(ClaimedVolume.require(group, copy.volume()), metadata.origin());
    }

    /// @return the identity under which the command must stage its copy of the volume
    VolumeIdentity useOwnCopy(ClaimedVolume volume) throws InterruptedException {
        return addCopy(volume, volume.claim().identity());
    }

    /// Chooses an identity that is newer than every known copy of the volume. After a cluster restore, nodes may be ahead of the claim.
    ///
    /// @param origin any identity of the data set; null for a new data set
    private VolumeIdentity addCopy(ClaimedVolume volume, @Nullable VolumeIdentity origin)
            throws InterruptedException {
        Stream<VolumeIdentity> reported =
                apis.manager().client().volumes().reported().values().stream()
                        .flatMap(report ->
                                report.find(volume.name()).map(LocalVolume::identity).stream());
        VolumeIdentity next =
                (origin == null ? VolumeIdentity.create() : origin.nextCopy())
                        .after(
                                Stream.concat(
                                        Stream.ofNullable(volume.claim().identity()), reported));
        copies.put(volume.name(), next);
        return next;
    }

    boolean includes(String volume) {
        return parts.containsKey(volume);
    }

    /// As {@link HandoverChecks#require}. Running the handover checks again.
    void check() throws InterruptedException {
        checks.require(group, target);
    }

    /// Returns when the target has activated the copies, and the previous nodes have retained theirs. The leader finishes even if this
    /// command does not.
    void run() throws InterruptedException {
        check();
        mayCommit = true;
        operations.submit(request(false));
        finish();
    }

    /// The same for a handover with copies that this command makes. Until they are sealed, the leader gives up if the command fails or falls
    /// silent, and the tasks start again where they were.
    ///
    /// @param precopy runs after any download, while the tasks still run
    /// @param finalCopy completes and seals the copies while no task uses the volumes
    void run(CopyPass precopy, CopyPass finalCopy) throws InterruptedException {
        boolean downloads = parts.values().stream().anyMatch(part -> part.snapshot() != null);
        if (!downloads) {
            precopy.run();
        }
        check();
        var copied = new CountDownLatch(1);
        boolean handedOver = false;
        try {
            operations.submit(request(true));
            Thread.ofVirtual().name("volume-handover").start(() -> renewUntil(copied));
            if (downloads) {
                runIn(State.PRECOPYING, precopy);
                operations.signal(id, Signal.PRECOPIED);
            }
            runIn(State.COPYING, finalCopy);
            mayCommit = true;
            operations.signal(id, Signal.COPIED);
            handedOver = true;
        } finally {
            copied.countDown();
            if (!handedOver) {
                giveUp();
            }
        }
        finish();
    }

    /// Once the leader has given up, the copy fails too, for reasons that would mislead.
    private void runIn(State state, CopyPass pass) throws InterruptedException {
        HandoverReport.requireNoFailure(
                operations.await(
                        id, each -> each.state() == state || each.hasEnded(), this::observe));
        try {
            pass.run();
        } catch (BeltException e) {
            findQuietly().ifPresent(HandoverReport::requireNoFailure);
            throw e;
        }
    }

    private HandoverRequest request(boolean attended) {
        return new HandoverRequest(
                id, new NodeId(target.id()), List.copyOf(parts.values()), copies, attended);
    }

    private void renewUntil(CountDownLatch copied) {
        try {
            while (!copied.await(RENEWAL.toSeconds(), TimeUnit.SECONDS)) {
                try {
                    apis.manager().client().volumes().signal(id, Signal.RENEW);
                } catch (BeltException e) {
                    out.detail(String.valueOf(e.getMessage()));
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void giveUp() {
        boolean interrupted = Thread.interrupted();
        try {
            apis.changeThroughElections(
                    "the move is canceled", manager -> manager.volumes().signal(id, Signal.CANCEL));
            boolean _ =
                    Deadline.in(RELEASE_WAIT)
                            .await(
                                    Duration.ofMillis(50),
                                    () ->
                                            findQuietly()
                                                    .filter(VolumeHandover::isUndecided)
                                                    .isEmpty());
        } catch (BeltException.NotFound
                | BeltException.Conflict _) { // it was never accepted, or is committed
        } catch (BeltException e) {
            out.warn("the tasks start again within a minute: " + e.getMessage());
        } catch (InterruptedException _) {
            interrupted = true;
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private Optional<VolumeHandover> findQuietly() throws InterruptedException {
        try {
            return apis.recentManager().resources().find(VolumeHandover.KIND, id);
        } catch (BeltException e) {
            out.detail(String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    private void finish() throws InterruptedException {
        String operation = VolumeHandover.operation(id);
        detached.accept(operation);
        VolumeHandover ended;
        try {
            ended = operations.await(id, VolumeHandover::hasEnded, this::observe);
        } catch (InterruptedException | BeltException.StillRunning | BeltException.Unreachable e) {
            out.warn(
                    "the leader continues with volume %s; to cancel that before the data is replaced: belt op cancel %s"
                            .formatted(String.join(", ", parts.keySet()), operation));
            throw e;
        }
        operations.report(ended, out);
    }

    /// The downtime is measured by the leader's clock up to its last write, and by this computer's from then on.
    private void observe(TypedResource<VolumeHandover> stored) {
        Instant stoppedAt = stored.value().stoppedAt();
        if (stoppedAt == null) {
            return;
        }
        long estimate =
                System.nanoTime()
                        - Duration.between(stoppedAt, stored.meta().updatedAt()).toNanos();
        if (heldAtNanos == null && !services().isEmpty()) {
            out.say(
                    "stopping "
                            + String.join(", ", services())
                            + " for volume "
                            + String.join(", ", parts.keySet()));
        }
        heldAtNanos = heldAtNanos == null ? estimate : Math.min(heldAtNanos, estimate);
    }

    /// Whether a claim may come to name the command's copies. If so, only the leader may discard them, even though {@link #run} has failed.
    boolean mayCommit() {
        return mayCommit;
    }

    /// Waits until the services run again, and prints how long they were stopped.
    void awaitServices() throws InterruptedException {
        if (!services().isEmpty()) {
            restart.await(services(), group, target, Objects.requireNonNull(heldAtNanos));
        }
    }

    private List<String> services() {
        return group.stream().flatMap(each -> each.runningServices().stream()).distinct().toList();
    }

    /// Creates the handover of volumes to a node.
    public interface Factory {
        Handover create(List<ClaimedVolume> group, NodeSummary target);
    }
}
