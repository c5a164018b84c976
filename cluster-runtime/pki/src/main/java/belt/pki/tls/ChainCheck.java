package belt.pki.tls;

import belt.pki.CertificateRejected;
import java.security.cert.X509Certificate;
import java.util.List;

/// Decides whether the certificates that a peer has presented are accepted, and identifies the peer. Used by trust
/// managers inside a handshake, and by `transport` right after one.
///
/// @param <P> the identity of the peer
@FunctionalInterface
public interface ChainCheck<P> {
    /// @param chain the peer's certificate first; the TLS layer has already verified that the peer holds its key
    /// @throws CertificateRejected with the reason; never anything else for a bad certificate
    P verify(List<X509Certificate> chain) throws CertificateRejected;
}
