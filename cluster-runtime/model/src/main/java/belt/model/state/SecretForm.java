package belt.model.state;

import belt.model.FileKind;
import belt.model.MirrorLease;
import belt.model.ResourceType;
import belt.model.StoredFile;
import belt.model.StoredResource;
import belt.model.route.ProxyLabels;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The kinds of resources that have the form of a secret, so that tasks can mount them and Docker's clients can list them. Their names
/// and labels are reserved. The store rejects a secret that has them, so all managers must agree on {@link #find}.
public enum SecretForm {
    LEASE(MirrorLease.KIND, ".mirror/"),
    MIRROR_PART(MirrorPart.KIND, ".mirror/"),
    CREDENTIALS(AutoscalerCredentials.KIND, ""),
    ACCOUNT(AcmeAccount.KIND, ""),
    ORDER(AcmeOrder.KIND, ""),
    CERTIFICATE(HostCertificate.KIND, "");

    private static final Pattern CREDENTIALS_NAME = Pattern.compile("belt-autoscale-[0-9a-f]{12}");

    @SuppressWarnings("ImmutableEnumChecker") // a type is a constant
    private final ResourceType<?> type;

    private final String prefix;

    /// @param prefix precedes the resource's name in the secret's name
    SecretForm(ResourceType<?> type, String prefix) {
        this.type = type;
        this.prefix = prefix;
    }

    public ResourceType<?> type() {
        return type;
    }

    public static Optional<SecretForm> find(ResourceType<?> type) {
        return Stream.of(values()).filter(form -> form.type.name().equals(type.name())).findFirst();
    }

    /// Empty for a user's secret or config.
    public static Optional<SecretForm> find(StoredFile file) {
        return find(file.kind(), file.name(), file.labels());
    }

    public static Optional<SecretForm> find(
            FileKind kind, String name, Map<String, String> labels) {
        return Stream.of(values())
                .filter(form -> kind == FileKind.SECRET && form.matches(name, labels))
                .findFirst();
    }

    private boolean matches(String name, Map<String, String> labels) {
        String part = labels.getOrDefault(ProxyLabels.PART, "");
        return switch (this) {
            case LEASE -> name.equals(prefix + MirrorLease.NAME);
            case MIRROR_PART -> name.startsWith(prefix);
            case CREDENTIALS -> CREDENTIALS_NAME.matcher(name).matches();
            case ACCOUNT -> name.equals(AcmeAccount.NAME) && part.equals("account");
            case ORDER -> part.equals("order");
            case CERTIFICATE -> part.equals("certificate");
        };
    }

    public String resourceName(StoredFile secret) {
        return secret.name().substring(prefix.length());
    }

    public StoredFile toSecret(StoredResource resource) {
        return new StoredFile(
                FileKind.SECRET,
                resource.secretId(),
                resource.meta(),
                prefix + resource.name(),
                labels(resource),
                "",
                resource.sealed());
    }

    private Map<String, String> labels(StoredResource resource) {
        return switch (this) {
            case LEASE, MIRROR_PART, CREDENTIALS -> Map.of();
            case ACCOUNT ->
                    Map.of(
                            ProxyLabels.PART,
                            "account",
                            "belt.https.thumbprint",
                            AcmeAccount.KIND.decode(resource).thumbprint());
            case ORDER -> labels(AcmeOrder.KIND.decode(resource));
            case CERTIFICATE -> labels(HostCertificate.KIND.decode(resource));
        };
    }

    private static Map<String, String> labels(AcmeOrder order) {
        var labels = new HashMap<String, String>();
        labels.put(ProxyLabels.PART, "order");
        labels.put("belt.https.host", order.host());
        labels.put("belt.https.source", order.directory());
        labels.put("belt.https.url", order.url());
        labels.put("belt.https.problem", order.problem());
        labels.put("belt.https.retry", Objects.toString(order.retryAt(), ""));
        labels.put("belt.https.challenged", order.challenged() ? "true" : "");
        labels.values().removeIf(String::isEmpty);
        for (AcmeOrder.FailureCount each : order.failures()) {
            labels.put(
                    "belt.https.failures." + each.cause().name().toLowerCase(Locale.ROOT),
                    Integer.toString(each.count()));
        }
        return labels;
    }

    private static Map<String, String> labels(HostCertificate certificate) {
        String source =
                switch (certificate.source()) {
                    case HostCertificate.Issued(var directory) -> directory;
                    case HostCertificate.Supplied(var chain, var key) ->
                            ("secret " + chain + " " + key).strip();
                };
        return Map.of(
                ProxyLabels.PART,
                "certificate",
                "belt.https.host",
                certificate.host(),
                "belt.https.source",
                source,
                "belt.https.expires",
                certificate.expiresAt().toString(),
                "belt.https.renew",
                certificate.renewAt().toString());
    }
}
