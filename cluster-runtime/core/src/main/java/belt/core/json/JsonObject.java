package belt.core.json;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A JSON object of the API with all its members, known or not, in their order: a spec that is read, changed and sent
/// back must keep the members of a newer beltd. Not thread-safe.
///
/// Values are as {@link JsonReader} returns them: strings, numbers, booleans, null, lists, and maps.
public final class JsonObject {
    private static final int LONG_BYTES = 256 << 10;

    private final Map<String, @Nullable Object> members;

    private JsonObject(Map<String, @Nullable Object> members) {
        this.members = members;
    }

    /// An object without members.
    public static JsonObject empty() {
        return new JsonObject(new LinkedHashMap<>());
    }

    /// @throws IOException if the text is not a JSON object
    public static JsonObject parse(byte[] text) throws IOException {
        if (parseAny(text) instanceof Map<?, ?> map) {
            return of(map);
        }
        throw wrong("an object");
    }

    /// @throws IOException if the text is not a JSON list of objects; `null` is an empty one
    public static List<JsonObject> parseList(byte[] text) throws IOException {
        if (text.length > LONG_BYTES && text[0] == '[') {
            return parseLong(text);
        }
        Object value = parseAny(text);
        if (value == null) {
            return List.of();
        }
        if (value instanceof List<?> list) {
            return objects(list);
        }
        throw wrong("a list");
    }

    /// Thousands of nodes or tasks are mostly alike: each takes over what it has in common with the one before.
    private static List<JsonObject> parseLong(byte[] text) throws IOException {
        var objects = new ArrayList<JsonObject>();
        try {
            var reader = JsonReader.of(text);
            reader.beginArray();
            Object last = null;
            while (reader.hasNext()) {
                last = shared(reader.value(), last);
                if (last instanceof Map<?, ?> map) {
                    objects.add(of(map));
                }
            }
        } catch (JsonReader.Malformed e) {
            throw new IOException(e.getMessage(), e);
        }
        return objects;
    }

    @SuppressWarnings("unchecked") // as the reader makes them
    private static @Nullable Object shared(@Nullable Object value, @Nullable Object model) {
        if (value instanceof Map<?, ?> map && model instanceof Map<?, ?> other) {
            ((Map<String, @Nullable Object>) map)
                    .replaceAll((name, each) -> shared(each, other.get(name)));
        }
        return Objects.equals(value, model) ? model : value;
    }

    /// Text after the value is ignored, as docker does with its own files.
    public static @Nullable Object parseAny(byte[] text) throws IOException {
        try {
            return JsonReader.of(text).value();
        } catch (JsonReader.Malformed e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static IOException wrong(String wanted) {
        return new IOException("expected " + wanted);
    }

    /// An object with these members; their values are shared.
    public static JsonObject of(Map<?, ?> map) {
        var copy = new LinkedHashMap<String, @Nullable Object>();
        map.forEach((name, value) -> copy.put(String.valueOf(name), value));
        return new JsonObject(copy);
    }

    private static List<JsonObject> objects(List<?> list) {
        var objects = new ArrayList<JsonObject>();
        for (Object each : list) {
            if (each instanceof Map<?, ?> map) {
                objects.add(of(map));
            }
        }
        return objects;
    }

    /// The value at a path; null if there is none.
    public @Nullable Object find(String... path) {
        Object at = members;
        for (String name : path) {
            at = at instanceof Map<?, ?> map ? map.get(name) : null;
        }
        return at;
    }

    /// Whether the path has a value other than null.
    public boolean has(String... path) {
        return find(path) != null;
    }

    /// A string; empty if there is none.
    public String text(String... path) {
        return find(path) instanceof String text ? text : "";
    }

    /// A whole number; 0 if there is none.
    public long number(String... path) {
        return find(path) instanceof Number number ? number.longValue() : 0;
    }

    /// Whether the value is `true`.
    public boolean flag(String... path) {
        return Boolean.TRUE.equals(find(path));
    }

    /// An object, as a view whose changes do not affect this one; an empty one if there is none.
    public JsonObject object(String... path) {
        return find(path) instanceof Map<?, ?> map ? of(map) : empty();
    }

    /// A list's objects; empty if there is none.
    public List<JsonObject> objects(String... path) {
        return find(path) instanceof List<?> list ? objects(list) : List.of();
    }

    /// A list's strings; empty if there is none.
    public List<String> texts(String... path) {
        return find(path) instanceof List<?> list
                ? list.stream().map(String::valueOf).toList()
                : List.of();
    }

    /// An object's members as strings; empty if there is none.
    public Map<String, String> textMap(String... path) {
        var map = new LinkedHashMap<String, String>();
        object(path).members.forEach((name, value) -> map.put(name, String.valueOf(value)));
        return map;
    }

    /// Sets a member, creating the objects on its path.
    ///
    /// @param value a string, number, boolean, list, map, or {@link JsonObject}
    /// @return this
    public JsonObject put(Object value, String... path) {
        Map<String, @Nullable Object> at = above(path);
        at.put(path[path.length - 1], plain(value));
        return this;
    }

    /// Removes a member, if it exists.
    ///
    /// @return this
    public JsonObject remove(String... path) {
        if (has(path)) {
            above(path).remove(path[path.length - 1]);
        }
        return this;
    }

    /// The map that holds the path's last member. Maps on the path are replaced by copies, since views share them.
    private Map<String, @Nullable Object> above(String... path) {
        Map<String, @Nullable Object> at = members;
        for (int i = 0; i < path.length - 1; i++) {
            var next = new LinkedHashMap<String, @Nullable Object>();
            if (at.get(path[i]) instanceof Map<?, ?> map) {
                map.forEach((name, each) -> next.put(String.valueOf(name), each));
            }
            at.put(path[i], next);
            at = next;
        }
        return at;
    }

    private static @Nullable Object plain(@Nullable Object value) {
        return switch (value) {
            case null -> null;
            case JsonObject object -> object.members;
            case List<?> list -> {
                var plain = new ArrayList<@Nullable Object>();
                list.forEach(each -> plain.add(plain(each)));
                yield plain;
            }
            default -> value;
        };
    }

    /// The members, for display.
    public Map<String, @Nullable Object> members() {
        return members;
    }

    /// As JSON.
    public byte[] bytes() {
        return toString().getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof JsonObject object && members.equals(object.members);
    }

    @Override
    public int hashCode() {
        return members.hashCode();
    }

    @Override
    public String toString() {
        return Json.compact(members);
    }
}
