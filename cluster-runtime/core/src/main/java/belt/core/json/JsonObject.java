package belt.core.json;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A JSON object with all its members, known or not, in their order: a spec that is read, changed and sent back must keep
/// the members of a newer beltd. Changes are not thread-safe.
///
/// Values are as {@link JsonReader} returns them: strings, numbers, booleans, null, lists, and maps. A value that is missing
/// or `null` reads as empty. So does one of another type, unless the object has {@link JsonRules}.
public final class JsonObject {
    private static final int LONG_BYTES = 256 << 10;

    private final @Nullable JsonRules rules;

    /// Where this object is in its document; known only with rules.
    private final String place;

    private Map<?, ?> members;

    /// Whether the map belongs to someone else, and must be copied before a change.
    private boolean borrowed;

    private JsonObject(
            Map<?, ?> members, boolean borrowed, @Nullable JsonRules rules, String place) {
        this.members = members;
        this.borrowed = borrowed;
        this.rules = rules;
        this.place = place;
    }

    /// An object without members.
    public static JsonObject empty() {
        return of(Map.of());
    }

    /// An object with these members; their values are shared.
    public static JsonObject of(Map<?, ?> map) {
        return new JsonObject(copy(map), false, null, "");
    }

    /// An object that reports values of another type, as do the objects in it.
    ///
    /// @param place its name in the reports; may be empty
    public static JsonObject of(Map<?, ?> map, JsonRules rules, String place) {
        return new JsonObject(map, true, rules, place);
    }

    private static Map<String, @Nullable Object> copy(Map<?, ?> map) {
        var copy = new LinkedHashMap<String, @Nullable Object>();
        map.forEach((name, value) -> copy.put(String.valueOf(name), value));
        return copy;
    }

    /// @throws IOException if the text is not a JSON object
    public static JsonObject parse(byte[] text) throws IOException {
        if (parseAny(text) instanceof Map<?, ?> map) {
            return new JsonObject(map, false, null, "");
        }
        throw new IOException("expected an object");
    }

    /// @throws IOException if the text is not a JSON object
    public static JsonObject parse(String text) throws IOException {
        return parse(text.getBytes(StandardCharsets.UTF_8));
    }

    /// @throws IOException if the text is not a JSON list of objects; `null` is an empty one
    public static List<JsonObject> parseList(byte[] text) throws IOException {
        if (text.length > LONG_BYTES && text[0] == '[') {
            return parseLong(text);
        }
        Object value = parseAny(text);
        if (value != null && !(value instanceof List)) {
            throw new IOException("expected a list");
        }
        return objectsIn(value);
    }

    /// The objects in a value that is a list; empty for any other value.
    public static List<JsonObject> objectsIn(@Nullable Object value) {
        return value instanceof List<?> list ? empty().objects(list) : List.of();
    }

