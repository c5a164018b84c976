package belt.api;

import belt.api.JoinMessage.JoinReply;
import belt.core.Secret;
import belt.model.Role;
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
}
