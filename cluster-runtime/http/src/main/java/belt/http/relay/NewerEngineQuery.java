package belt.http.relay;

import belt.core.json.JsonObject;
import belt.http.server.ApiVersion;
import belt.http.server.Exchange;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/// Translates query parameters that do less in an engine's oldest version than in the client's older one.
final class NewerEngineQuery {
    private NewerEngineQuery() {}

    /// Before 1.42 `volumes/prune` removed all unused volumes; since then this needs the filter `all`.
    static String translate(Exchange exchange, ApiVersion oldest) throws IOException {
        boolean meansAll =
                exchange.method().equals("POST")
                        && exchange.path().equals("/volumes/prune")
                        && exchange.version().before(42)
                        && !oldest.before(42);
        if (!meansAll) {
            return exchange.rawQuery();
        }
        String text = exchange.query().text("filters");
        if (!(JsonObject.parseAny((text.isEmpty() ? "{}" : text).getBytes(StandardCharsets.UTF_8))
                instanceof Map<?, ?> filters)) {
            return exchange.rawQuery(); // the engine reports the error more precisely
        }
        String all = JsonObject.of(filters).put(List.of("true"), "all").toString();
        return "filters=" + URLEncoder.encode(all, StandardCharsets.UTF_8);
    }
}
