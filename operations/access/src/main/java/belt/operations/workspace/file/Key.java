package belt.operations.workspace.file;

import java.time.Duration;
import java.util.Locale;

/// The definition of a key of `belt.yaml` or `x-belt`. The readers, the JSON Schemas and the tables in the manual use it.
///
/// @param defaultValue as it would be written in the file; empty if there is none, or if it depends on other keys
/// @param description one line of Markdown, whose links are relative to the reference pages
public record Key(
        String name, ValueType type, boolean required, String defaultValue, String description) {
    public static Key optional(String name, ValueType type, String description) {
        return new Key(name, type, false, "", description);
    }

    public static Key required(String name, ValueType type, String description) {
        return new Key(name, type, true, "", description);
    }

    public Key withDefault(String value) {
        return new Key(name, type, required, value, description);
    }

    public Key withDefault(int value) {
        return withDefault(Integer.toString(value));
    }

    public Key withDefault(Duration value) {
        return withDefault(value.toString().substring("PT".length()).toLowerCase(Locale.ROOT));
    }
}