    /// Thousands of nodes or tasks are mostly alike: each takes over what it has in common with the one before.
    private static List<JsonObject> parseLong(byte[] text) throws IOException {
        var values = new ArrayList<@Nullable Object>();
        try {
            var reader = JsonReader.of(text);
            reader.beginArray();
            Object last = null;
            while (reader.hasNext()) {
                last = shared(reader.value(), last);
                values.add(last);
            }
        } catch (JsonReader.Malformed e) {
            throw new IOException(e.getMessage(), e);
        }
        return objectsIn(values);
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
            var reader = JsonReader.of(text);
            Object value = reader.value();
            boolean _ = reader.hasMore(); // at the end the parser returns its buffers for reuse
            return value;
        } catch (JsonReader.Malformed e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /// Reads a list of objects with only one of them in memory at a time. `null` is an empty list. The stream stays open.
    ///
    /// @throws IOException if the list is malformed or truncated
    public static void forEach(InputStream list, Consumer<JsonObject> action) throws IOException {
        var reader = JsonReader.of(list);
        for (JsonObject each = next(reader, true); each != null; each = next(reader, false)) {
            action.accept(each);
        }
    }

    private static @Nullable JsonObject next(JsonReader reader, boolean first) throws IOException {
        try {
            if (first) {
                if (reader.skipNull()) {
                    return null;
                }
                reader.beginArray();
            }
            return reader.hasNext() ? new JsonObject(reader.object(), false, null, "") : null;
        } catch (JsonReader.Malformed e) {
            throw new IOException("the list is truncated or malformed: " + e.getMessage(), e);
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }

    /// The value at a path; null if there is none.
    public @Nullable Object find(String... path) {
        Object at = members;
        for (String name : path) {
            at = at instanceof Map<?, ?> map ? member(map, name) : null;
        }
        return at;
    }

    private @Nullable Object member(Map<?, ?> map, String name) {
        Object found = map.get(name);
        if (found == null && rules != null && rules.ignoresCase() && !map.containsKey(name)) {
            for (Map.Entry<?, ?> member : map.entrySet()) {
                if (name.equalsIgnoreCase(String.valueOf(member.getKey()))) {
                    found = member.getValue();
                }
            }
        }
        return found;
    }

    private <T> @Nullable T find(Class<T> type, JsonRules.Type expected, String... path) {
        Object found = find(path);
        if (found == null || type.isInstance(found)) {
            return type.cast(found);
        }
        mismatch(placeOf(path), expected, found);
        return null;
    }

    private void mismatch(String at, JsonRules.Type expected, @Nullable Object found) {
        if (rules != null) {
            rules.mismatch(at, expected, found);
        }
    }

    /// Whether values of another type are reported.
    public boolean hasRules() {
        return rules != null;
    }

    /// The place of a value in the document, for a message; empty without rules.
    public String placeOf(String... path) {
        if (rules == null) {
            return "";
        }
        return place + (place.isEmpty() || path.length == 0 ? "" : ".") + String.join(".", path);
    }

    /// Whether the path has a value other than null.
    public boolean has(String... path) {
        return find(path) != null;
    }

    public boolean isEmpty() {
        return members.isEmpty();
    }

    /// The names of the members.
    public List<String> names() {
        return members.keySet().stream().map(String::valueOf).toList();
    }

    /// A string; empty if there is none.
    public String text(String... path) {
        return textOr("", path);
    }

    /// A string; `other` if there is none.
    public String textOr(String other, String... path) {
        return Objects.requireNonNullElse(find(String.class, JsonRules.Type.TEXT, path), other);
    }

    /// Any value as text, such as an ID that may be a string or a number; empty if there is none.
    public String plain(String... path) {
        return asText(find(path));
    }

    private static String asText(@Nullable Object value) {
        if (value instanceof BigDecimal number) {
            return number.toPlainString();
        }
        return value == null ? "" : value.toString();
    }

    /// A whole number; 0 if there is none.
    public long number(String... path) {
        return numberOr(0, path);
    }

    /// A whole number; `other` if there is none.
    public long numberOr(long other, String... path) {
        Long number = numberIfAny(path);
        return number == null ? other : number;
    }

    /// A whole number; null if there is none.
    public @Nullable Long numberIfAny(String... path) {
        Number number = find(Number.class, JsonRules.Type.INTEGER, path);
        if (number == null) {
            return null;
        }
        if (rules == null || number instanceof Long) {
            return number.longValue();
        }
        try {
            return new BigDecimal(number.toString()).longValueExact();
        } catch (ArithmeticException | NumberFormatException _) {
            mismatch(placeOf(path), JsonRules.Type.INTEGER, number);
            return null;
        }
    }

    /// A floating-point number; 0 if there is none.
    public double fraction(String... path) {
        Number number = find(Number.class, JsonRules.Type.NUMBER, path);
        return number == null ? 0 : Double.parseDouble(number.toString());
    }

    /// A number of {@link JsonReader#exact}; null if there is none.
    public @Nullable BigDecimal decimalIfAny(String... path) {
        return find(BigDecimal.class, JsonRules.Type.NUMBER, path);
    }

    /// Whether the value is `true`.
    public boolean flag(String... path) {
        return Boolean.TRUE.equals(flagIfAny(path));
    }

    /// A boolean; null if there is none.
    public @Nullable Boolean flagIfAny(String... path) {
        return find(Boolean.class, JsonRules.Type.FLAG, path);
    }

    /// Nanoseconds, as Go writes a duration; zero if there is none.
    public Duration duration(String... path) {
        return Duration.ofNanos(number(path));
    }

    /// Nanoseconds; null if there is none.
    public @Nullable Duration durationIfAny(String... path) {
        Long nanos = numberIfAny(path);
        return nanos == null ? null : Duration.ofNanos(nanos);
    }

    /// A time in the form of RFC 3339.
    ///
    /// @throws java.time.format.DateTimeParseException if there is none
    public Instant time(String... path) {
        return OffsetDateTime.parse(text(path)).toInstant();
    }

    /// An object, as a view whose changes do not affect this one; an empty one if there is none.
    public JsonObject object(String... path) {
        Map<?, ?> map = find(Map.class, JsonRules.Type.OBJECT, path);
        return new JsonObject(map == null ? Map.of() : map, true, rules, placeOf(path));
    }

    /// An object; null if there is none.
    public @Nullable JsonObject objectIfAny(String... path) {
        return has(path) ? object(path) : null;
    }

    /// A list's values; empty if there is none.
    public List<?> list(String... path) {
        List<?> list = find(List.class, JsonRules.Type.LIST, path);
        return list == null ? List.of() : list;
    }

    /// A list's objects; empty if there is none.
    public List<JsonObject> objects(String... path) {
        return objects(list(path), path);
    }

    private List<JsonObject> objects(List<?> list, String... path) {
        var objects = new ArrayList<JsonObject>();
        for (Object each : list) {
            String at = rules == null ? "" : placeOf(path) + "[" + objects.size() + "]";
            if (each instanceof Map<?, ?> map) {
                objects.add(new JsonObject(map, true, rules, at));
            } else if (rules != null) {
                mismatch(at, JsonRules.Type.OBJECT, each);
                objects.add(new JsonObject(Map.of(), true, rules, at));
            }
        }
        return objects;
    }

    /// A list's strings; empty if there is none.
    public List<String> texts(String... path) {
        return texts(list(path), path);
    }

    /// A list of lists of strings; empty if there is none.
    public List<List<String>> textLists(String... path) {
        var lists = new ArrayList<List<String>>();
        for (Object each : list(path)) {
            if (!(each instanceof List)) {
                mismatch(placeOf(path), JsonRules.Type.LIST, each);
            }
            lists.add(each instanceof List<?> list ? texts(list, path) : List.of());
        }
        return lists;
    }

    private List<String> texts(List<?> list, String... path) {
        var texts = new ArrayList<String>(list.size());
        for (Object each : list) {
            if (!(each instanceof String)) {
                mismatch(placeOf(path), JsonRules.Type.TEXTS, each);
            }
            texts.add(asText(each));
        }
        return texts;
    }

    /// An object's members as strings; empty if there is none.
    public Map<String, String> textMap(String... path) {
        var map = new LinkedHashMap<String, String>();
        JsonObject object = object(path);
        object.members.forEach((key, value) -> {
            String name = String.valueOf(key);
            if (!(value instanceof String)) {
                mismatch(object.placeOf(name), JsonRules.Type.TEXT, value);
            }
            map.put(name, asText(value));
        });
        return map;
    }

    /// Sets a member, creating the objects on its path.
    ///
    /// @param value a string, number, boolean, list, map, or {@link JsonObject}
    /// @return this
    public JsonObject put(@Nullable Object value, String... path) {
        above(path).put(path[path.length - 1], unwrapped(value));
        return this;
    }

    /// Appends a value to a list, creating the list and the objects on its path.
    ///
    /// @return this
    public JsonObject add(Object value, String... path) {
        var longer = new ArrayList<@Nullable Object>(list(path));
        longer.add(value);
        return put(longer, path);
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

    /// Removes all other members.
    ///
    /// @return this
    public JsonObject retain(String... names) {
        above().keySet().retainAll(List.of(names));
        return this;
    }

    /// The map that holds the path's last member. Maps on the path are replaced by copies, since views share them.
    private Map<String, @Nullable Object> above(String... path) {
        Map<String, @Nullable Object> at = members();
        members = at;
        borrowed = false;
        for (int i = 0; i < path.length - 1; i++) {
            Map<String, @Nullable Object> next =
                    copy(at.get(path[i]) instanceof Map<?, ?> map ? map : Map.of());
            at.put(path[i], next);
            at = next;
        }
        return at;
    }

    private static @Nullable Object unwrapped(@Nullable Object value) {
        if (value instanceof List<?> list) {
            var values = new ArrayList<@Nullable Object>();
            list.forEach(each -> values.add(unwrapped(each)));
            return values;
        }
        return value instanceof JsonObject object ? object.members() : value;
    }

    /// The members, for reading.
    @SuppressWarnings("unchecked") // an object's own map comes from the reader or from `copy`
    public Map<String, @Nullable Object> members() {
        return borrowed ? copy(members) : (Map<String, @Nullable Object>) members;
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
        return Json.compact(members());
    }
}
