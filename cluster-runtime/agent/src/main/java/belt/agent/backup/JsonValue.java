package belt.agent.backup;

import belt.core.json.JsonReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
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

    /// Reads a file with an array of objects, one object at a time.
    static void forEachObject(Path file, Consumer<JsonValue> action) throws IOException {
        try (var reader = Files.newBufferedReader(file)) {
            var text = new StringBuilder();
            int depth = 0;
            boolean quoted = false;
            for (int c = reader.read(); c >= 0; c = reader.read()) {
                if (depth > 0 || c == '{') {
                    text.append((char) c);
                }
                if (quoted && c == '\\') {
                    text.append((char) reader.read());
                } else if (c == '"') {
                    quoted = !quoted;
                } else if (!quoted && c == '{') {
                    depth++;
                } else if (!quoted && c == '}' && --depth == 0) {
                    action.accept(parse(text.toString()));
                    text.setLength(0);
                }
            }
            if (depth != 0) {
                throw new BackupFailure(file + " is truncated; the disk may be full");
            }
        }
    }
}
