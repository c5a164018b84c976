package belt.http.server;

import belt.spec.ApiError;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// The decoded query parameters, in their order.
public final class Query {
    private static final Set<String> FALSE_WORDS = Set.of("", "0", "no", "false", "none");
    private static final Set<String> GO_TRUE = Set.of("1", "t", "T", "TRUE", "true", "True");
    private static final Set<String> GO_FALSE = Set.of("0", "f", "F", "FALSE", "false", "False");

    private final Map<String, List<String>> values = new LinkedHashMap<>();

    private Query() {}

    /// Parses the raw query string; malformed escapes are taken literally.
    public static Query parse(String raw) {
        Query query = new Query();
        for (String pair : raw.split("&")) {
            if (!pair.isEmpty()) {
                int equals = pair.indexOf('=');
                String name = equals < 0 ? pair : pair.substring(0, equals);
                String value = equals < 0 ? "" : pair.substring(equals + 1);
                query.values
                        .computeIfAbsent(decode(name), _ -> new ArrayList<>())
                        .add(decode(value));
            }
        }
        return query;
    }

    private static String decode(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return text;
        }
    }

    /// The names of all parameters, in their order.
    public Set<String> names() {
        return Collections.unmodifiableSet(values.keySet());
    }

    /// Whether the parameter exists, with any value.
    public boolean has(String name) {
        return values.containsKey(name);
    }

    /// The first value, or an empty string.
    public String text(String name) {
        List<String> all = values.get(name);
        return all == null ? "" : all.getFirst();
    }

    /// All values of this name.
    public List<String> all(String name) {
        return List.copyOf(values.getOrDefault(name, List.of()));
    }

    /// Parses a boolean like Docker's `BoolValue`: empty, `0`, `no`, `false`, `none` are false, everything else is
    /// true.
    public boolean lenientFlag(String name) {
        return !FALSE_WORDS.contains(text(name).strip().toLowerCase(Locale.ROOT));
    }

    /// Parses a boolean like Go's `ParseBool`: absent is false.
    ///
    /// @throws ApiError 400 for any other value
    public boolean strictFlag(String name) {
        String word = text(name);
        if (word.isEmpty() || GO_FALSE.contains(word)) {
            return false;
        }
        if (GO_TRUE.contains(word)) {
            return true;
        }
        throw ApiError.badRequest("invalid value for " + name + ": " + word);
    }
}
