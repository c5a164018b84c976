package belt.operations.access.certificate;

import belt.model.state.HostCertificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// One certificate of a cluster and what is wrong with it.
///
/// @param owner `operator`, a machine's name, or a route's host
/// @param kind what it is for
/// @param notAfter null if there is no certificate
/// @param problem empty if it is good
/// @param silent whether nobody answered who could present it
public record CertificateStatus(
        String owner, Kind kind, @Nullable Instant notAfter, String problem, boolean silent) {
    /// How long before its end a certificate is reported.
    public static final Duration NOTICE = Duration.ofDays(30);

    /// What a certificate is for.
    public enum Kind {
        /// Issues the others.
        CA,
        /// The operator presents it to nodes.
        CLIENT,
        /// A node's Docker API presents it.
        SERVER,
        /// A node presents it to other nodes.
        NODE,
        /// The proxy presents it for a host name.
        ROUTE
    }

    /// Judges a certificate by its dates alone.
    static CertificateStatus of(
            String owner, Kind kind, @Nullable X509Certificate certificate, Instant now) {
        return new CertificateStatus(
                owner,
                kind,
                certificate == null ? null : certificate.getNotAfter().toInstant(),
                problem(certificate, now),
                false);
    }

    private static String problem(@Nullable X509Certificate certificate, Instant now) {
        if (certificate == null) {
            return "missing";
        }
        return now.isBefore(certificate.getNotBefore().toInstant())
                ? "not valid yet"
                : expiry(certificate.getNotAfter().toInstant(), now);
    }

    private static String expiry(Instant end, Instant now) {
        if (!now.isBefore(end)) {
            return "expired";
        }
        return now.isBefore(end.minus(NOTICE)) ? "" : "expires soon";
    }

    /// An API certificate whose end the node has reported.
    static CertificateStatus ofServer(String owner, Instant end, Instant now) {
        return new CertificateStatus(owner, Kind.SERVER, end, expiry(end, now), false);
    }

    /// A node certificate never counts as expiring soon, because its whole lifetime may be an hour.
    static CertificateStatus ofNode(String owner, Instant notAfter, Instant now) {
        return new CertificateStatus(
                owner, Kind.NODE, notAfter, now.isAfter(notAfter) ? "expired" : "", false);
    }

    /// A certificate that the leader renews may be short-lived, so it expires soon only if its renewal is overdue.
    static CertificateStatus ofRoute(HostCertificate certificate, Instant now) {
        Instant end = certificate.expiresAt();
        boolean soon =
                !now.isBefore(end.minus(NOTICE))
                        && (certificate.source() instanceof HostCertificate.Supplied
                                || certificate.isRenewalOverdue(now));
        String warning = soon ? "expires soon" : "";
        return new CertificateStatus(
                certificate.host(),
                Kind.ROUTE,
                end,
                now.isBefore(end) ? warning : "expired",
                false);
    }

    /// One that a node could not present.
    static CertificateStatus silent(String owner, String why) {
        return new CertificateStatus(owner, Kind.SERVER, null, why, true);
    }

    CertificateStatus withProblem(String text) {
        return new CertificateStatus(owner, kind, notAfter, text, silent);
    }

    public boolean good() {
        return problem.isEmpty();
    }

    /// When it ends.
    public Optional<Instant> end() {
        return Optional.ofNullable(notAfter);
    }
}
