package belt.operations.access.operator;

import belt.client.OperatorClient;
import belt.client.OperatorSummary;
import belt.model.OperatorCertificate;
import belt.pki.Operator;
import belt.pki.OperatorRole;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The client certificate of the monitor's Prometheus. Its key is mirrored to every admin's folder.
public final class MonitorCertificate {
    public static final String CERTIFICATE = "monitor/cert.pem";
    public static final String KEY = "monitor/key.pem";

    /// The CA limits this to its own lifetime.
    private static final Duration VALIDITY = Duration.ofDays(20 * 365);

    private final OperatorRegistry registry;
    private final OperatorClient operators;

    public MonitorCertificate(OperatorRegistry registry) {
        this.registry = registry;
        this.operators = registry.manager().operators();
    }

    /// Issues a certificate unless the folder has a usable one.
    public void ensure() {
        List<OperatorSummary> listed = operators.list();
        if (registry.read(CERTIFICATE).filter(stored -> isUsable(stored, listed)).isPresent()) {
            return;
        }
        findUnlisted(listed).ifPresent(operators::add);
        var issued =
                registry.issue(
                        new Operator(OperatorCertificate.MONITOR, OperatorRole.METRICS), VALIDITY);
        // A crash must not leave the old certificate beside the new key.
        registry.cluster().delete(CERTIFICATE);
        issued.files()
                .forEach((file, content) ->
                        registry.cluster().writePrivate("monitor/" + file, content));
    }

    private boolean isUsable(X509Certificate stored, List<OperatorSummary> listed) {
        try {
            stored.verify(registry.keys().operatorCa().root().getPublicKey());
        } catch (GeneralSecurityException _) {
            return false;
        }
        return registry.keys().fresh(stored)
                && listed.stream()
                        .anyMatch(each ->
                                each.serial().equals(OperatorRegistry.serial(stored))
                                        && each.revoked() == null
                                        && each.role().equals(OperatorRole.METRICS.toString()));
    }

    /// The folder's certificate, if the cluster has no record of it.
    Optional<OperatorSummary> findUnlisted(List<OperatorSummary> listed) {
        return registry.read(CERTIFICATE)
                .map(stored ->
                        registry.describe(
                                stored,
                                new Operator(OperatorCertificate.MONITOR, OperatorRole.READ),
                                stored.getNotBefore().toInstant()))
                .filter(stored ->
                        listed.stream().noneMatch(each -> each.serial().equals(stored.serial())));
    }

    /// Whether the monitor has had certificates, and all of them are revoked.
    public boolean isRevoked() {
        List<OperatorSummary> own =
                operators.list().stream().filter(OperatorSummary::isMonitor).toList();
        return !own.isEmpty() && own.stream().allMatch(each -> each.revoked() != null);
    }

    /// Revokes all but the folder's certificate, once that is deployed.
    public void revokeSuperseded() {
        revokeExcept(registry.read(CERTIFICATE).map(OperatorRegistry::serial).orElse(""));
    }

    public void revokeAll() {
        findUnlisted(operators.list()).ifPresent(operators::add);
        revokeExcept("");
    }

    private void revokeExcept(String serial) {
        operators.list().stream()
                .filter(each ->
                        each.isMonitor() && each.revoked() == null && !each.serial().equals(serial))
                .forEach(each -> operators.revoke(each.serial()));
    }
}
