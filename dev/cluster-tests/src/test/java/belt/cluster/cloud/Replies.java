package belt.cluster.cloud;

import com.google.gson.Gson;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/// Sends a complete HTTP response and closes the exchange.
final class Replies {
    private Replies() {}

    static void bytes(HttpExchange exchange, int status, byte[] body) throws IOException {
        try (exchange) {
            boolean empty = body.length == 0 || exchange.getRequestMethod().equals("HEAD");
            exchange.sendResponseHeaders(status, empty ? -1 : body.length);
            if (!empty) {
                exchange.getResponseBody().write(body);
            }
        }
    }

    static void text(HttpExchange exchange, int status, String body) throws IOException {
        bytes(exchange, status, body.getBytes(StandardCharsets.UTF_8));
    }

    static void json(HttpExchange exchange, int status, Map<String, Object> body)
            throws IOException {
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        text(exchange, status, new Gson().toJson(body));
    }

    static void registryError(HttpExchange exchange, int status, String code, String message)
            throws IOException {
        json(exchange, status, Map.of("errors", List.of(Map.of("code", code, "message", message))));
    }
}
