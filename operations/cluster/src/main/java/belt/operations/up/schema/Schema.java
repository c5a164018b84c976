package belt.operations.up.schema;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// An immutable object in a JSON Schema. Its members keep their order, so a regenerated file differs only where belt has changed.
record Schema(Map<String, Object> members) {
    static final Schema EMPTY = new Schema(Map.of());

    static Schema of(String name, Object value) {
        return EMPTY.with(name, value);
    }

    static Schema anyOf(Schema... forms) {
        return of("anyOf", Stream.of(forms).toList());
    }

    /// Constrains one key of a map, and accepts everything else.
    static Schema property(String name, Schema value) {
        return of("properties", of(name, value));
    }

    Schema with(String name, Object value) {
        return with(new Schema(Map.of(name, json(value))));
    }

    Schema with(Schema other) {
        var all = new LinkedHashMap<>(members);
        all.putAll(other.members);
        return new Schema(all);
    }

    /// Editors that are based on VS Code's language servers prefer `markdownDescription`.
    Schema describedAs(String markdown) {
        Schema text = of("description", markdown.replace("`", ""));
        return (markdown.contains("`") ? text.with("markdownDescription", markdown) : text)
                .with(this);
    }

    private static Object json(Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(Schema::json).toList();
        }
        return value instanceof Schema schema ? schema.members : value;
    }
}
