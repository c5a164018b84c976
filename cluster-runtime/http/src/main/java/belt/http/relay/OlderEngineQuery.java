package belt.http.relay;

import belt.core.json.JsonObject;
import belt.http.json.JsonBodies;
import belt.http.server.ApiVersion;
import belt.http.server.Exchange;
import belt.spec.ApiError;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/// Query parameters whose meaning changed between API versions.
final class OlderEngineQuery {
    private OlderEngineQuery() {}

    static String translate(Exchange exchange, ApiVersion engine) throws IOException {
        if (!exchange.method().equals("POST")) {
            return exchange.rawQuery();
        }
        return switch (exchange.path()) {
            case "/volumes/prune" ->
                    engine.before(42) ? volumesPrune(exchange, engine) : exchange.rawQuery();
            case "/build/prune" ->
                    engine.before(48)
                            ? exchange.rawQuery().replace("reserved-space=", "keep-storage=")
                            : exchange.rawQuery();
            default -> exchange.rawQuery();
        };
    }

    /// Since 1.42 only anonymous volumes are removed unless the filter `all` is set; before, all unused ones were, and
    /// the engine cannot distinguish them.
    private static String volumesPrune(Exchange exchange, ApiVersion engine) throws IOException {
        String text = exchange.query().text("filters");
        JsonObject filters =
                JsonBodies.findObject(text.getBytes(StandardCharsets.UTF_8))
                        .orElseGet(JsonObject::empty);
        if (filters.object("all").names().stream().noneMatch(OlderEngineQuery::isTrue)
                && filters.texts("all").stream().noneMatch(OlderEngineQuery::isTrue)) {
            throw ApiError.badRequest(
                    "the engine of this node uses API "
                            + engine
                            + " and would remove named volumes too; use --all (filter all=true) to confirm");
        }
        String rest = filters.remove("all").toString();
        return "filters=" + URLEncoder.encode(rest, StandardCharsets.UTF_8);
    }

    private static boolean isTrue(String word) {
        return word.equals("1") || word.equalsIgnoreCase("true");
    }
}
