package belt.daemon.membership;

import belt.agent.volume.LocalVolumes;
import belt.daemon.config.OwnAddresses;
import belt.daemon.join.JoinOrder;
import belt.model.LocalVolume;
import belt.model.VolumeIdentity;
import belt.pki.storage.IdentityFolder;
import belt.pki.tls.CurrentIdentity;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Ends this node's membership and deletes its state, under the {@link Membership} lock.
public final class ClusterExit {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterExit.class);
    private static final Duration LEAVING = Duration.ofSeconds(30);

    private final Membership membership;
    private final CurrentIdentity identity;
    private final IdentityFolder folder;
    private final NodeRoles nodeRoles;
    private final OwnAddresses addresses;
    private final NodeRuntime runtime;

    ClusterExit(
            Membership membership,
            CurrentIdentity identity,
            IdentityFolder folder,
            NodeRoles nodeRoles,
            OwnAddresses addresses,
            NodeRuntime runtime) {
        this.membership = membership;
        this.identity = identity;
        this.folder = folder;
        this.nodeRoles = nodeRoles;
        this.addresses = addresses;
        this.runtime = runtime;
    }

    /// Leaves the cluster and deletes its state. Whether a manager may leave is checked before.
    public void leave() throws InterruptedException {
        try (var _ = membership.lock()) {
            endWork(nodeRoles.manager().isPresent());
            JoinOrder.remove(addresses.config());
            // A locked key is not left readable, and a clone must not rejoin as the original.
            if (folder.managerKeys().unlockKey() == null && !nodeRoles.mayBeClone()) {
                identity.find().ifPresent(folder::retire);
            }
            forget();
            LOG.info("node left the cluster");
        }
    }

    /// The node was removed from the cluster.
    void removed(String text) {
        membership.changeLater(() -> {
            membership.set(LocalState.error(text)); // at once: tasks take their time to end
            try {
                endWork(false);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
            forget();
            membership.set(LocalState.error(text));
        });
    }

    /// Ends the node's tasks, and takes the cluster's networks out of its kernel.
    private void endWork(boolean asManager) throws InterruptedException {
        if (nodeRoles.mayBeClone()) {
            disownVolumes();
        }
        WorkerRole leaving = nodeRoles.worker().orElse(null);
        if (leaving != null) {
            leaving.leave(asManager, LEAVING);
        } else {
            runtime.leaveNetworks();
        }
        if (!nodeRoles.mayBeClone()) { // the original still runs them
            runtime.releaseProjects();
        }
    }

    /// A clone's volumes have the identities of the original's, so their claims would follow the machine if it joined again.
    private void disownVolumes() throws InterruptedException {
        LocalVolumes disk = runtime.agentVolumes().orElse(null);
        if (disk == null) {
            return;
        }
        for (LocalVolume volume : disk.list().volumes()) {
            VolumeIdentity copied = volume.identity();
            if (copied != null) {
                disk.markSuperseded(volume.name(), copied);
            }
        }
    }

    /// Stops everything and removes the stored state. The caller holds the lock.
    void forget() {
        nodeRoles.end();
        folder.delete();
        identity.clear();
        addresses.forget();
        membership.set(LocalState.INACTIVE);
    }
}
