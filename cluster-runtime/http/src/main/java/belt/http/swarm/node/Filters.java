package belt.http.swarm.node;

import belt.core.json.JsonObject;
import belt.http.json.JsonBodies;
import belt.http.server.Exchange;
import belt.spec.ApiError;
import belt.spec.json.JsonWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// The `filters` of a list request. Values of one key are alternatives, all keys must match; a value given as
/// `{"v":true}` or as `["v"]` means the same.
public final class Filters {
    private final Map<String, List<String>> values;

    private Filters(Map<String, List<String>> values) {
        this.values = values;
    }

    /// Parses them.
    ///
    /// @throws ApiError 400 for malformed JSON or an unknown key
    public static Filters parse(Exchange exchange, Set<String> known) {
        Map<String, List<String>> values = read(exchange.query().text("filters"));
        for (String key : values.keySet()) {
            if (!known.contains(key)) {
                throw ApiError.badRequest("invalid filter '" + key + "'");
            }
        }
        return new Filters(values);
    }

    private static Map<String, List<String>> read(String text) {
        Map<String, List<String>> values = new LinkedHashMap<>();
        if (text.isBlank()) {
            return values;
        }
        JsonObject filters =
                JsonBodies.findObject(text.getBytes(StandardCharsets.UTF_8))
                        .orElseThrow(() -> ApiError.badRequest("invalid filter: " + text));
        for (String key : filters.names()) {
            switch (filters.find(key)) {
                case Map<?, ?> _ -> values.put(key, filters.object(key).names());
                case List<?> list ->
                        values.put(
                                key,
                                list.stream()
                                        .map(each -> each instanceof String word ? word : "")
                                        .toList());
                case null, default -> throw ApiError.badRequest("invalid filter: " + text);
            }
        }
        return values;
    }

    /// Parses them for the engine, which knows the keys.
    public static Filters parse(Exchange exchange) {
        return new Filters(read(exchange.query().text("filters")));
    }

    /// These filters with other values for a key; none takes the key away.
    public Filters replacing(String key, List<String> others) {
        Map<String, List<String>> changed = new LinkedHashMap<>(values);
        changed.put(key, others);
        changed.values().removeIf(List::isEmpty);
        return new Filters(changed);
    }

    /// These filters with one more value.
    public Filters with(String key, String value) {
        Map<String, List<String>> more = new LinkedHashMap<>(values);
        List<String> all = new ArrayList<>(all(key));
        all.add(value);
        more.put(key, all);
        return new Filters(more);
    }

    /// In the form in which clients send them.
    public String text() {
        return new String(
                        JsonBodies.bytes(json ->
                                json.object(o ->
                                        values.forEach((key, all) ->
                                                o.array(key, all, JsonWriter::value)))),
                        StandardCharsets.UTF_8)
                .strip();
    }

    /// Whether the key is present.
    public boolean has(String key) {
        return !all(key).isEmpty();
    }

    /// The key's values.
    public List<String> all(String key) {
        return values.getOrDefault(key, List.of());
    }

    /// Whether the key is absent or one of its values matches.
    public boolean any(String key, Predicate<String> test) {
        List<String> wanted = all(key);
        return wanted.isEmpty() || wanted.stream().anyMatch(test);
    }

    /// Whether the key is absent or the text starts with one of its values.
    public boolean prefix(String key, String text) {
        return any(key, value -> text.startsWith(value));
    }

    /// Whether every `k` or `k=v` of the key is among the labels; `k=` matches any value.
    public boolean labels(String key, Map<String, String> labels) {
        for (String wanted : all(key)) {
            int equals = wanted.indexOf('=');
            String name = equals < 0 ? wanted : wanted.substring(0, equals);
            String wantedValue = equals < 0 ? "" : wanted.substring(equals + 1);
            String value = labels.get(name);
            if (value == null || !wantedValue.isEmpty() && !value.equals(wantedValue)) {
                return false;
            }
        }
        return true;
    }

    /// Validates each value of a key, and ignores empty ones.
    ///
    /// @throws ApiError 500, as Docker returns
    public void requireWords(String key, Set<String> words, String what) {
        values.computeIfPresent(
                key, (_, all) -> all.stream().filter(value -> !value.isEmpty()).toList());
        for (String value : all(key)) {
            if (!words.contains(value.toLowerCase(Locale.ROOT))) {
                throw new ApiError(500, "Invalid " + what + " filter: '" + value + "'");
            }
        }
    }
}
