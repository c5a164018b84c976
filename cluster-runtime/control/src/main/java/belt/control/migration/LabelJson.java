package belt.control.migration;

import belt.core.Durations;
import belt.core.json.JsonReader;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Reads a JSON object in a label. A member of the wrong type causes an {@link IllegalArgumentException}.
record LabelJson(Map<?, ?> members) {
    static LabelJson parse(String text) {
        return of(JsonReader.parse(text));
    }

    private static LabelJson of(@Nullable Object value) {
        return new LabelJson(as(Map.class, value));
    }

    private static <T> T as(Class<T> type, @Nullable Object value) {
        if (value == null || !type.isInstance(value)) {
            throw new IllegalArgumentException("expected a value of type " + type.getSimpleName());
        }
        return type.cast(value);
    }

    private <T> T member(String name, Class<T> type, T otherwise) {
        return members.containsKey(name) ? as(type, members.get(name)) : otherwise;
    }

    List<String> names() {
        return members.keySet().stream().map(Object::toString).toList();
    }

    String text(String name, String otherwise) {
        return member(name, String.class, otherwise);
    }

    boolean flag(String name, boolean otherwise) {
        return member(name, Boolean.class, otherwise);
    }

    int number(String name, int otherwise) {
        return Math.toIntExact(member(name, Long.class, (long) otherwise));
    }

    Instant epochSeconds(String name) {
        return Instant.ofEpochSecond(member(name, Long.class, 0L));
    }

    Duration duration(String name, Duration otherwise) {
        return members.containsKey(name) ? Durations.parse(text(name, "")) : otherwise;
    }

    LabelJson object(String name) {
        return of(member(name, Object.class, Map.of()));
    }

    List<LabelJson> objects(String name) {
        return list(name).stream().map(LabelJson::of).toList();
    }

    List<String> texts(String name) {
        return list(name).stream().map(each -> as(String.class, each)).toList();
    }

    Map<String, String> textMap(String name) {
        LabelJson map = object(name);
        return map.names().stream().collect(Collectors.toMap(key -> key, key -> map.text(key, "")));
    }

    private List<?> list(String name) {
        return member(name, List.class, List.of());
    }
}
