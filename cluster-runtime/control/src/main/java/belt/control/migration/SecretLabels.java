package belt.control.migration;

import belt.model.MirrorLease;
import belt.model.StoredFile;
import belt.model.StoredResource;
import belt.model.state.AcmeAccount;
import belt.model.state.AcmeFailure;
import belt.model.state.AcmeOrder;
import belt.model.state.AutoscalerCredentials;
import belt.model.state.HostCertificate;
import belt.model.state.MirrorPart;
import belt.model.state.SecretForm;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Reads a resource from the labels of the secret that held it. Missing and malformed labels read as defaults.
record SecretLabels(Map<String, String> labels) {
    static StoredResource toResource(SecretForm form, StoredFile secret) {
        String name = form.resourceName(secret);
        var labels = new SecretLabels(secret.labels());
        return switch (form) {
            case LEASE -> MirrorLease.KIND.encode(name, labels.lease());
            case MIRROR_PART -> MirrorPart.KIND.encode(name, new MirrorPart());
            case CREDENTIALS ->
                    AutoscalerCredentials.KIND.encode(name, new AutoscalerCredentials());
            case ACCOUNT -> AcmeAccount.KIND.encode(name, labels.account());
            case ORDER -> AcmeOrder.KIND.encode(name, labels.order());
            case CERTIFICATE -> HostCertificate.KIND.encode(name, labels.certificate());
        };
    }

    private MirrorLease lease() {
        return new MirrorLease(
                text("holder"), text("who"), text("command"), Duration.ofMillis(number("millis")));
    }

    private AcmeAccount account() {
        return new AcmeAccount(text("belt.https.thumbprint").replaceAll("[^A-Za-z0-9_-]", ""));
    }

    private AcmeOrder order() {
        return new AcmeOrder(
                text("belt.https.host"),
                text("belt.https.source"),
                text("belt.https.url"),
                text("belt.https.problem"),
                findTime("belt.https.retry").orElse(null),
                Stream.of(AcmeFailure.values())
                        .map(this::failures)
                        .filter(each -> each.count() > 0)
                        .toList(),
                labels.containsKey("belt.https.challenged"),
                "",
                false);
    }

    private AcmeOrder.FailureCount failures(AcmeFailure cause) {
        return new AcmeOrder.FailureCount(
                cause, number("belt.https.failures." + cause.name().toLowerCase(Locale.ROOT)));
    }

    private HostCertificate certificate() {
        String source = text("belt.https.source");
        String[] words = source.split(" ", 3);
        return new HostCertificate(
                text("belt.https.host"),
                source.startsWith("secret ")
                        ? new HostCertificate.Supplied(words[1], words.length > 2 ? words[2] : "")
                        : new HostCertificate.Issued(source),
                findTime("belt.https.expires").orElse(Instant.EPOCH),
                findTime("belt.https.renew").orElse(Instant.EPOCH));
    }

    private String text(String label) {
        return labels.getOrDefault(label, "");
    }

    private int number(String label) {
        return text(label).matches("[0-9]{1,9}") ? Integer.parseInt(text(label)) : 0;
    }

    private Optional<Instant> findTime(String label) {
        try {
            return Optional.ofNullable(labels.get(label)).map(Instant::parse);
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }
}
