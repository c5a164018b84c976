package belt.model.state;

import belt.model.ResourceAccess;
import belt.model.ResourceAccess.Level;
import belt.model.ResourceType;
import belt.model.route.ProxyLabels;
import java.time.Duration;
import java.time.Instant;

/// A certificate that the proxy serves. The secret content is its chain and private key in PEM.
public record HostCertificate(String host, Source source, Instant expiresAt, Instant renewAt) {
    public static final ResourceType<HostCertificate> KIND =
            new ResourceType<>(
                    "certificate",
                    HostCertificate.class,
                    ResourceAccess.of(Level.READ, Level.LEADER)
                            .withRemove(Level.ADMIN)
                            .withMountedBy(ProxyLabels.SERVICE));

    /// Whether the renewal has had time for several attempts.
    public boolean isRenewalOverdue(Instant now) {
        return now.isAfter(renewAt.plus(Duration.between(renewAt, expiresAt).dividedBy(20)));
    }

    public sealed interface Source permits Issued, Supplied {}

    /// @param directory the URL of the CA's ACME directory
    public record Issued(String directory) implements Source {}

    /// Copied from the operator's secrets.
    ///
    /// @param keySecret empty if the key is in the certificate's secret
    public record Supplied(String certificateSecret, String keySecret) implements Source {}
}
