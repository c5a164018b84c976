package belt.client;

import belt.core.BeltException;
import belt.core.Bytes;
import belt.core.json.JsonObject;
import belt.model.ResourceType;
import belt.model.StoredFile;
import belt.model.StoredResource;
import belt.model.state.legacy.LabelForm;
import belt.model.state.legacy.LegacyForms;
import belt.model.state.legacy.SecretForm;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Reads and writes resources as cluster labels and secrets. A migrated cluster translates these requests, so they remain correct if the
/// migration happens between two of them.
final class LegacyResourceClient {
    private static final String QUERY = "?" + LegacyForms.LABELS_PARAMETER + "=true";

    private final ApiRequests api;

    LegacyResourceClient(ApiRequests api) {
        this.api = api;
    }

    /// The resources have no metadata.
    List<StoredResource> list(ResourceType<?> type) {
        return LegacyForms.findLabelForm(type)
                .map(form ->
                        form.toResources(api.getObject("/swarm" + QUERY).textMap("Spec", "Labels")))
                .or(() -> LegacyForms.findSecretForm(type).map(this::listSecrets))
                .orElse(List.of());
    }

    private List<StoredResource> listSecrets(SecretForm<?> form) {
        return new FileClient(api)
                .list(SharedFile.Kind.SECRET).stream()
                        .filter(secret -> form.matches(secret.name(), secret.labels()))
                        .map(secret ->
                                form.toResource(secret.name(), secret.labels())
                                        .withSecret(secret.id(), Bytes.empty()))
                        .toList();
    }

    /// One attempt of {@link ResourceClient#change}.
    <T extends Record> Optional<T> change(
            ResourceType<T> type, String name, UnaryOperator<Optional<T>> change) {
        LabelForm<?> form = LegacyForms.findLabelForm(type).orElseThrow(() -> unsupported(type));
        JsonObject cluster = api.getObject("/swarm" + QUERY);
        JsonObject spec = cluster.object("Spec");
        String key = form.key(name);
        Optional<T> before = form.toResource(key, spec.text("Labels", key)).map(type::decode);
        Optional<T> after = change.apply(before);
        if (!after.equals(before)) {
            api.post(
                    "/swarm/update" + QUERY + "&version=" + cluster.number("Version", "Index"),
                    Specs.complete(
                            after.map(value ->
                                            spec.put(
                                                    form.toText(type.encode(name, value)),
                                                    "Labels",
                                                    key))
                                    .orElseGet(() -> spec.remove("Labels", key))));
        }
        return after;
    }

    /// @param data the secret content in Base64
    void createSecret(ResourceType<?> type, StoredResource resource, String data) {
        StoredFile secret =
                LegacyForms.findSecretForm(type)
                        .orElseThrow(() -> unsupported(type))
                        .toSecret(resource);
        api.post(
                "/secrets/create",
                JsonObject.empty()
                        .put(secret.name(), "Name")
                        .put(secret.labels(), "Labels")
                        .put(data, "Data"));
    }

    void removeSecret(String id) {
        new FileClient(api).remove(SharedFile.Kind.SECRET, id);
    }

    private static BeltException unsupported(ResourceType<?> type) {
        return new BeltException.OperationFailed(
                        ClientProblem.NOT_UNDERSTOOD,
                        "the cluster cannot store "
                                + type.name()
                                + " resources until all managers are upgraded")
                .withRemedy("belt manager upgrade");
    }
}
