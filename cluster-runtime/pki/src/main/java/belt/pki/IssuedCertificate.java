package belt.pki;

import belt.core.BeltException;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;

/// A certificate signed by a CA.
///
/// @param pem the certificate, followed by intermediate ones where there are any
/// @param notAfter the end of its validity
/// @param key the one that it certifies
public record IssuedCertificate(String pem, Instant notAfter, PublicKey key) {
    /// The parsed certificates.
    ///
    /// @throws BeltException.InvalidInput never for a certificate issued by belt
    public List<X509Certificate> chain() {
        return Pem.certificates(pem);
    }

    IssuedCertificate followedBy(String intermediates) {
        return new IssuedCertificate(pem + intermediates, notAfter, key);
    }
}
