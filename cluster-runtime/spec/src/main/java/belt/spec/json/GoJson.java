package belt.spec.json;

import belt.core.json.JsonObject;
import belt.core.json.JsonRules;
import belt.spec.ApiError;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Reads a request as Go does: names are case-insensitive, a value of another type is an error, `null` counts as absent, and
/// unknown members are ignored. A response is read without these rules: it may come from a newer manager, so types and values
/// that this version does not support are read as defaults.
public final class GoJson implements JsonRules {
    private GoJson() {}

    public static JsonObject request(Map<?, ?> members) {
        return JsonObject.of(members, new GoJson(), "");
    }

    /// Reports an unsupported value: throws for a request, and returns for a response.
    static void rejectRequest(JsonObject in, ApiError error) {
        if (in.hasRules()) {
            throw error;
        }
    }

    @Override
    public boolean ignoresCase() {
        return true;
    }

    @Override
    public void mismatch(String place, Type expected, @Nullable Object found) {
        if (found == null && (expected == Type.TEXT || expected == Type.OBJECT)) {
            return;
        }
        String kind =
                switch (found) {
                    case null -> "null";
                    case Map<?, ?> _ -> "object";
                    case List<?> _ -> "array";
                    case String _ -> "string";
                    case Boolean _ -> "bool";
                    default -> expected == Type.INTEGER ? "number " + found : "number";
                };
        String type =
                switch (expected) {
                    case TEXT, TEXTS -> "string";
                    case INTEGER -> "int64";
                    case NUMBER -> "float32";
                    case FLAG -> "bool";
                    case OBJECT -> "object";
                    case LIST -> "array";
                };
        throw ApiError.badRequest(
                "invalid JSON: json: cannot unmarshal %s into field %s of type %s"
                        .formatted(kind, place, type));
    }
}
