package belt.api;

import belt.api.JoinMessage.JoinReply;
import belt.core.Bytes;
import belt.core.Secret;
import belt.model.NodeId;
import belt.model.Role;
import belt.model.state.AccessPolicy;
import java.time.Instant;
import java.util.List;

/// Certificate renewal, CA rotation and revocation.
public sealed interface CertificateMessage extends Message {
    /// ↑ A certificate for a new key, or with a new role.
    ///
    /// @param request certificate request in PEM
    record RenewRequest(String request) implements CertificateMessage {}

    /// ↓ The certificate, with the desired role.
    ///
    /// @param logKey as in {@link JoinReply}
    record RenewReply(String certificate, String rootCertificate, Role role, Secret logKey)
            implements CertificateMessage {}

    /// ↓ The cluster has another CA: request a certificate from it.
    record RenewCertificate() implements CertificateMessage {}

    /// ↓ Every node has a certificate of the new CA: trust no other root any more.
    ///
    /// @param rootCertificate the new root in PEM
    record TrustRoot(String rootCertificate) implements CertificateMessage {}

    /// ↓ The operators' certificates that this node's Docker API refuses; replaces the previous list.
    ///
    /// @param serials their serial numbers, in hexadecimal digits
    record RevokedOperators(List<String> serials) implements CertificateMessage {
        public RevokedOperators {
            serials = List.copyOf(serials);
        }
    }

    /// ↑ Replaces a certificate that is outside its validity period, on a stream without a client certificate. The {@link RenewReply}
    /// contains no secret, so a replayed request gains nothing.
    ///
    /// @param request certificate request for a new key, in PEM
    /// @param certificate the node's present chain, in PEM
    /// @param signature of the request, made with the key of the present certificate
    record RecoverRequest(String request, String certificate, Bytes signature)
            implements CertificateMessage {}

    /// ↑ Identifies the certificate that the node has stored. Answered with the node's own {@link MemberStatus}, for which nodes of
    /// 0.4.0 wait before they send a {@link MemberQuery}.
    ///
    /// @param digest its SHA-256
    record CertificateReport(Instant notBefore, String digest) implements CertificateMessage {}

    /// ↑ The present certificate of the node's Docker API, to be renewed. ↓ The renewed certificate.
    ///
    /// @param pem the certificate; empty if the leader did not renew it
    /// @param error why it did not
    record ApiCertificate(String pem, String error) implements CertificateMessage {}

    /// ↑ Requests a certificate for the Docker API of a node that has none, because it joined at first boot.
    ///
    /// @param request certificate request in PEM; only its public key is used
    record EnrollRequest(String request) implements CertificateMessage {}

    /// ↓ Answers {@link EnrollRequest} with either the certificate and the operator CA's root, or an error.
    record EnrollReply(String certificate, String root, String error)
            implements CertificateMessage {}

    /// ↑ Asks whether a peer is still in the cluster.
    record MemberQuery(NodeId node) implements CertificateMessage {}

    /// ↓ Answers {@link MemberQuery}.
    record MemberStatus(NodeId node, boolean member) implements CertificateMessage {}

    /// The sender's time. Any manager answers with its own, on a stream without a client certificate.
    record ClockReading(Instant time) implements CertificateMessage {}

    /// ↓ Sent when the policy changes, and before {@link RevokedOperators} at the start of a session.
    record Access(AccessPolicy policy) implements CertificateMessage {}

    /// ↑ Requests an API certificate from the current operator CA, for a new key and the same names.
    ///
    /// @param request certificate request in PEM
    /// @param certificate the current API certificate in PEM
    /// @param signature of the request, made with that certificate's key
    record ApiKeyRequest(String request, String certificate, Bytes signature)
            implements CertificateMessage {}

    /// ↓ Answers {@link ApiKeyRequest} with either a certificate or an error.
    record ApiKeyReply(String pem, String error) implements CertificateMessage {}

    /// ↓ Answers the {@link RecoverRequest} of a worker that missed a rotation of the node CA.
    ///
    /// @param crossSigned the certificates that lead from the worker's root to the new roots, in PEM
    record Readmitted(String certificate, String roots, String crossSigned)
            implements CertificateMessage {}
}
