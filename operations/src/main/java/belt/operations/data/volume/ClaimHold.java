package belt.operations.data.volume;

import belt.client.ClaimSummary;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.model.ClaimChange;
import belt.model.NodeId;
import belt.model.VolumeIdentity;
import belt.operations.access.api.Apis;
import belt.operations.access.api.Polling;
import belt.operations.workspace.invocation.Reporter;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/// Keeps the tasks of some volumes stopped. The leader ends a hold a minute after its last renewal, so a killed `belt` leaves no service
/// down. Every write expects the version of the previous one, so a successful commit proves that the hold never lapsed. The monitor guards
/// the state.
final class ClaimHold implements AutoCloseable {
    private static final Duration RENEWAL = Duration.ofSeconds(10);

    private final Apis apis;
    private final Polling polling;
    private final Reporter out;
    private final List<ClaimedVolume> volumes;
    private final Map<String, Long> versions = new HashMap<>();
    private final Set<String> held = new HashSet<>();
    private final CountDownLatch over = new CountDownLatch(1);

    ClaimHold(Apis apis, Polling polling, Reporter out, List<ClaimedVolume> volumes) {
        this.apis = apis;
        this.polling = polling;
        this.out = out;

        this.volumes = volumes;
        volumes.forEach(each -> versions.put(each.name(), each.claim().version()));
    }

    /// Takes the hold and keeps renewing it.
    void take() throws InterruptedException {
        renew();
        Thread.ofVirtual().name("volume-hold").start(this::keep);
    }

    /// A claim that does not exist yet, or whose node has left the cluster, needs no hold.
    ///
    /// @throws BeltException.Conflict if the hold has lapsed
    synchronized void renew() throws InterruptedException {
        if (over.getCount() > 0) {
            mark(
                    volumes.stream()
                            .filter(each -> each.claim().version() != 0 && each.node().isPresent())
                            .toList(),
                    true);
        }
    }

    private void keep() {
        try {
            while (!over.await(RENEWAL.toSeconds(), TimeUnit.SECONDS)) {
                try {
                    renew();
                } catch (BeltException e) {
                    out.detail(String.valueOf(e.getMessage()));
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void mark(List<ClaimedVolume> which, boolean moving) throws InterruptedException {
        if (which.isEmpty()) {
            return;
        }
        apis.changeThroughElections(
                "the claims are written",
                manager ->
                        write(
                                manager,
                                which.stream()
                                        .map(each ->
                                                new ClaimChange(
                                                        each.name(),
                                                        version(each),
                                                        new NodeId(each.claim().nodeId()),
                                                        moving,
                                                        null,
                                                        false))
                                        .toList()));
    }

    /// Gives the claims to a node and ends the hold. If the response is lost, the request is repeated until its outcome is known.
    ///
    /// @param copies the staged copies; a volume without one adopts what the node has
    synchronized void commit(NodeSummary target, Map<String, VolumeIdentity> copies)
            throws InterruptedException {
        List<ClaimChange> changes =
                volumes.stream()
                        .map(each ->
                                new ClaimChange(
                                        each.name(),
                                        version(each),
                                        new NodeId(target.id()),
                                        false,
                                        copies.get(each.name()),
                                        !copies.containsKey(each.name())))
                        .toList();
        var sent = new AtomicBoolean();
        polling.require(
                "the new claims are stored",
                CoreProblem.DEADLINE,
                () -> {
                    ClusterClient manager = apis.manager().client();
                    boolean repeated = sent.getAndSet(true);
                    try {
                        write(manager, changes);
                    } catch (BeltException.Conflict e) {
                        if (!repeated) {
                            throw e;
                        }
                        List<ClaimSummary> stored = manager.volumes().claims();
                        List<ClaimChange> rest =
                                changes.stream()
                                        .filter(change ->
                                                stored.stream()
                                                        .noneMatch(
                                                                claim -> isResult(claim, change)))
                                        .toList();
                        if (!rest.isEmpty()) {
                            write(manager, rest);
                        }
                    }
                    return true;
                });
        held.clear();
        over.countDown();
    }

    private boolean isResult(ClaimSummary claim, ClaimChange change) {
        if (!claim.volume().equals(change.volume())
                || !claim.nodeId().equals(change.node().value())) {
            return false;
        }
        ClaimSummary before = ClaimedVolume.require(volumes, claim.volume()).claim();
        return change.identity() != null
                ? change.identity().equals(claim.identity())
                : before.version() == 0
                        || !claim.nodeId().equals(before.nodeId())
                        || !Objects.equals(claim.identity(), before.identity());
    }

    private void write(ClusterClient manager, List<ClaimChange> changes) {
        try {
            long version = manager.volumes().putClaims(changes);
            changes.forEach(change -> written(change, version));
        } catch (BeltException.Conflict e) {
            throw new BeltException.Conflict(
                            VolumeProblem.IN_USE,
                            "the claim on volume "
                                    + changes.getFirst().volume()
                                    + " was changed by another command, or its hold has expired",
                            e)
                    .withRemedy("belt volume ls");
        }
    }

    private void written(ClaimChange change, long version) {
        versions.put(change.volume(), version);
        if (change.moving()) {
            held.add(change.volume());
        } else {
            held.remove(change.volume());
        }
    }

    private long version(ClaimedVolume volume) {
        return Objects.requireNonNull(versions.get(volume.name()));
    }

    /// Without a commit, lets the tasks start again where they were.
    @Override
    public synchronized void close() {
        boolean interrupted = Thread.interrupted();
        try {
            mark(volumes.stream().filter(each -> held.contains(each.name())).toList(), false);
        } catch (BeltException e) {
            out.warn("the tasks start again within a minute: " + e.getMessage());
        } catch (InterruptedException _) {
            interrupted = true;
        } finally {
            over.countDown();
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
