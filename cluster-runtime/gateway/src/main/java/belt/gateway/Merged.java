package belt.gateway;

import belt.core.json.JsonObject;
import belt.http.server.Exchange;
import belt.spec.ApiError;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Requests to all engines whose answers make one: lists are joined, numbers added.
final class Merged {
    private Merged() {}

    /// Sends a GET to all engines.
    static void get(Fleet fleet, Exchange exchange) throws InterruptedException {
        answer(fleet, exchange, "GET");
    }

    /// Sends a POST without a body to all engines, such as `/volumes/prune`.
    static void post(Fleet fleet, Exchange exchange) throws InterruptedException {
        answer(fleet, exchange, "POST");
    }

    private static void answer(Fleet fleet, Exchange exchange, String method)
            throws InterruptedException {
        exchange.mayBeSilent();
        String path = exchange.path() + Target.raw(exchange.rawQuery());
        Fleet.Replies<JsonObject> replies =
                fleet.all(member ->
                        JsonObject.parse(
                                member.ask(
                                        method,
                                        member.target(exchange.version(), path),
                                        Map.of(),
                                        null)));
        if (replies.done().isEmpty()) {
            throw none(replies);
        }
        JsonObject sum = JsonObject.empty();
        replies.done().values().forEach(each -> add(sum, each));
        exchange.send(200, "application/json", sum.bytes());
    }

    /// What a client gets if no engine did what it asked.
    static ApiError none(Fleet.Replies<?> replies) {
        for (IOException problem : replies.failed().values()) {
            if (problem instanceof Member.Refusal refusal) {
                return new ApiError(refusal.status(), String.join("\n", replies.refusals()));
            }
        }
        return ApiError.unavailable(
                replies.failed().isEmpty()
                        ? "there are no nodes"
                        : "no node is responding: " + String.join("; ", replies.refusals()));
    }

    static void add(JsonObject sum, JsonObject more) {
        more.members()
                .forEach((name, value) -> {
                    Object joined = joined(sum.find(name), value);
                    if (joined != null) {
                        sum.put(joined, name);
                    }
                });
    }

    private static @Nullable Object joined(@Nullable Object a, @Nullable Object b) {
        if (a instanceof List<?> some && b instanceof List<?> others) {
            var all = new LinkedHashSet<@Nullable Object>(some);
            all.addAll(others);
            return new ArrayList<>(all);
        }
        if (a instanceof Long one && b instanceof Long other) {
            return one + other;
        }
        return a == null ? b : a;
    }
}
