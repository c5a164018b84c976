package belt.daemon.membership;

import belt.core.BeltException;
import belt.daemon.config.OwnAddresses;
import belt.model.Role;
import belt.pki.CertificateRole;
import belt.pki.NodeIdentity;
import belt.pki.storage.IdentityFolder;
import belt.pki.tls.CurrentIdentity;
import belt.raft.StartMode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Applies the roles, certificates and roots that the cluster gives this node. Each change runs on its own thread, under the
/// {@link Membership} lock.
final class IdentityChanges {
    private static final Logger LOG = LoggerFactory.getLogger(IdentityChanges.class);

    private final Membership membership;
    private final CurrentIdentity identity;
    private final IdentityFolder folder;
    private final NodeRoles nodeRoles;
    private final OwnAddresses addresses;

    IdentityChanges(
            Membership membership,
            CurrentIdentity identity,
            IdentityFolder folder,
            NodeRoles nodeRoles,
            OwnAddresses addresses) {
        this.membership = membership;
        this.identity = identity;
        this.folder = folder;
        this.nodeRoles = nodeRoles;
        this.addresses = addresses;
    }

    /// Handles the desired role of this node; its certificate holds the current one.
    void roleWanted(Role role) {
        membership.changeLater(() -> {
            boolean isManager = identity.get().role() == CertificateRole.MANAGER;
            WorkerRole activeRole = nodeRoles.worker().orElse(null);
            if (isManager != (role == Role.MANAGER)) {
                if (activeRole != null) {
                    activeRole.trust().renew();
                }
            } else if (isManager && activeRole != null) {
                if (nodeRoles.isLogLost() && !nodeRoles.rebuildLog(activeRole)) {
                    activeRole.retry(() -> roleWanted(role));
                    return;
                }
                if (nodeRoles.manager().isEmpty()) {
                    nodeRoles.resumeManager();
                }
                activeRole
                        .raft()
                        .announceManager(
                                NodeAddresses.of(addresses.config()).peer(),
                                nodeRoles.requireManager());
            }
        });
    }

    /// A clone must neither vote nor lead. It keeps its log.
    void cloned() {
        membership.changeLater(nodeRoles::stopManager);
    }

    void raftRemoved() {
        membership.changeLater(() -> {
            LOG.info("node was removed from the Raft group");
            nodeRoles.endManager();
            // Ratis also ends a server that is not in the group yet, if its leader falls silent
            if (nodeRoles.worker().filter(role -> role.raft().isAnnouncing()).isPresent()
                    && identity.get().role() == CertificateRole.MANAGER) {
                nodeRoles.startManager(StartMode.JOIN);
            }
        });
    }

    /// Handles a new certificate, which may have another role.
    void renewed(NodeIdentity fresh) {
        membership.changeLater(() -> adopt(fresh));
    }

    /// Handles the replacement of a certificate that was outside its validity period.
    ///
    /// @return the thread that stores it
    Thread recovered(NodeIdentity invalid, NodeIdentity fresh) {
        return membership.changeLater(() -> {
            if (identity.get().equals(invalid)) {
                adopt(fresh);
            }
        });
    }

    private void adopt(NodeIdentity fresh) {
        NodeIdentity before = identity.get();
        replaceIdentity(fresh);
        WorkerRole activeRole = nodeRoles.worker().orElse(null);
        LOG.info("new certificate with role {}, expires at {}", fresh.role(), fresh.notAfter());
        if (activeRole == null) {
            return;
        }
        activeRole.trust().reportCertificate();
        if (before.role() == fresh.role()) {
            if (!before.roots().equals(fresh.roots())) {
                activeRole.reconnect("the cluster's CA changes"); // the greeting says so
            }
            return;
        }
        if (fresh.role() == CertificateRole.MANAGER) {
            nodeRoles.wipeLog();
            nodeRoles.startManager(StartMode.JOIN);
        } else {
            nodeRoles.endManager();
        }
        activeRole.reconnect("the role is " + fresh.role() + " now");
    }

    /// Drops the roots that the cluster has replaced.
    ///
    /// @param rootCertificate the only one to trust from now on, in PEM
    void trust(String rootCertificate) {
        membership.changeLater(() -> {
            NodeIdentity before = identity.get();
            WorkerRole activeRole = nodeRoles.worker().orElse(null);
            if (activeRole == null) {
                return;
            }
            try {
                NodeIdentity fresh = before.trusting(rootCertificate);
                if (!fresh.equals(before)) {
                    replaceIdentity(fresh);
                    LOG.info("the cluster's former root certificate is not trusted any more");
                }
                // the greeting reports the root
                activeRole.reconnect(
                        fresh.equals(before)
                                ? "the leader asks which CA this node trusts"
                                : "the cluster has a new CA");
            } catch (BeltException.InvalidInput | BeltException.MissingCredentials e) {
                LOG.warn(
                        "renewing the certificate, the new root has not signed it: {}",
                        e.getMessage());
                activeRole.trust().renew();
            }
        });
    }

    private void replaceIdentity(NodeIdentity fresh) {
        folder.save(fresh);
        identity.replace(fresh);
    }
}
