package belt.pki;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;

/// The period in which a certificate is valid.
public record Validity(Instant notBefore, Instant notAfter) {
    public static Validity of(X509Certificate certificate) {
        return new Validity(
                certificate.getNotBefore().toInstant(), certificate.getNotAfter().toInstant());
    }

    public boolean contains(Instant time) {
        return !time.isBefore(notBefore) && !time.isAfter(notAfter);
    }

    /// True in the second half of the period and after it. Also true before it, which means that the issuer's clock was wrong.
    public boolean needsRenewal(Instant now) {
        return now.isBefore(notBefore)
                || now.isAfter(
                        notBefore.plusMillis(Duration.between(notBefore, notAfter).toMillis() / 2));
    }

    /// Explains why a time is outside the period, as in "the certificate *expired at …*".
    public String describeViolation(Instant now) {
        return now.isBefore(notBefore)
                ? "is not valid before " + notBefore
                : "expired at " + notAfter;
    }
}
