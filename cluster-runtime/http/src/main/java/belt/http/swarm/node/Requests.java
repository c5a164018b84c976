package belt.http.swarm.node;

import belt.core.json.JsonObject;
import belt.http.json.JsonBodies;
import belt.http.server.Exchange;
import belt.spec.ApiError;
import java.io.IOException;
import java.util.Locale;

/// Reads the parts common to many requests.
public final class Requests {
    private static final int BODY_LIMIT_BYTES = 4 << 20;

    private Requests() {}

    /// The JSON object in the body.
    public static JsonObject body(Exchange exchange) throws IOException, InterruptedException {
        String type = exchange.header("Content-Type");
        if (type == null || !type.strip().toLowerCase(Locale.ROOT).startsWith("application/json")) {
            throw ApiError.badRequest(
                    "unsupported Content-Type header ("
                            + (type == null ? "" : type)
                            + "): must be 'application/json'");
        }
        return JsonBodies.parse(exchange.body(BODY_LIMIT_BYTES));
    }

    /// Refuses what only a node outside of any cluster can do.
    public static void requireOutside(LocalNode local) {
        if (local.facts().state() != LocalNode.State.INACTIVE) {
            throw ApiError.unavailable(
                    "This node is already part of a swarm. Use \"docker swarm leave\" to leave this"
                            + " swarm and join another one.");
        }
    }

    /// The version that the client saw, which is mandatory for changes.
    public static long version(Exchange exchange, String kind) {
        String text = exchange.query().text("version");
        try {
            return Long.parseUnsignedLong(text);
        } catch (NumberFormatException e) {
            throw ApiError.badRequest(
                    "invalid "
                            + kind
                            + " version '"
                            + text
                            + "': strconv.ParseUint: parsing \""
                            + text
                            + "\": invalid syntax");
        }
    }
}
