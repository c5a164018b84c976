package belt.control.alert;

import belt.core.Durations;
import belt.core.Secret;
import belt.model.health.AlertReceiver;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;

/// Sends each request with its own client, so no thread or connection remains between alerts. Redirects are not followed.
public record HttpWebhookSender(Duration timeout) implements WebhookSender {
    public static final HttpWebhookSender DEFAULT = new HttpWebhookSender(Duration.ofSeconds(10));

    @Override
    public CompletableFuture<String> send(Secret url, WebhookSender.Request request) {
        // A platform thread, because a hanging name lookup would block the carrier of a virtual
        // one.
        return CompletableFuture.supplyAsync(
                        () ->
                                AlertReceiver.parseUrl(url)
                                        .map(uri -> exchange(uri, request))
                                        .orElse("the URL is invalid"),
                        work -> Thread.ofPlatform().daemon().name("webhook").start(work))
                .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(this::describe);
    }

    private String exchange(URI uri, WebhookSender.Request request) {
        HttpRequest.Builder builder =
                HttpRequest.newBuilder(uri).timeout(timeout).header("User-Agent", "belt");
        request.headers().forEach(builder::header);
        if (uri.getUserInfo() != null) {
            builder.header(
                    "Authorization",
                    "Basic "
                            + Base64.getEncoder()
                                    .encodeToString(
                                            uri.getUserInfo().getBytes(StandardCharsets.UTF_8)));
        }
        if (!request.body().isEmpty()) {
            builder.POST(HttpRequest.BodyPublishers.ofString(request.body()));
        }
        HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        try {
            // The body is not read: it may be endless, or repeat the URL.
            int status =
                    client.send(builder.build(), HttpResponse.BodyHandlers.ofInputStream())
                            .statusCode();
            return status / 100 == 2 ? "" : "HTTP status " + status;
        } catch (IOException e) {
            return describe(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return describe(e);
        } finally {
            client.shutdownNow();
        }
    }

    /// The messages of exceptions can contain the URL, so only their types are used.
    private String describe(Throwable failure) {
        String text = "the connection failed";
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            text =
                    switch (cause) {
                        case TimeoutException _, HttpTimeoutException _ ->
                                "no response within " + Durations.text(timeout);
                        case UnresolvedAddressException _ -> "the host name cannot be resolved";
                        case CertificateException _ -> "the server's certificate is not trusted";
                        case SSLException _ -> "the TLS handshake failed";
                        default -> text;
                    };
        }
        return text;
    }
}
