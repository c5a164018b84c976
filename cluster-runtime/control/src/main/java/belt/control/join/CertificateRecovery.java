package belt.control.join;

import belt.api.CertificateMessage;
import belt.api.Message;
import belt.api.SessionMessage;
import belt.control.ca.CaLoader;
import belt.core.BeltException;
import belt.core.Secret;
import belt.model.Cluster;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.Role;
import belt.model.RootRotation;
import belt.model.StoredResource;
import belt.model.state.NodeCertificate;
import belt.model.state.RootSuccession;
import belt.pki.CertificateRejected;
import belt.pki.CertificateRole;
import belt.pki.Challenge;
import belt.pki.IssuedCertificate;
import belt.pki.Member;
import belt.pki.Pem;
import belt.pki.SignedPath;
import belt.pki.Validity;
import belt.pki.tls.MemberCheck;
import belt.store.Action;
import belt.store.Proposer;
import belt.store.Store;
import belt.store.View;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Replaces node certificates that have expired, are dated in the future, or are from a replaced CA; only on the leader.
///
/// Expiry must still end the use of a key from an old disk or snapshot. So the sender must hold the latest key of a node that is still in
/// the cluster and is not connected, and it never receives a higher role than its certificate has.
public final class CertificateRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateRecovery.class);

    private final Store store;
    private final Proposer proposer;
    private final CaLoader cas;
    private final CertificateSigner signer;

    public CertificateRecovery(Store store, Proposer proposer, CaLoader cas) {
        this.store = store;
        this.proposer = proposer;
        this.cas = cas;
        this.signer = new CertificateSigner(cas);
    }

    /// @param connected whether a node has a session
    public Message recover(CertificateMessage.RecoverRequest request, Predicate<NodeId> connected) {
        try {
            List<X509Certificate> chain = Pem.certificates(request.certificate());

            if (!new Challenge(request.request())
                    .isAnsweredBy(chain.getFirst().getPublicKey(), request.signature())) {
                return refusal("the request is not signed with the certificate's key");
            }
            if (isLeftBehind(chain.getFirst())) {
                return readmit(chain.getFirst(), request.request(), connected);
            }
            Member member =
                    MemberCheck.anyMember(cas.identity(), cas.clock()).verifyIgnoringDates(chain);
            return recover(member, Validity.of(chain.getFirst()), request.request(), connected);
        } catch (BeltException | CertificateRejected e) {
            return refusal(String.valueOf(e.getMessage()));
        }
    }

    /// The key of a replaced CA may have leaked, so its signature proves nothing. Only the recorded certificate of a worker is accepted.
    private boolean isLeftBehind(X509Certificate certificate) throws CertificateRejected {
        Member member = Member.of(certificate);
        return member.role() == CertificateRole.WORKER
                && store.read(view -> view.find(NodeCertificate.KIND, member.nodeId()))
                        .filter(latest -> latest.digest().equals(Pem.digest(certificate)))
                        .isPresent()
                && !SignedPath.isSignedBy(certificate, cas.identity().get().roots());
    }

    private Message readmit(
            X509Certificate certificate, String request, Predicate<NodeId> connected)
            throws CertificateRejected {
        Message reply =
                recover(Member.of(certificate), Validity.of(certificate), request, connected);
        return reply instanceof CertificateMessage.RenewReply renewed
                ? new CertificateMessage.Readmitted(
                        renewed.certificate(),
                        renewed.rootCertificate(),
                        store.read(CertificateRecovery::crossSigned))
                : reply;
    }

    private static String crossSigned(View view) {
        return view.find(RootSuccession.KIND, RootSuccession.NAME)
                        .map(RootSuccession::crossSigned)
                        .orElse("")
                + Optional.ofNullable(view.cluster())
                        .map(Cluster::rotation)
                        .map(RootRotation::crossSigned)
                        .orElse("");
    }

    private Message recover(
            Member member, Validity period, String request, Predicate<NodeId> connected) {
        var id = new NodeId(member.nodeId());
        Cluster cluster = store.read(view -> Optional.ofNullable(view.cluster())).orElse(null);
        if (cluster == null) {
            return refusal("this manager has not loaded the cluster yet");
        }
        Node node = store.read(view -> view.node(id)).orElse(null);
        if (node == null) {
            return new SessionMessage.Removed(
                    "Permission denied: node " + id + " was removed from swarm");
        }
        if (store.read(view -> view.find(NodeCertificate.KIND, id.value()))
                .filter(latest -> latest.notBefore().isAfter(period.notBefore()))
                .isPresent()) {
            return refusal(
                    "the node has used a newer certificate since, so this is an old copy of its disk");
        }
        if (connected.test(id)) {
            return refusal("a node with this identity is connected");
        }
        Role role =
                member.role() == CertificateRole.MANAGER
                                && (node.manager() != null || node.spec().role() == Role.MANAGER)
                        ? Role.MANAGER
                        : Role.WORKER;
        IssuedCertificate issued = signer.sign(cluster, role, id, request, node.status().address());
        LOG.info(
                "replacing the certificate of node {} ({}), which {}",
                id,
                node.description().hostname(),
                period.contains(cas.clock().instant())
                        ? "is from a replaced CA"
                        : period.describeViolation(cas.clock().instant()));
        return new CertificateMessage.RenewReply(
                issued.pem(), signer.trustedRoots(cluster), role, Secret.of(""));
    }

    /// Records a node's latest certificate. If the write fails, the node's next session repeats it.
    public void record(NodeId id, CertificateMessage.CertificateReport report) {
        List<Action> changes =
                store.read(view ->
                        changes(
                                view,
                                id,
                                new NodeCertificate(report.notBefore(), report.digest())));
        if (!changes.isEmpty()) {
            var _ = proposer.proposeBatched(changes);
        }
    }

    private static List<Action> changes(View view, NodeId id, NodeCertificate reported) {
        Node node = view.node(id).orElse(null);
        if (node == null) {
            return List.of();
        }
        if (view.find(NodeCertificate.KIND, id.value()).filter(reported::equals).isPresent()) {
            return List.of();
        }
        var changes = new ArrayList<Action>();
        changes.add(
                new Action.PutResource(
                        NodeCertificate.KIND.encode(id.value(), reported), Action.ANY_VERSION));
        if (view.resources(NodeCertificate.KIND).size() < view.nodes().size()) {
            return changes;
        }
        for (StoredResource each : view.resources(NodeCertificate.KIND)) {
            if (view.node(new NodeId(each.name())).isEmpty()) {
                changes.add(
                        new Action.RemoveResource(each.kind(), each.name(), Action.ANY_VERSION));
            }
        }
        return changes;
    }

    private static Message refusal(String reason) {
        return new Message.Refusal(Message.Refusal.NOT_SIGNED, reason);
    }
}
