package belt.pki;

import belt.core.BeltException;
import java.security.GeneralSecurityException;
import java.security.InvalidAlgorithmParameterException;
import java.security.cert.CertPathValidator;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertPathValidatorException.BasicReason;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.PKIXReason;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Checks that one of the given roots has signed a chain, with the JDK's PKIX rules: signatures, validity, basic
/// constraints, algorithms. There are no revocation lists; removed nodes are rejected by id.
public final class SignedPath {
    /// A leaf, a cross-signed intermediate, and a root that the checking side does not know: longer chains are
    /// rejected.
    private static final int MAX_LENGTH = 3;

    private SignedPath() {}

    public static void require(List<X509Certificate> chain, List<X509Certificate> roots, Instant at)
            throws CertificateRejected {
        // servers also send the root, for joining nodes; as a trust anchor it must not be in the
        // path
        var path = chain.stream().filter(each -> !roots.contains(each)).toList();
        if (path.isEmpty() || path.size() > MAX_LENGTH) {
            throw new CertificateRejected(
                    PkiProblem.UNTRUSTED,
                    "chain of " + chain.size() + " certificates does not belong to this cluster");
        }
        // while a root is replaced, the certificates behind the first one are for peers that know
        // only the former root: the shortest path counts
        int length = 1;
        while (!endsAtRoot(path.subList(0, length), roots, at, length == path.size())) {
            length++;
        }
    }

    /// Checks only the signature.
    public static boolean isSignedBy(X509Certificate certificate, List<X509Certificate> issuers) {
        for (X509Certificate issuer : issuers) {
            try {
                certificate.verify(issuer.getPublicKey());
                return true;
            } catch (GeneralSecurityException _) {
                // Another one may have signed it.
            }
        }
        return false;
    }

    /// Whether cross-signed CA certificates, oldest first, lead from the trusted roots to each of the next ones.
    public static boolean leadsTo(
            List<X509Certificate> trusted,
            List<X509Certificate> crossSigned,
            List<X509Certificate> next) {
        var reached = new ArrayList<>(trusted);
        for (X509Certificate each : crossSigned) {
            if (each.getBasicConstraints() >= 0 && isSignedBy(each, reached)) {
                reached.add(each);
            }
        }
        return next.stream()
                .allMatch(root ->
                        reached.stream()
                                .anyMatch(each -> each.getPublicKey().equals(root.getPublicKey())));
    }

    /// @param whole whether there is no longer path to try
    /// @return false if none of the roots is the issuer of the path's last certificate
    private static boolean endsAtRoot(
            List<X509Certificate> path, List<X509Certificate> roots, Instant at, boolean whole)
            throws CertificateRejected {
        try {
            var parameters = new PKIXParameters(anchors(roots));
            parameters.setRevocationEnabled(false);
            parameters.setDate(Date.from(at));
            CertPathValidator.getInstance("PKIX")
                    .validate(
                            CertificateFactory.getInstance("X.509").generateCertPath(path),
                            parameters);
            return true;
        } catch (CertPathValidatorException e) {
            if (!whole && e.getReason() == PKIXReason.NO_TRUST_ANCHOR) {
                return false;
            }
            throw rejected(path.getFirst(), at, e);
        } catch (CertificateException | InvalidAlgorithmParameterException e) {
            throw rejected(path.getFirst(), at, e);
        } catch (GeneralSecurityException e) {
            throw new BeltException.Bug("every Java has PKIX", e);
        }
    }

    private static Set<TrustAnchor> anchors(List<X509Certificate> roots) {
        var anchors = new HashSet<TrustAnchor>();
        roots.forEach(root -> anchors.add(new TrustAnchor(root, null)));
        return anchors;
    }

    private static CertificateRejected rejected(
            X509Certificate leaf, Instant at, GeneralSecurityException cause) {
        String subject = leaf.getSubjectX500Principal().toString();
        var reason = cause instanceof CertPathValidatorException e ? e.getReason() : null;
        if (reason == BasicReason.EXPIRED) {
            return new CertificateRejected(
                    PkiProblem.EXPIRED,
                    "certificate of "
                            + subject
                            + " expired at "
                            + leaf.getNotAfter().toInstant()
                            + "; the current time is "
                            + at,
                    cause);
        }
        if (reason == BasicReason.NOT_YET_VALID) {
            return new CertificateRejected(
                    PkiProblem.NOT_YET_VALID,
                    "certificate of "
                            + subject
                            + " is not valid before "
                            + leaf.getNotBefore().toInstant()
                            + "; the current time is "
                            + at,
                    cause);
        }
        return new CertificateRejected(
                PkiProblem.UNTRUSTED,
                "certificate of " + subject + " is not signed by this cluster's CA",
                cause);
    }
}
