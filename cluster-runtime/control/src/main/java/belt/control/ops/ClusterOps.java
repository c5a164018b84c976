package belt.control.ops;

import belt.control.ca.CaChange;
import belt.control.ca.CaLoader;
import belt.core.Secret;
import belt.model.Cluster;
import belt.model.ClusterRestore;
import belt.model.ClusterSpec;
import belt.model.ManagerLock;
import belt.model.SigningCa;
import belt.pki.JoinToken;
import belt.pki.storage.UnlockKey;
import belt.store.Action;
import belt.store.Proposer;
import belt.store.Store;
import belt.store.TxResult;
import belt.store.View;
import java.security.SecureRandom;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Requested changes of the cluster object; only on the leader.
public final class ClusterOps {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterOps.class);

    private final Store store;
    private final Commit commit;
    private final CaChange caChange;
    private final SecureRandom random = new SecureRandom();

    public ClusterOps(Store store, Proposer proposer, CaLoader cas) {
        this.store = store;
        this.commit = new Commit(proposer, store);
        this.caChange = new CaChange(cas);
    }

    /// Secrets that a request replaces.
    ///
    /// @param worker the workers' join token
    /// @param manager the managers' join token
    /// @param unlockKey the key of locked managers
    /// @param ca the CA to use from now on
    public record Rotation(boolean worker, boolean manager, boolean unlockKey, SigningCa ca) {}

    /// Replaces the spec and, if requested, secrets: old join tokens are rejected from then on. Another {@link
    /// ClusterSpec#forceRotate()} begins to replace the CA, anew if that is in progress (swarm-semantics §5.5).
    ///
    /// @param version the version that the caller saw
    /// @throws belt.core.BeltException.InvalidInput if managers cannot be locked
    public void update(long version, ClusterSpec spec, Rotation rotation) {
        Cluster cluster =
                store.read(view -> Optional.ofNullable(view.cluster()))
                        .orElseThrow(SwarmTexts::noCluster);
        if (cluster.meta().version() != version) {
            throw SwarmTexts.outOfSequence();
        }
        Cluster after =
                withSpec(cluster, spec, rotation.ca())
                        .withTokens(
                                rotation.worker() ? newToken(cluster) : cluster.workerToken(),
                                rotation.manager() ? newToken(cluster) : cluster.managerToken());
        if (spec.autoLockManagers() != cluster.spec().autoLockManagers() || rotation.unlockKey()) {
            after = after.withLock(lock(cluster, spec.autoLockManagers()));
        }
        if (commit.of(new Action.PutCluster(after, version)) instanceof TxResult.Conflict) {
            throw SwarmTexts.outOfSequence();
        }
        if (!after.issuingRoot().equals(cluster.issuingRoot())) {
            LOG.info(
                    "CA rotation {}: all nodes are to renew their certificates",
                    cluster.rotation() == null ? "started" : "started anew");
        }
    }

    /// Resumes what a trial restore has suspended.
    public void endTrial() {
        store.read(View::restore)
                .filter(ClusterRestore::trial)
                .ifPresent(trial -> {
                    commit.of(
                            new Action.PutResource(
                                    ClusterRestore.KIND.encode(
                                            ClusterRestore.NAME, trial.resumed()),
                                    Action.ANY_VERSION));
                    LOG.info("trial restore ended: resuming jobs and the autoscaler");
                });
    }

    private ManagerLock lock(Cluster cluster, boolean wanted) {
        ManagerLock now = cluster.lock();
        if (now == null) {
            throw SwarmTexts.logNotEncrypted();
        }
        Secret key = wanted ? UnlockKey.create(random).text() : Secret.of("");
        return new ManagerLock(key, now.number() + 1);
    }

    private Cluster withSpec(Cluster cluster, ClusterSpec spec, SigningCa ca) {
        if (!CaChange.isRequested(cluster.spec(), spec, ca)) {
            return cluster.withSpec(spec);
        }
        return caChange.apply(cluster, spec, ca);
    }

    private Secret newToken(Cluster cluster) {
        return JoinToken.create(cluster.rootCertificate(), random).text();
    }
}
