package belt.pki;

import belt.core.BeltException;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/// The identity of a node in its cluster: its key, the certificate for it, and the roots that it trusts. Immutable; a
/// renewed certificate makes a new identity.
///
/// @param member as the certificate names it
/// @param credentials key and chain
/// @param roots the cluster's root certificates; more than one only while a root is being replaced: the former one
///     first
public record NodeIdentity(Member member, Credentials credentials, List<X509Certificate> roots) {
    /// How far certificates are dated back, for nodes whose clock is slow (SwarmKit `ca/certificates.go`).
    static final Duration BACKDATED = Duration.ofHours(1);

    public NodeIdentity {
        roots = List.copyOf(roots);
    }

    /// Creates an identity and checks that key, certificate and root match. The validity period is not checked, so that
    /// an expired identity can still be read.
    ///
    /// @param chainPem the node's certificate, then intermediate ones
    /// @param rootPem the cluster's root, or the bundle of them
    /// @throws BeltException `pki.certificate-unreadable`, `pki.key-mismatch`, or `pki.untrusted` if the root has not
    ///     signed the chain
    public static NodeIdentity of(PrivateKey key, String chainPem, String rootPem) {
        var chain = Pem.certificates(chainPem);
        var roots = Pem.certificates(rootPem);
        var credentials = Credentials.of(key, chain, roots);
        try {
            var member = Member.of(chain.getFirst());
            var identity = new NodeIdentity(member, credentials, roots);
            SignedPath.require(chain, roots, identity.renewAt());
            return identity;
        } catch (CertificateRejected e) {
            throw e.toProblem();
        }
    }

    /// The same key and certificate with other roots.
    ///
    /// @param rootPem the roots to trust from now on
    /// @throws BeltException `pki.untrusted` if none of them has signed the certificate
    public NodeIdentity trusting(String rootPem) {
        return of(credentials.key(), Pem.of(credentials.chain()), rootPem);
    }

    /// The certificate of the CA that has signed this node's. Compares signatures, so it is not for hot paths.
    public X509Certificate issuer() {
        return Stream.concat(roots.stream(), credentials.chain().stream().skip(1))
                .filter(each -> isSignedBy(each.getPublicKey()))
                .findFirst()
                .orElseGet(roots::getFirst);
    }

    private boolean isSignedBy(PublicKey key) {
        try {
            credentials.certificate().verify(key);
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /// Whether peers can check the certificate by a former root as well, as after a replacement of the root.
    public boolean isCrossSigned() {
        return credentials.chain().size() > 1;
    }

    public String nodeId() {
        return member.nodeId();
    }

    public String clusterId() {
        return member.clusterId();
    }

    public CertificateRole role() {
        return member.role();
    }

    /// The roots as PEM, in the form over which a join token's digest is taken.
    public String rootPem() {
        return Pem.of(roots);
    }

    /// The start of the certificate's validity.
    public Instant notBefore() {
        return credentials.certificate().getNotBefore().toInstant();
    }

    /// The end of the certificate's validity.
    public Instant notAfter() {
        return credentials.certificate().getNotAfter().toInstant();
    }

    /// For how long the certificate was issued; the time for which it was dated back is not part of it.
    public Duration validity() {
        Duration whole = Duration.between(notBefore(), notAfter());
        return whole.compareTo(BACKDATED) > 0 ? whole.minus(BACKDATED) : whole;
    }

    /// Half of the validity period: from then on the certificate should be renewed.
    public Instant renewAt() {
        return notAfter().minus(validity().dividedBy(2));
    }

    public Validity period() {
        return Validity.of(credentials.certificate());
    }

    public boolean expiredAt(Instant moment) {
        return moment.isAfter(notAfter());
    }

    @Override
    public String toString() {
        return "NodeIdentity[" + member + ", until " + notAfter() + "]";
    }
}
