package belt.pki;

import belt.core.BeltException;
import belt.core.Secret;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// The key and certificate of a node that has left its cluster. If it joins the same cluster again, it requests a
/// certificate for the same key and sends the old certificate: so the leader knows which of its nodes returns.
///
/// @param key never printed
/// @param chain the old certificate first
/// @param roots of the cluster that it left
public record FormerIdentity(
        PrivateKey key, List<X509Certificate> chain, List<X509Certificate> roots) {
    public FormerIdentity {
        chain = List.copyOf(chain);
        roots = List.copyOf(roots);
    }

    public static FormerIdentity of(NodeIdentity identity) {
        var credentials = identity.credentials();
        return new FormerIdentity(credentials.key(), credentials.chain(), identity.roots());
    }

    /// Reads what {@link #text()} wrote.
    ///
    /// @throws BeltException.InvalidInput if it is damaged
    public static FormerIdentity read(Secret text) {
        var chain = new ArrayList<X509Certificate>();
        var roots = new ArrayList<X509Certificate>();
        for (X509Certificate each : Pem.certificates(text.reveal())) {
            boolean root = each.getIssuerX500Principal().equals(each.getSubjectX500Principal());
            (root ? roots : chain).add(each);
        }
        return new FormerIdentity(Pem.privateKey(text), chain, roots);
    }

    public Secret text() {
        return Secret.of(Pem.of(key).reveal() + Pem.of(chain) + Pem.of(roots));
    }

    /// Whether a token is for the cluster that the node left.
    public boolean isOf(JoinToken token) {
        return !chain.isEmpty() && roots.stream().anyMatch(each -> token.isRoot(Pem.of(each)));
    }

    /// A request for a new certificate for the old key.
    public CertificateRequest request() {
        return CertificateRequest.of(new KeyPair(chain.getFirst().getPublicKey(), key));
    }

    /// The old certificate in PEM, to be sent with the request.
    public String certificate() {
        return Pem.of(chain);
    }

    /// The member that a joining node was before. The old certificate may have expired.
    ///
    /// @param request its request, signed with the key that it is for
    /// @param certificate what it sent as its old certificate; may be anything
    /// @param rootPem the roots that the cluster trusts
    /// @return empty unless the cluster's CA has signed that certificate for the request's key
    public static Optional<Member> proven(String request, String certificate, String rootPem) {
        try {
            var chain = Pem.certificates(certificate);
            var leaf = chain.getFirst();
            if (!Arrays.equals(
                    leaf.getPublicKey().getEncoded(),
                    SigningRequest.requireKey(request).getEncoded())) {
                return Optional.empty();
            }
            SignedPath.require(
                    chain,
                    Pem.certificates(rootPem),
                    leaf.getNotAfter().toInstant().minusSeconds(1));
            return Optional.of(Member.of(leaf));
        } catch (BeltException | CertificateRejected _) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return "FormerIdentity[" + chain.getFirst().getSubjectX500Principal() + "]";
    }
}
