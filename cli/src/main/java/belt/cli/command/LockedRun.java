package belt.cli.command;

import belt.operations.access.AccessWiring;
import belt.operations.access.mirror.ClusterLock;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.plan.Exclusive;
import org.jspecify.annotations.Nullable;

/// The part of the command runner that takes and releases the cluster's lock. Commands hand it
/// their work and never see the lock. With `--plan`, the work runs read-only and without the lock.
public final class LockedRun implements Exclusive {
    private final Call call;
    private final ClusterContext cluster;
    private final String holder;
    private final boolean planned;
    private @Nullable String continuation;
    private boolean deliversKeys;
    private boolean needsCompleteInventory;

    private LockedRun(Call call, ClusterContext cluster, String holder, boolean planned) {
        this.call = call;
        this.cluster = cluster;
        this.holder = holder;
        this.planned = planned;
    }

    /// For work on machines that are already chosen. It is refused if another operator has changed
    /// the machines since.
    ///
    /// @param holder the name that other commands report while they wait for the lock
    public static LockedRun of(Call call, ClusterContext cluster, String holder) {
        return new LockedRun(call, cluster, holder, true);
    }

    /// For work that reads the machines and makes its plan under the lock.
    public static LockedRun toPlan(Call call, ClusterContext cluster, String holder) {
        return new LockedRun(call, cluster, holder, false);
    }

    /// Makes Ctrl-C stop the work between two steps and recommend this command.
    public LockedRun continuedBy(String command) {
        continuation = command;
        return this;
    }

    /// For work that delivers the admins' SSH keys itself, so that unreachable machines are not
    /// tried again when the lock is released.
    public LockedRun deliveringKeys() {
        deliversKeys = true;
        return this;
    }

    /// For work that treats a machine as unused because it is not in the inventory.
    public LockedRun needingCompleteInventory(boolean needed) {
        needsCompleteInventory = needed;
        return this;
    }

    @Override
    public <T> T get(Section<T> work) throws InterruptedException {
        UnusedOptions.rejectLimits(call);
        if (call.planning()) {
            return work.run();
        }
        try (var _ = continuation == null ? null : call.interrupts().during(continuation);
                ClusterLock lock =
                        planned
                                ? new AccessWiring(cluster).locks().take(holder)
                                : new AccessWiring(cluster).locks().takeToPlan(holder)) {
            if (needsCompleteInventory) {
                lock.requireCompleteInventory();
            }
            if (deliversKeys) {
                lock.keysDelivered();
            }
            return work.run();
        }
    }

    /// Copies the folder into a new cluster.
    public void publishMirror() throws InterruptedException {
        new AccessWiring(cluster).locks().publish(holder);
    }

    /// Replaces a restored cluster's copy of the folder.
    public void replaceMirror() throws InterruptedException {
        new AccessWiring(cluster).locks().replaceMirror(holder);
    }
}
