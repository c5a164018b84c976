package belt.operations.membership.rotation;

import belt.client.HttpsKeys;
import belt.client.NodeSummary;
import belt.core.CoreProblem;
import belt.core.Secret;
import belt.model.Role;
import belt.model.SigningCa;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.access.api.Polling;
import belt.operations.access.certificate.CaRotation;
import belt.operations.workspace.cluster.RetiredKeys;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.ClusterState;
import belt.pki.storage.DataKey;
import java.security.SecureRandom;
import java.util.HashSet;
import java.util.List;

/// Rotates the keys that only the managers hold.
public final class ManagerKeyRotation {
    private final Apis apis;
    private final CaRotation caRotation;
    private final Polling polling;
    private final Reporter out;

    public ManagerKeyRotation(Apis apis, CaRotation caRotation, Polling polling, Reporter out) {
        this.apis = apis;
        this.caRotation = caRotation;
        this.polling = polling;
        this.out = out;
    }

    /// Every manager stores the new key before any of them encrypts with it.
    public void rotateLogKey() throws InterruptedException {
        Secret key = DataKey.create(new SecureRandom()).text();
        if (!sendLogKey(key, false) || !sendLogKey(key, true)) {
            out.warn(
                    "the log has no key: an older version created this cluster, and only a restore from a backup encrypts it");
        }
    }

    /// A node that is promoted meanwhile may have received the leader's earlier keys, so the list is read until it has no new manager.
    ///
    /// @return false if the log is not encrypted
    private boolean sendLogKey(Secret key, boolean active) throws InterruptedException {
        var done = new HashSet<String>();
        while (true) {
            List<NodeSummary> remaining =
                    apis.manager().client().nodes().list().stream()
                            .filter(node ->
                                    !node.waits()
                                            && (node.manager() || node.role() == Role.MANAGER)
                                            && !done.contains(node.id()))
                            .toList();
            if (remaining.isEmpty()) {
                return true;
            }
            for (NodeSummary node : remaining) {
                if (!apis.of(apis.requireMachine(node)).cluster().addLogKey(key, active)) {
                    return false;
                }
                done.add(node.id());
            }
        }
    }

    /// A rotation that is already running is finished first, because its CA may be in a backup too.
    ///
    /// @param catchingUp whether to only check the workers that missed the last rotation
    /// @param cluster notes the retired CA, which the restore of an earlier backup would bring back
    public void rotateNodeCa(boolean catchingUp, ClusterState cluster) throws InterruptedException {
        if (catchingUp) {
            caRotation.await(Progress.NONE);
            return;
        }
        polling.require(
                "the running CA rotation has finished",
                CoreProblem.DEADLINE,
                () -> !apis.manager().client().cluster().inspect().rotatingCa());
        if (!apis.manager().client().cluster().inspect().spec().externalCas().isEmpty()) {
            out.warn(
                    "the nodes' CA is external and is not replaced; use belt swarm ca --rotate if its key has leaked");
            return;
        }
        String retired = apis.manager().client().cluster().rootPem();
        cluster.write(RetiredKeys.FILE, RetiredKeys.of(cluster).with(List.of(retired)).text());
        apis.changeThroughElections(
                "the CA rotation has started",
                manager -> manager.cluster().rotateCa(SigningCa.NONE, List.of()));
        caRotation.await(Progress.NONE);
    }

    public void rotateJoinTokens() throws InterruptedException {
        apis.changeThroughElections(
                "the join tokens are replaced", manager -> manager.cluster().rotateTokens());
    }

    public void rotateDataKey() throws InterruptedException {
        apis.changeThroughElections(
                "the secrets are encrypted with a new key",
                manager -> manager.cluster().rotateDataKey());
    }

    /// @param id stays the same when a rotation is continued, because CAs limit repeated orders
    public void rotateHttpsKeys(String id) throws InterruptedException {
        apis.changeThroughElections(
                "the HTTPS keys are being replaced", manager -> new HttpsKeys(manager).rotate(id));
        polling.require(
                "all HTTPS certificates have new keys",
                CoreProblem.DEADLINE,
                () -> {
                    HttpsKeys.Status status = new HttpsKeys(apis.manager().client()).status();
                    status.warnings().forEach(out::warnOnce);
                    status.failures().forEach(out::warnOnce);
                    return status.pending().isEmpty();
                });
    }

    /// Adds the rotation of any key to the managers' history.
    public void record(KeyKind kind) throws InterruptedException {
        apis.changeThroughElections(
                "the rotation is in the history",
                manager -> manager.cluster().recordRotation(kind.word()));
    }
}
