package belt.spec.json;

import belt.spec.ApiError;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The members of a JSON object, read as Go does: `null` counts as absent, unknown members are ignored.
/// Values are maps, lists, strings, booleans and numbers.
///
/// A request is read strictly, and its names are case-insensitive. A response may come from a newer manager, so types and values
/// that this version does not support are read as defaults.
public final class Fields {
    /// A number exactly as it was written.
    public record Numeral(String digits) {
        @Override
        public String toString() {
            return digits;
        }
    }

    private final Map<?, ?> members;
    private final boolean request;

    private Fields(Map<?, ?> members, boolean request) {
        this.members = members;
        this.request = request;
    }

    public static Fields ofRequest(Map<?, ?> members) {
        return new Fields(members, true);
    }

    public static Fields ofResponse(Map<?, ?> members) {
        return new Fields(members, false);
    }

    /// Reports an unsupported value: throws for a request, and returns for a response.
    void rejectRequest(ApiError error) {
        if (request) {
            throw error;
        }
    }

    private @Nullable Object find(String name) {
        Object found = members.get(name);
        if (found == null && request && !members.containsKey(name)) {
            for (Map.Entry<?, ?> member : members.entrySet()) {
                if (name.equalsIgnoreCase(String.valueOf(member.getKey()))) {
                    found = member.getValue();
                }
            }
        }
        return found;
    }

    private <T> @Nullable T find(String name, Class<T> type, String goType) {
        Object found = find(name);
        return found == null ? null : cast(name, found, type, goType);
    }

    /// Null for a value of another type in a response.
    private <T> @Nullable T cast(
            String name, @Nullable Object value, Class<T> type, String goType) {
        if (type.isInstance(value)) {
            return type.cast(value);
        }
        rejectRequest(mismatch(name, kind(value), goType));
        return null;
    }

    private static String kind(@Nullable Object value) {
        return switch (value) {
            case null -> "null";
            case Map<?, ?> _ -> "object";
            case List<?> _ -> "array";
            case String _ -> "string";
            case Boolean _ -> "bool";
            default -> "number";
        };
    }

    private static ApiError mismatch(String name, String found, String goType) {
        return ApiError.badRequest(
                "invalid JSON: json: cannot unmarshal %s into field %s of type %s"
                        .formatted(found, name, goType));
    }

    /// Whether the member exists and is not null.
    public boolean has(String name) {
        return find(name) != null;
    }

    /// A string; empty if absent.
    public String text(String name) {
        String text = find(name, String.class, "string");
        return text == null ? "" : text;
    }

    /// A whole number; 0 if absent.
    public long number(String name) {
        Long value = numberIfAny(name);
        return value == null ? 0 : value;
    }

    /// A whole number; null if absent.
    public @Nullable Long numberIfAny(String name) {
        Object found = find(name);
        if (found == null || found instanceof Long) {
            return (Long) found;
        }
        String digits = digits(name, found, "int64");
        try {
            return new BigDecimal(digits).longValueExact();
        } catch (ArithmeticException | NumberFormatException e) {
            rejectRequest(mismatch(name, "number " + digits, "int64"));
            return null;
        }
    }

    private String digits(String name, Object value, String goType) {
        return value instanceof Number || cast(name, value, Numeral.class, goType) != null
                ? value.toString()
                : "0";
    }

    /// A floating-point number; 0 if absent.
    public double fraction(String name) {
        Object found = find(name);
        return found == null ? 0 : Double.parseDouble(digits(name, found, "float32"));
    }

    /// A boolean; false if absent.
    public boolean flag(String name) {
        return Boolean.TRUE.equals(flagIfAny(name));
    }

    /// A boolean; null if absent.
    public @Nullable Boolean flagIfAny(String name) {
        return find(name, Boolean.class, "bool");
    }

    /// Nanoseconds; null if absent.
    public @Nullable Duration durationIfAny(String name) {
        Long nanos = numberIfAny(name);
        return nanos == null ? null : Duration.ofNanos(nanos);
    }

    /// Nanoseconds; zero if absent.
    public Duration duration(String name) {
        return Duration.ofNanos(number(name));
    }

    /// An object; an empty one if absent.
    public Fields object(String name) {
        return nested(name, find(name));
    }

    /// An object; null if absent.
    public @Nullable Fields objectIfAny(String name) {
        Object found = find(name);
        return found == null ? null : nested(name, found);
    }

    private Fields nested(String name, @Nullable Object value) {
        Map<?, ?> object = value == null ? null : cast(name, value, Map.class, "object");
        return new Fields(object == null ? Map.of() : object, request);
    }

    /// A list of objects; empty if absent.
    public List<Fields> objects(String name) {
        List<Fields> all = new ArrayList<>();
        for (Object element : elements(name)) {
            all.add(nested(name, element));
        }
        return all;
    }

    /// A list of lists of strings; empty if absent.
    public List<List<String>> textLists(String name) {
        List<List<String>> all = new ArrayList<>();
        for (Object element : elements(name)) {
            List<?> inner = cast(name, element, List.class, "[]string");
            all.add(inner == null ? List.of() : texts(name, inner));
        }
        return all;
    }

    /// A list of strings; empty if absent.
    public List<String> texts(String name) {
        return texts(name, elements(name));
    }

    private List<String> texts(String name, List<?> elements) {
        List<String> all = new ArrayList<>();
        for (Object element : elements) {
            all.add(asText(name, element));
        }
        return all;
    }

    private List<?> elements(String name) {
        List<?> found = find(name, List.class, "array");
        return found == null ? List.of() : found;
    }

    /// An object whose values are strings; empty if absent.
    public Map<String, String> textMap(String name) {
        Map<String, String> all = new LinkedHashMap<>();
        object(name)
                .members
                .forEach((key, value) ->
                        all.put(String.valueOf(key), value == null ? "" : asText(name, value)));
        return all;
    }

    private String asText(String name, @Nullable Object value) {
        return Objects.requireNonNullElse(cast(name, value, String.class, "string"), "");
    }

    /// The names of the members.
    public List<String> names() {
        return members.keySet().stream().map(String::valueOf).toList();
    }
}
