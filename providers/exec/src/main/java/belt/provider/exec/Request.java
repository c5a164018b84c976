package belt.provider.exec;

import belt.core.json.JsonObject;
import java.util.Map;
import java.util.function.Consumer;

/// A request to a provider.
///
/// @param method the method's name
/// @param params its parameters; may hold secrets, so never printed
/// @param changes whether it changes anything: then a lost response means that the outcome is unknown
/// @param onEvent receives the provider's events of this request, on the reading thread
record Request(
        String method, Map<String, ?> params, boolean changes, Consumer<JsonObject> onEvent) {
    static Request read(String method, Map<String, ?> params) {
        return new Request(method, params, false, _ -> {});
    }

    static Request change(String method, Map<String, ?> params) {
        return new Request(method, params, true, _ -> {});
    }

    @Override
    public String toString() {
        return method;
    }
}
