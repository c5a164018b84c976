package belt.daemon.membership;

import belt.core.BeltException;
import belt.core.Secret;
import belt.daemon.config.DaemonProblem;
import belt.http.swarm.node.LocalNode;
import belt.model.ManagerLock;
import belt.pki.CertificateRole;
import belt.pki.storage.DataKey;
import belt.pki.storage.IdentityFolder;
import belt.pki.storage.UnlockKey;
import belt.pki.tls.CurrentIdentity;
import belt.spec.ApiError;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Changes a manager's log key and unlock key on disk. Keys are saved only under the {@link Membership} lock.
public final class ManagerKeyring {
    private static final Logger LOG = LoggerFactory.getLogger(ManagerKeyring.class);
    private static final Duration SNAPSHOT_TIMEOUT = Duration.ofMinutes(5);

    private final Membership membership;
    private final CurrentIdentity identity;
    private final IdentityFolder folder;
    private final NodeRoles nodeRoles;

    ManagerKeyring(
            Membership membership,
            CurrentIdentity identity,
            IdentityFolder folder,
            NodeRoles nodeRoles) {
        this.membership = membership;
        this.identity = identity;
        this.folder = folder;
        this.nodeRoles = nodeRoles;
    }

    void lockWanted(ManagerLock wanted) {
        membership.changeLater(() -> lockKeys(wanted));
    }

    /// Locks this manager's keys on its disk, or makes them readable. A change that was applied before is ignored: the
    /// log is read again at each start.
    private void lockKeys(ManagerLock wanted) {
        if (wanted.number() <= folder.managerKeys().lockNumber()
                || identity.get().role() != CertificateRole.MANAGER) {
            return;
        }
        UnlockKey key = wanted.isOpen() ? null : UnlockKey.parse(wanted.key());
        folder.changeManagerKeys(keys -> keys.withLock(key, wanted.number()));
        folder.save(identity.get());
        LOG.info(
                key == null
                        ? "this manager's keys are not locked any more"
                        : "this manager's keys are locked: it needs the unlock key after a restart");
    }

    /// See {@link LocalNode#addLogKey}.
    public boolean addLogKey(Secret text, boolean active) throws InterruptedException {
        DataKey key =
                DataKey.parse(text)
                        .orElseThrow(
                                () -> ApiError.badRequest("the key must be 32 bytes in Base64"));
        try (var _ = membership.lock()) {
            ManagerRole role =
                    nodeRoles
                            .manager()
                            .orElseThrow(() ->
                                    new BeltException.Unreachable(
                                            DaemonProblem.NOT_MANAGER,
                                            "this node is not a running manager"));
            if (folder.managerKeys().logKey() == null) {
                return false;
            }
            // The key must be on disk before it encrypts anything.
            folder.changeManagerKeys(keys -> keys.withLogKey(key, false));
            folder.save(identity.get());
            if (active) {
                folder.changeManagerKeys(keys -> keys.withLogKey(key, true));
                folder.save(identity.get());
                role.raft().takeSnapshot(SNAPSHOT_TIMEOUT);
                LOG.info("log encryption key rotated");
            }
            return true;
        }
    }

    /// Receives the key of the managers' log with a manager's certificate.
    void learnLogKey(Secret key) {
        if (!key.reveal().isEmpty()) {
            folder.changeManagerKeys(keys -> keys.withLogKey(DataKey.of(key)));
        }
    }
}
