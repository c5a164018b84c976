package belt.cluster;

import belt.core.json.JsonObject;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// Receives alerts in the format `json`, and records each problem as `CODE SUBJECT`.
final class Webhook implements HttpHandler {
    final List<String> started = new CopyOnWriteArrayList<>();
    final List<String> resolved = new CopyOnWriteArrayList<>();

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        JsonObject alert = JsonObject.parse(exchange.getRequestBody().readAllBytes());
        record(alert, "started", started);
        record(alert, "resolved", resolved);
        exchange.sendResponseHeaders(204, -1);
    }

    private static void record(JsonObject alert, String change, List<String> received) {
        for (JsonObject problem : alert.objects(change)) {
            System.out.println(Instant.now() + " " + change + ": " + problem.text("message"));
            received.add(problem.text("code") + " " + problem.text("subject"));
        }
    }
}
