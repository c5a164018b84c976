package belt.control.join;

import belt.api.JoinMessage;
import belt.api.Message;
import belt.api.SessionMessage;
import belt.control.ca.CaLoader;
import belt.core.BeltException;
import belt.core.Secret;
import belt.model.Cluster;
import belt.model.NodeDescription.TlsInfo;
import belt.model.NodeId;
import belt.model.Role;
import belt.pki.CertificateRole;
import belt.pki.ClusterCa;
import belt.pki.IssuedCertificate;
import belt.pki.Member;
import belt.pki.Pem;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Signs nodes' certificates with the cluster's CA, which it caches in parsed form.
final class CertificateSigner {
    private record LoadedCa(Cluster cluster, ClusterCa ca, TlsInfo tls) {}

    private final CaLoader loader;
    private final AtomicReference<@Nullable LoadedCa> loaded = new AtomicReference<>();

    CertificateSigner(CaLoader loader) {
        this.loader = loader;
    }

    /// @param request certificate request in PEM
    /// @param address the node's advertised address
    /// @throws belt.core.BeltException.InvalidInput if the request is invalid
    IssuedCertificate sign(Cluster cluster, Role role, NodeId id, String request, String address) {
        return ca(cluster)
                .sign(
                        request,
                        member(cluster, role, id),
                        List.of(address),
                        cluster.spec().nodeCertExpiry());
    }

    /// Signs the certificate of a joining node.
    ///
    /// @param managers for the reply
    /// @param logKey for the reply
    /// @return a refusal if it cannot be signed
    JoinAnswer admit(
            Cluster cluster,
            Role role,
            NodeId id,
            JoinMessage.JoinRequest request,
            List<SessionMessage.ManagerAddress> managers,
            Secret logKey) {
        try {
            var issued = sign(cluster, role, id, request.request(), request.address());
            var reply =
                    new JoinMessage.JoinReply(
                            id,
                            cluster.id(),
                            role,
                            issued.pem(),
                            trustedRoots(cluster),
                            managers,
                            logKey);
            return new JoinAnswer.Admitted(reply, member(cluster, role, id), issued.key());
        } catch (BeltException e) {
            return new JoinAnswer.NotAdmitted(refusal(e));
        }
    }

    private static Member member(Cluster cluster, Role role, NodeId id) {
        return new Member(cluster.id().value(), certificateRole(role), id.value());
    }

    /// The role in the certificate for a node's role.
    static CertificateRole certificateRole(Role role) {
        return role == Role.MANAGER ? CertificateRole.MANAGER : CertificateRole.WORKER;
    }

    /// The roots that a node of the cluster is to trust, in PEM.
    String trustedRoots(Cluster cluster) {
        return ca(cluster).trustedPem();
    }

    /// What a node is going to report about a certificate that is signed now.
    TlsInfo tls(Cluster cluster) {
        return loaded(cluster).tls();
    }

    private ClusterCa ca(Cluster cluster) {
        return loaded(cluster).ca();
    }

    private LoadedCa loaded(Cluster cluster) {
        LoadedCa last = loaded.get();
        if (last != null && last.cluster().equals(cluster)) {
            return last;
        }
        var ca = loader.issuing(cluster);
        String root = Pem.of(Pem.certificates(cluster.rootCertificate()));
        var made = new LoadedCa(cluster, ca, TlsInfo.of(root, ca.root()));
        loaded.set(made);
        return made;
    }

    /// The answer to a node whose certificate was not signed. It asks again if that was not its own fault.
    private static Message refusal(BeltException why) {
        return new Message.Refusal(
                why instanceof BeltException.InvalidInput ? "refused" : "busy",
                String.valueOf(why.getMessage()));
    }
}
