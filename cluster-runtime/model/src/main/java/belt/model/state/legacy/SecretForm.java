package belt.model.state.legacy;

import belt.model.FileKind;
import belt.model.ResourceType;
import belt.model.StoredFile;
import belt.model.StoredResource;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/// Maps one kind of resource to a secret: the payload to its labels, and the secret content to its data.
public abstract class SecretForm<T extends Record> {
    private final ResourceType<T> type;
    private final String prefix;

    /// @param prefix precedes the resource's name in the secret's name
    SecretForm(ResourceType<T> type, String prefix) {
        this.type = type;
        this.prefix = prefix;
    }

    /// Whether a secret holds a resource of this kind.
    public abstract boolean matches(String secretName, Map<String, String> labels);

    /// Missing and malformed labels read as defaults.
    abstract T read(Map<String, String> labels);

    abstract Map<String, String> labels(T value);

    public ResourceType<T> type() {
        return type;
    }

    public StoredResource toResource(String secretName, Map<String, String> labels) {
        return type.encode(secretName.substring(prefix.length()), read(labels));
    }

    public StoredResource toResource(StoredFile secret) {
        return toResource(secret.name(), secret.labels())
                .withMeta(secret.meta())
                .withSecret(secret.id(), secret.sealed());
    }

    public StoredFile toSecret(StoredResource resource) {
        return new StoredFile(
                FileKind.SECRET,
                resource.secretId(),
                resource.meta(),
                prefix + resource.name(),
                labels(type.decode(resource)),
                "",
                resource.sealed());
    }

    static Optional<Instant> findTime(Map<String, String> labels, String label) {
        try {
            return Optional.ofNullable(labels.get(label)).map(Instant::parse);
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }

    static int number(Map<String, String> labels, String label) {
        String text = labels.getOrDefault(label, "");
        return text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : 0;
    }
}
