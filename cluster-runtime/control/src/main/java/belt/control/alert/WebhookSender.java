package belt.control.alert;

import belt.core.Secret;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// Sends one request without blocking.
@FunctionalInterface
public interface WebhookSender {
    /// @param body sent with POST; if it is empty, the request is a GET
    record Request(Map<String, String> headers, String body) {}

    /// @return completes with an error that does not contain the URL, or with an empty text on success
    CompletableFuture<String> send(Secret url, Request request);
}
