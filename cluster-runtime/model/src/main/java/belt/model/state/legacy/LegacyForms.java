package belt.model.state.legacy;

import belt.model.FileKind;
import belt.model.ResourceAccess;
import belt.model.ResourceType;
import belt.model.StoredFile;
import belt.model.StoredResource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds the legacy form of a kind, or the kind of a secret.
public final class LegacyForms {
    /// The query parameter of `/swarm` and `/swarm/update` with which a client asks for all state in the form of labels.
    public static final String LABELS_PARAMETER = "stateLabels";

    public static final List<LabelForm<?>> LABELS =
            List.of(
                    new OperationLabel(),
                    new GroupPolicyLabel(),
                    new GroupStatusLabel(),
                    new GroupDecisionLabel());

    public static final List<SecretForm<?>> SECRETS =
            List.of(
                    new LeaseSecret(),
                    new MirrorPartSecret(),
                    new CredentialsSecret(),
                    new AccountSecret(),
                    new OrderSecret(),
                    new CertificateSecret());

    private LegacyForms() {}

    public static Optional<LabelForm<?>> findLabelForm(ResourceType<?> type) {
        return LABELS.stream().filter(form -> form.type().name().equals(type.name())).findFirst();
    }

    public static Optional<SecretForm<?>> findSecretForm(ResourceType<?> type) {
        return SECRETS.stream().filter(form -> form.type().name().equals(type.name())).findFirst();
    }

    /// Empty for a user's secret or config.
    public static Optional<SecretForm<?>> findSecretForm(StoredFile file) {
        return findSecretForm(file.kind(), file.name(), file.labels());
    }

    public static Optional<SecretForm<?>> findSecretForm(
            FileKind kind, String name, Map<String, String> labels) {
        return SECRETS.stream()
                .filter(form -> kind == FileKind.SECRET && form.matches(name, labels))
                .findFirst();
    }

    /// The access rules of the resource that a secret holds; empty for a user's secret or config.
    public static Optional<ResourceAccess> findAccess(StoredFile file) {
        return findSecretForm(file).map(form -> form.type().access());
    }

    /// Whether a service may receive the content of a secret or config.
    public static boolean mayMount(
            String service, FileKind kind, String name, Map<String, String> labels) {
        return findSecretForm(kind, name, labels)
                .map(form -> form.type().access().mountedBy().equals(service))
                .orElse(true);
    }

    /// Whether a resource can have this name in its legacy form. True for kinds without one.
    public static boolean canRepresent(ResourceType<?> type, StoredResource resource) {
        return findLabelForm(type).stream()
                        .allMatch(form ->
                                form.findName(form.key(resource.name()))
                                        .equals(Optional.of(resource.name())))
                && findSecretForm(type).stream()
                        .allMatch(form -> findSecretForm(form.toSecret(resource)).isPresent());
    }
}
