package belt.operations.applications.compose;

import belt.core.ByteSize;
import belt.core.Durations;
import belt.core.json.JsonObject;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Converts values of the long form, which {@link Shape} has validated.
final class Values {
    private Values() {}

    static @Nullable Duration findDuration(JsonObject from, String key) {
        return from.has(key) ? Durations.parse(from.text(key)) : null;
    }

    static Duration duration(JsonObject from, String key) {
        return Objects.requireNonNullElse(findDuration(from, key), Duration.ZERO);
    }

    static long bytes(JsonObject from, String key) {
        return from.has(key) ? ByteSize.parse(from.text(key)).bytes() : 0;
    }

    static long number(JsonObject from, String key, long fallback) {
        return from.has(key) ? from.number(key) : fallback;
    }

    static String text(JsonObject from, String key, String fallback) {
        return from.text(key).isEmpty() ? fallback : from.text(key);
    }

    /// The constant for a word such as `start-first`.
    static <E extends Enum<E>> @Nullable E findConstant(
            JsonObject from, String key, Class<E> type) {
        return from.has(key)
                ? Enum.valueOf(type, from.text(key).toUpperCase(Locale.ROOT).replace('-', '_'))
                : null;
    }

    static <E extends Enum<E>> E constant(JsonObject from, String key, E fallback) {
        return Objects.requireNonNullElse(
                findConstant(from, key, fallback.getDeclaringClass()), fallback);
    }
}
