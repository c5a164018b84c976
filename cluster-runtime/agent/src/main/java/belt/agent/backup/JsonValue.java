package belt.agent.backup;

import belt.core.json.JsonReader;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A value in the JSON output of a program. Missing values read as empty.
record JsonValue(@Nullable Object value) {
    static JsonValue parse(String text) {
        return new JsonValue(JsonReader.parse(text));
    }

    JsonValue at(String name) {
        return new JsonValue(value instanceof Map<?, ?> map ? map.get(name) : null);
    }

    String text() {
        return value == null ? "" : value.toString();
    }

    Instant time() {
        return OffsetDateTime.parse(text()).toInstant();
    }

    List<JsonValue> elements() {
        return value instanceof List<?> list
                ? list.stream().map(JsonValue::new).toList()
                : List.of();
    }
}
