package belt.provider.exec;

import belt.core.json.JsonObject;
import belt.core.json.JsonReader;
import belt.core.json.JsonRules;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The protocol's rules for the objects that a provider sends. A member that is of the wrong type, or required and missing,
/// causes a {@link ProtocolException} that names the place; unknown members are ignored.
final class Messages {
    private Messages() {}

    /// @param at the object's place, for messages: `result`
    static JsonObject of(String at, @Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            return JsonObject.of(map, Messages::mismatch, at);
        }
        throw wrong(at, "an object", value);
    }

    /// Parses a line that holds one object.
    static JsonObject parse(String at, byte[] line) {
        try {
            var reader = JsonReader.exact(line);
            if (!(reader.value() instanceof Map<?, ?> map)) {
                throw new ProtocolException(
                        "printed a line that is not a JSON object: " + quote(line));
            }
            if (reader.hasMore()) {
                throw new ProtocolException(
                        "printed more than one document in a line: " + quote(line));
            }
            return of(at, map);
        } catch (JsonReader.Malformed e) {
            throw new ProtocolException("printed a line that is not JSON: " + quote(line), e);
        }
    }

    private static String quote(byte[] line) {
        return StderrTail.shortened(new String(line, StandardCharsets.UTF_8));
    }

    /// A string that is not empty.
    static String requireText(JsonObject from, String name) {
        String text = from.text(name);
        if (text.isEmpty()) {
            throw new ProtocolException("sent no " + from.placeOf(name));
        }
        return text;
    }

    static JsonObject requireObject(JsonObject from, String name) {
        return of(from.placeOf(name), from.find(name));
    }

    static List<JsonObject> requireObjects(JsonObject from, String name) {
        if (!from.has(name)) {
            throw new ProtocolException("sent no " + from.placeOf(name));
        }
        return from.objects(name);
    }

    static int count(JsonObject from, String name, int other) {
        long number = from.numberOr(other, name);
        if (number != (int) number) {
            throw wrong(from.placeOf(name), "a smaller number", number);
        }
        return (int) number;
    }

    static Instant instant(JsonObject from, String name) {
        String text = requireText(from, name);
        try {
            return Instant.parse(text);
        } catch (DateTimeParseException _) {
            throw wrong(from.placeOf(name), "a time like 2026-05-04T10:00:00Z", text);
        }
    }

    /// An enum's constant in lower case with hyphens.
    static <E extends Enum<E>> E word(JsonObject from, String name, E[] all) {
        String text = requireText(from, name);
        List<String> words = Arrays.stream(all).map(Requests::word).toList();
        if (!words.contains(text)) {
            throw wrong(from.placeOf(name), "one of " + String.join(", ", words), text);
        }
        return all[words.indexOf(text)];
    }

    private static void mismatch(String place, JsonRules.Type type, @Nullable Object found) {
        String expected =
                switch (type) {
                    case TEXT -> "text";
                    case TEXTS -> "a list of strings";
                    case INTEGER -> found instanceof Number ? "a whole number" : "a number";
                    case NUMBER -> "a number";
                    case FLAG -> "true or false";
                    case OBJECT -> "an object";
                    case LIST -> "a list";
                };
        throw wrong(place, expected, found);
    }

    private static ProtocolException wrong(String place, String expected, @Nullable Object value) {
        String shown = value == null ? "nothing" : StderrTail.shortened(value.toString());
        return new ProtocolException("sent " + place + " that is not " + expected + ": " + shown);
    }
}
