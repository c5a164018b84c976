package belt.control.health;

import belt.core.ShellWords;
import belt.model.Cluster;
import belt.model.OperatorCertificate;
import belt.model.health.NodeWarning;
import belt.model.health.ProblemKind;
import belt.model.state.AcmeOrder;
import belt.model.state.HostCertificate;
import belt.pki.Pem;
import belt.store.View;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/// The conditions of the certificates that the store knows.
record CertificateRules(View view, Instant now, Consumer<Condition> found) {
    static Condition expiring(
            String subject, String owner, String description, Instant expiry, Instant now) {
        return Condition.of(
                        ProblemKind.CERTIFICATE_EXPIRING,
                        subject,
                        owner,
                        description
                                + (now.isBefore(expiry) ? " expires at " : " expired at ")
                                + expiry.truncatedTo(ChronoUnit.SECONDS))
                .after(Duration.ZERO);
    }

    void checkCluster(Cluster cluster) {
        Instant root =
                Pem.certificates(cluster.rootCertificate()).getFirst().getNotAfter().toInstant();
        if (isNear(root)) {
            found.accept(
                    expiring("cluster CA", "", "the cluster CA", root, now)
                            .withCommand("belt swarm ca --rotate"));
        }
        for (OperatorCertificate operator : cluster.operatorExpiries()) {
            if (needsRenewal(operator)) {
                String subject = "operator " + operator.name();
                found.accept(
                        expiring(
                                        subject,
                                        "",
                                        "the certificate of " + subject,
                                        operator.expires(),
                                        now)
                                .withCommand(
                                        operator.isMonitor()
                                                ? "belt monitor up NODE"
                                                : "belt operator renew "
                                                        + ShellWords.quote(operator.name())));
            }
        }
    }

    /// @param hosts the hosts with an HTTPS route, each with the name of a service that it leads to
    void checkHosts(Map<String, String> hosts) {
        if (hosts.isEmpty()) {
            return;
        }
        var certificates = new HashMap<String, HostCertificate>();
        view.resources(HostCertificate.KIND).stream()
                .map(HostCertificate.KIND::decode)
                .forEach(each ->
                        certificates.merge(
                                each.host(),
                                each,
                                (a, b) -> a.expiresAt().isAfter(b.expiresAt()) ? a : b));
        var errors = new HashMap<String, String>();
        view.resources(AcmeOrder.KIND).stream()
                .map(AcmeOrder.KIND::decode)
                .filter(order -> !order.problem().isEmpty())
                .forEach(order -> errors.put(order.host(), ": " + order.problem()));
        hosts.forEach((host, service) -> {
            HostCertificate certificate = certificates.get(host);
            if (certificate == null) {
                found.accept(
                        Condition.of(
                                        ProblemKind.CERTIFICATE_MISSING,
                                        host,
                                        service,
                                        host
                                                + " has no certificate"
                                                + errors.getOrDefault(host, ""))
                                .after(
                                        errors.containsKey(host)
                                                ? Condition.NORMAL
                                                : Condition.SLOW));
            } else if (isNear(certificate.expiresAt())) {
                if (certificate.source() instanceof HostCertificate.Supplied) {
                    found.accept(
                            expiring(
                                    host,
                                    service,
                                    "your certificate for " + host,
                                    certificate.expiresAt(),
                                    now));
                } else if (certificate.isRenewalOverdue(now)) {
                    found.accept(
                            expiring(
                                            host,
                                            service,
                                            "the certificate for "
                                                    + host
                                                    + " has not been renewed and",
                                            certificate.expiresAt(),
                                            now)
                                    .after(Condition.NORMAL));
                }
            }
        });
    }

    private boolean isNear(Instant expiry) {
        return now.plus(NodeWarning.EXPIRY_NOTICE).isAfter(expiry);
    }

    /// Access that is shorter than the usual notice is temporary, so it is no problem once it has ended.
    private boolean needsRenewal(OperatorCertificate operator) {
        Duration lifetime = Duration.between(operator.made(), operator.expires());
        return isNear(operator.expires())
                && now.plus(lifetime.dividedBy(4)).isAfter(operator.expires())
                && (now.isBefore(operator.expires())
                        || lifetime.compareTo(NodeWarning.EXPIRY_NOTICE) > 0);
    }
}
