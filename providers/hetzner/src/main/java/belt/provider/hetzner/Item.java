package belt.provider.hetzner;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/// An object in an answer of the API. What is missing or null reads as empty.
record Item(Map<?, ?> members) {
    boolean has(String name) {
        return members.get(name) != null;
    }

    Item object(String name) {
        return new Item(members.get(name) instanceof Map<?, ?> inner ? inner : Map.of());
    }

    /// A number too, as it is written.
    String text(String name) {
        return members.get(name) instanceof BigDecimal number
                ? number.toPlainString()
                : Objects.toString(members.get(name), "");
    }

    BigDecimal decimal(String name) {
        try {
            return new BigDecimal(text(name));
        } catch (NumberFormatException _) {
            return BigDecimal.ZERO;
        }
    }

    Instant time(String name) {
        return OffsetDateTime.parse(text(name)).toInstant();
    }

    long id() {
        return decimal("id").longValue();
    }

    List<?> list(String name) {
        return members.get(name) instanceof List<?> list ? list : List.of();
    }

    List<Item> objects(String name) {
        return list(name).stream()
                .flatMap(each ->
                        each instanceof Map<?, ?> map ? Stream.of(new Item(map)) : Stream.empty())
                .toList();
    }

    Map<String, String> labels() {
        var labels = new TreeMap<String, String>();
        object("labels")
                .members()
                .forEach((key, value) -> labels.put(String.valueOf(key), String.valueOf(value)));
        return labels;
    }
}
