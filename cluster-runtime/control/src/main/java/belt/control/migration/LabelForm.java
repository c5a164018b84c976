package belt.control.migration;

import belt.core.BeltException;
import belt.core.json.JsonObject;
import belt.core.json.JsonReader;
import belt.model.ResourceType;
import belt.model.StoredResource;
import java.time.DateTimeException;
import java.util.Map;
import java.util.Optional;

/// Reads one kind of resource from labels of the cluster.
abstract class LabelForm<T extends Record> {
    private final ResourceType<T> type;

    LabelForm(ResourceType<T> type) {
        this.type = type;
    }

    /// The name of the resource in a label; empty if the label is not of this kind.
    abstract Optional<String> findName(String key);

    abstract T parse(String text);

    /// Empty if the label is of another kind or malformed.
    Optional<StoredResource> toResource(String key, String text) {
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

    /// The JSON object in a label. A member of the wrong type causes an {@link IllegalArgumentException}.
    static JsonObject parseObject(String text) {
        if (!(JsonReader.parse(text) instanceof Map<?, ?> members)) {
            throw new IllegalArgumentException("expected an object");
        }
        return JsonObject.of(
                members,
                (place, _, _) -> {
                    throw new IllegalArgumentException(place + " has the wrong type");
                },
                "");
    }
}
