package belt.provider.hetzner.testkit;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Builds and reads the JSON objects that the fake keeps and answers.
final class Documents {
    private Documents() {}

    /// Names and values in turns.
    static Map<String, @Nullable Object> of(@Nullable Object... pairs) {
        var members = new LinkedHashMap<String, @Nullable Object>();
        for (int i = 0; i < pairs.length; i += 2) {
            members.put(String.valueOf(pairs[i]), pairs[i + 1]);
        }
        return members;
    }

    static String text(Map<?, ?> object, String name) {
        return Objects.toString(object.get(name), "");
    }

    static List<?> list(Map<?, ?> object, String name) {
        return object.get(name) instanceof List<?> list ? list : List.of();
    }

    static Map<?, ?> object(@Nullable Object value) {
        return value instanceof Map<?, ?> map ? map : Map.of();
    }

    static String time(Instant at) {
        return at.truncatedTo(ChronoUnit.SECONDS).toString().replace("Z", "+00:00");
    }

    /// The labels of a request, checked.
    static Map<?, ?> labels(Map<?, ?> request) {
        String word = "[a-zA-Z0-9]([\\w.-]{0,61}[a-zA-Z0-9])?";
        Map<?, ?> labels = object(request.get("labels"));
        labels.forEach((key, value) ->
                Refusal.unless(
                        String.valueOf(key).matches("([a-z0-9.-]+/)?" + word)
                                && !String.valueOf(key).startsWith("hetzner.cloud/")
                                && value instanceof String text
                                && text.matches("(" + word + ")?"),
                        "labels"));
        return labels;
    }

    /// Of the selector's forms, `k`, `!k`, `k=v` and `k!=v`.
    static boolean selects(String selector, Map<?, ?> labels) {
        return Stream.of(selector.split(","))
                .filter(each -> !each.isEmpty())
                .allMatch(each -> {
                    String[] parts = each.split("!=|==?", 2);
                    return parts.length == 1
                            ? each.startsWith("!") != labels.containsKey(each.replace("!", ""))
                            : each.contains("!=") != parts[1].equals(labels.get(parts[0]));
                });
    }
}
