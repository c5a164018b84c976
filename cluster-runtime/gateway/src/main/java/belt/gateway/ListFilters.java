package belt.gateway;

import belt.core.json.Json;
import belt.core.json.JsonObject;
import belt.http.server.Query;
import belt.spec.ApiError;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The `filters` of a list request: values of one key are alternatives. The key `node` chooses nodes; no engine knows it.
final class ListFilters {
    private static final Pattern PREFIXED = Pattern.compile("(\\^?/?)([^/]+)/(.+)");

    private final Map<String, List<String>> values = new LinkedHashMap<>();

    /// @throws ApiError 400 if they cannot be read
    static ListFilters of(Query query) {
        var filters = new ListFilters();
        String text = query.text("filters");
        if (!text.isBlank()) {
            try {
                JsonObject json = JsonObject.parse(text.getBytes(StandardCharsets.UTF_8));
                for (String key : json.members().keySet()) {
                    List<String> words =
                            json.texts(key); // or, from old clients, a set as an object
                    filters.values.put(
                            key,
                            words.isEmpty()
                                    ? List.copyOf(json.object(key).members().keySet())
                                    : words);
                }
            } catch (IOException e) {
                throw ApiError.badRequest("invalid filter: " + text);
            }
        }
        return filters;
    }

    /// Takes the values of a key out.
    List<String> take(String key) {
        List<String> taken = values.remove(key);
        return taken == null ? List.of() : taken;
    }

    /// Whether a node is asked at all.
    ///
    /// @param nodes the values of "node"
    static boolean chosen(List<String> nodes, Member member) {
        return nodes.isEmpty() || nodes.contains(member.name()) || nodes.contains(member.id());
    }

    /// The filters as a node gets them, as JSON: a name such as `node1/web` is `web` on `node1`.
    ///
    /// @return empty if nothing on the node can pass them
    Optional<String> on(Member member) {
        var own = new LinkedHashMap<String, Object>();
        for (Map.Entry<String, List<String>> each : values.entrySet()) {
            List<String> words = each.getValue();
            if (each.getKey().equals("name")) {
                words = words.stream().flatMap(name -> local(name, member).stream()).toList();
                if (words.isEmpty()) {
                    return Optional.empty();
                }
            }
            var set = new LinkedHashMap<String, Object>(); // the form that every engine reads
            words.forEach(word -> set.put(word, true));
            own.put(each.getKey(), set);
        }
        return Optional.of(own.isEmpty() ? "" : Json.compact(own));
    }

    private static Optional<String> local(String name, Member member) {
        Matcher prefixed = PREFIXED.matcher(name);
        if (!prefixed.matches()) {
            return Optional.of(name);
        }
        return prefixed.group(2).equals(member.name())
                ? Optional.of(prefixed.group(1) + prefixed.group(3))
                : Optional.empty();
    }
}
