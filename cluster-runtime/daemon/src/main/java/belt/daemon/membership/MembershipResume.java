package belt.daemon.membership;

import belt.core.BeltException;
import belt.core.Secret;
import belt.daemon.config.DaemonProblem;
import belt.daemon.config.OwnAddresses;
import belt.daemon.join.RoleQuery;
import belt.model.NodeId;
import belt.pki.CertificateRole;
import belt.pki.NodeIdentity;
import belt.pki.storage.IdentityFolder;
import belt.pki.storage.UnlockKey;
import belt.pki.tls.CurrentIdentity;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Resumes a stored membership, at startup or once a locked manager gets its key. Holds the {@link Membership} lock while it does.
public final class MembershipResume {
    private static final Logger LOG = LoggerFactory.getLogger(MembershipResume.class);

    private final Membership membership;
    private final CurrentIdentity identity;
    private final IdentityFolder folder;
    private final NodeRoles nodeRoles;
    private final OwnAddresses addresses;
    private final InstantSource clock;

    MembershipResume(
            Membership membership,
            CurrentIdentity identity,
            IdentityFolder folder,
            NodeRoles nodeRoles,
            OwnAddresses addresses,
            InstantSource clock) {
        this.membership = membership;
        this.identity = identity;
        this.folder = folder;
        this.nodeRoles = nodeRoles;
        this.addresses = addresses;
        this.clock = clock;
    }

    /// Resumes the membership of an earlier run, if there is one. A manager first asks the others whether it still is
    /// one.
    ///
    /// @throws InterruptedException if that was interrupted; the node is unchanged then
    public void resume() throws InterruptedException {
        try (var _ = membership.lock()) {
            if (folder.isLocked()) {
                membership.set(LocalState.LOCKED);
                LOG.warn("this manager is locked until it gets its key: docker swarm unlock");
                return;
            }
            Optional<NodeIdentity> found = folder.find();
            if (found.isEmpty()) {
                nodeRoles.wipeLog();
                return;
            }
            resume(found.get());
        }
    }

    private void resume(NodeIdentity found) throws InterruptedException {
        identity.replace(found);
        nodeRoles.startWorker(List.of());
        if (found.role() == CertificateRole.MANAGER) {
            resumeManager();
        }
        membership.set(LocalState.ACTIVE);
        LOG.info(
                "starting node {} of cluster {} from its stored state",
                found.nodeId(),
                found.clusterId());
    }

    /// Starts a locked manager.
    ///
    /// @throws BeltException.InvalidInput if the text is no unlock key
    /// @throws BeltException.MissingCredentials if it is another one; the manager stays locked
    /// @throws BeltException.Conflict if the node is not locked
    public void unlock(Secret key) throws InterruptedException {
        try (var _ = membership.lock()) {
            UnlockKey presented = UnlockKey.parse(key);
            if (membership.state().kind() != LocalState.Kind.LOCKED) {
                throw new BeltException.Conflict(DaemonProblem.NOT_LOCKED, "swarm is not locked");
            }
            NodeIdentity unlocked = folder.unlock(presented);
            try {
                resume(unlocked);
            } catch (BeltException e) { // a full disk, for example: it can be unlocked again later
                nodeRoles.stop();
                identity.clear();
                throw e;
            }
        }
    }

    private void retryManager(WorkerRole waiting) {
        if (nodeRoles.worker().equals(Optional.of(waiting))
                && nodeRoles.manager().isEmpty()
                && identity.get().role() == CertificateRole.MANAGER) {
            try {
                resumeManager();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void resumeManager() throws InterruptedException {
        WorkerRole activeRole = nodeRoles.worker().orElseThrow();
        if (nodeRoles.mayBeClone()) {
            // It must neither vote nor lead. After a boot, the network card may only be late.
            activeRole.retry(() -> membership.changeLater(() -> retryManager(activeRole)));
            return;
        }
        var question =
                new RoleQuery(nodeRoles.client(), identity, clock, addresses.config().site());
        switch (question.ask(activeRole.agent().managers()).orElse(null)) {
            case RoleQuery.As(var wanted) when wanted.role() == CertificateRole.WORKER -> {
                LOG.info("node was demoted to worker while it was offline");
                folder.save(wanted);
                identity.replace(wanted);
                nodeRoles.wipeLog();
                activeRole.reconnect("the role is worker now");
            }
            case RoleQuery.Removed _ -> LOG.info("node was removed from the cluster");
            case null, default -> {
                var self = new NodeId(identity.get().nodeId());
                if (activeRole.agent().managers().stream()
                        .allMatch(each -> each.nodeId().equals(self))) {
                    nodeRoles.resumeManager();
                } else {
                    nodeRoles.resumeAmongOthers();
                }
            }
        }
    }
}
