package belt.model.state.legacy;

import belt.core.BeltException;
import belt.core.json.JsonReader;
import belt.model.ResourceType;
import belt.model.StoredResource;
import java.time.DateTimeException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Maps one kind of resource to labels of the cluster.
public abstract class LabelForm<T extends Record> {
    private final ResourceType<T> type;

    LabelForm(ResourceType<T> type) {
        this.type = type;
    }

    /// The key of the label that holds a resource.
    public abstract String key(String name);

    /// The name of the resource in a label; empty if the label is not of this kind.
    public abstract Optional<String> findName(String key);

    abstract T parse(String text);

    abstract String format(T value);

    public ResourceType<T> type() {
        return type;
    }

    /// Empty if the label is of another kind or malformed.
    public Optional<StoredResource> toResource(String key, String text) {
        try {
            return findName(key).map(name -> type.encode(name, parse(text)));
        } catch (JsonReader.Malformed
                | IllegalArgumentException
                | ArithmeticException
                | DateTimeException
                | BeltException.InvalidInput _) {
            return Optional.empty();
        }
    }

    /// The well-formed resources of this kind among a cluster's labels.
    public List<StoredResource> toResources(Map<String, String> labels) {
        return new TreeMap<>(labels)
                .entrySet().stream()
                        .flatMap(label -> toResource(label.getKey(), label.getValue()).stream())
                        .toList();
    }

    public String toText(StoredResource resource) {
        return format(type.decode(resource));
    }
}
