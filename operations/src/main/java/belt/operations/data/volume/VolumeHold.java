package belt.operations.data.volume;

import belt.client.ClaimSummary;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.operations.access.api.Apis;
import belt.operations.workspace.invocation.Invocation;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/// Keeps the tasks of a volume stopped. The leader lets them return a minute after the last renewal, so a `belt` that was killed leaves
/// no service down; closing lets them return at once. Its state is guarded by its own lock.
final class VolumeHold implements AutoCloseable {
    private static final Duration RENEWAL = Duration.ofSeconds(10);

    private final Invocation invocation;
    private final Apis apis;
    private final NodeSummary node;
    private final java.util.concurrent.CountDownLatch over =
            new java.util.concurrent.CountDownLatch(1);
    private ClaimSummary claim;

    private VolumeHold(Invocation invocation, Apis apis, NodeSummary node, ClaimSummary claim) {
        this.invocation = invocation;
        this.apis = apis;
        this.node = node;
        this.claim = claim;
    }

    /// @param node where the volume is
    /// @throws BeltException.Conflict if the claim was changed since it was read
    static VolumeHold take(Invocation invocation, Apis apis, ClaimSummary seen, NodeSummary node)
            throws InterruptedException {
        var hold = new VolumeHold(invocation, apis, node, seen);
        hold.write(node, true);
        Thread.ofVirtual().name("volume-hold").start(hold::renew);
        return hold;
    }

    private synchronized void write(NodeSummary where, boolean moving) throws InterruptedException {
        if (over.getCount() == 0) {
            return;
        }
        apis.changeThroughElections(
                "the claim on " + claim.volume() + " is written",
                changes -> claim = changes.volumes().putClaim(claim, where, moving));
        if (!moving) {
            over.countDown();
        }
    }

    private void renew() {
        try {
            while (!over.await(RENEWAL.toSeconds(), TimeUnit.SECONDS)) {
                try {
                    write(node, true);
                } catch (BeltException e) {
                    invocation
                            .out()
                            .detail(String.valueOf(e.getMessage())); // the last write decides
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Lets the tasks start on a node.
    ///
    /// @throws BeltException.OperationFailed if the hold has lapsed: they may have written to the volume since
    synchronized void release(NodeSummary where) throws InterruptedException {
        try {
            write(where, false);
        } catch (BeltException.Conflict e) {
            over.countDown();
            throw new BeltException.OperationFailed(
                            VolumeProblem.COPY_FAILED,
                            "the claim on volume "
                                    + claim.volume()
                                    + " was changed meanwhile, or had lapsed",
                            e)
                    .withRemedy("belt volume ls");
        }
    }

    @Override
    public synchronized void close() {
        boolean interrupted = Thread.interrupted();
        try {
            write(node, false);
        } catch (BeltException e) {
            invocation
                    .out()
                    .warn(
                            "the tasks of volume "
                                    + claim.volume()
                                    + " return within a minute: "
                                    + e.getMessage());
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
