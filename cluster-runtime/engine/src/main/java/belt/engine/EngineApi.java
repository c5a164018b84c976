package belt.engine;

import belt.core.BeltException;
import belt.core.json.JsonObject;
import com.github.dockerjava.httpclient5.ApacheDockerHttpClient;
import com.github.dockerjava.transport.DockerHttpClient;
import com.github.dockerjava.transport.DockerHttpClient.Request;
import com.github.dockerjava.transport.DockerHttpClient.Response;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// Requests to one engine over its Unix socket: sends and receives JSON trees, and maps the engine's errors to
/// exceptions of belt. It uses docker-java's transport without its object mapping (docs/adr/0080).
final class EngineApi implements AutoCloseable {

    private final Path socket;
    private final DockerHttpClient http;

    EngineApi(Path socket) {
        this.socket = socket;
        this.http =
                new ApacheDockerHttpClient.Builder()
                        .dockerHost(URI.create("unix://" + socket))
                        .sslConfig(EngineApi::unusedTls)
                        .build();
    }

    /// A Unix socket needs no TLS, but without a context the transport would parse all of the JDK's root certificates.
    private static SSLContext unusedTls() throws NoSuchAlgorithmException {
        return SSLContext.getInstance("TLS");
    }

    /// The `Server` header of a ping; empty if there is none.
    String server() throws InterruptedException {
        try (Response response = open("GET", "/_ping", null, Map.of())) {
            return Objects.requireNonNullElse(response.getHeader("Server"), "");
        }
    }

    Path socket() {
        return socket;
    }

    /// @return the status of the answer
    int ping() throws InterruptedException {
        try (Response response = open("GET", "/_ping", null, Map.of())) {
            return response.getStatusCode();
        }
    }

    /// Runs a call with a time limit. The transport's own time limits have no effect on Unix sockets: a hanging engine
    /// accepts connections and stays silent.
    ///
    /// @throws BeltException.Unreachable if it takes longer
    <T> T within(Duration limit, Callable<T> call) throws InterruptedException {
        var task = new FutureTask<>(call);
        Thread.ofVirtual().name("engine-brief").start(task);
        try {
            return task.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw unreachable("no response within " + limit.toMillis() + " ms", e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof BeltException known
                    ? known
                    : new BeltException.Bug("asking the engine at " + socket + " failed", e);
        } finally {
            task.cancel(true);
        }
    }

    JsonObject get(String path) throws InterruptedException {
        return object(json("GET", path, null));
    }

    List<JsonObject> list(String path) throws InterruptedException {
        return JsonObject.objectsIn(json("GET", path, null));
    }

    JsonObject post(String path, @Nullable JsonObject body) throws InterruptedException {
        return object(json("POST", path, body));
    }

    private static JsonObject object(@Nullable Object reply) {
        return reply instanceof Map<?, ?> map ? JsonObject.of(map) : JsonObject.empty();
    }

    void delete(String path) throws InterruptedException {
        json("DELETE", path, null);
    }

    /// Sends a request and reads the whole response.
    ///
    /// @throws BeltException.NotFound on 404
    /// @throws BeltException.Conflict on 409
    /// @throws BeltException.InvalidInput on other client errors
    /// @throws BeltException.OperationFailed if the engine failed
    /// @throws BeltException.Unreachable if it does not respond
    private @Nullable Object json(String method, String path, @Nullable JsonObject body)
            throws InterruptedException {
        try (Response response = open(method, path, body, Map.of())) {
            byte[] bytes = response.getBody().readAllBytes();
            return bytes.length == 0 ? null : JsonObject.parseAny(bytes);
        } catch (IOException e) {
            throw broken(method, path, e);
        }
    }

    /// Opens a streamed response. Interrupting the reader's thread closes the connection.
    Stream stream(String method, String path, Map<String, String> headers)
            throws InterruptedException {
        return new Stream(open(method, path, null, headers));
    }

    /// Sends a tar archive while it is read, and opens the streamed response.
    Stream upload(String path, InputStream archive, Map<String, String> headers)
            throws InterruptedException {
        var request =
                Request.builder()
                        .method("POST")
                        .path(path)
                        .putHeader("Content-Type", "application/x-tar")
                        .putAllHeaders(headers)
                        .body(archive);
        return new Stream(execute("POST", path, request));
    }

    void put(String path, byte[] archive) throws InterruptedException {
        execute(
                        "PUT",
                        path,
                        Request.builder()
                                .method("PUT")
                                .path(path)
                                .putHeader("Content-Type", "application/x-tar")
                                .bodyBytes(archive))
                .close();
    }

    /// A streamed response.
    record Stream(Response response) implements AutoCloseable {
        InputStream body() {
            return response.getBody();
        }

        @Override
        public void close() {
            response.close();
        }
    }

    private Response open(
            String method, String path, @Nullable JsonObject body, Map<String, String> headers)
            throws InterruptedException {
        var request = Request.builder().method(method).path(path).putAllHeaders(headers);
        if (body != null) {

            request.putHeader("Content-Type", "application/json").bodyBytes(body.bytes());
        }
        return execute(method, path, request);
    }

    private Response execute(String method, String path, Request.Builder request)
            throws InterruptedException {
        Response response;
        try {
            response = http.execute(request.build());
        } catch (RuntimeException e) {
            throw broken(method, path, e);
        }
        if (response.getStatusCode() < 400) {
            return response;
        }
        try (response) {
            throw refusal(response.getStatusCode(), message(response));
        }
    }

    private static String message(Response response) {
        try {
            String text = new String(response.getBody().readAllBytes(), StandardCharsets.UTF_8);
            String message = text.startsWith("{") ? JsonObject.parse(text).text("message") : "";
            return (message.isEmpty() ? text : message).strip();
        } catch (IOException e) {
            return "status " + response.getStatusCode();
        }
    }

    private static BeltException refusal(int status, String message) {
        return switch (status) {
            case 404 -> new BeltException.NotFound(EngineProblem.NO_SUCH, message);
            case 409 -> new BeltException.Conflict(EngineProblem.CONFLICT, message);
            case 500, 502, 503 -> new BeltException.OperationFailed(EngineProblem.FAILED, message);
            default -> new BeltException.InvalidInput(EngineProblem.REFUSED, message);
        };
    }

    private BeltException broken(String method, String path, Exception cause)
            throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException(method + " " + path);
        }
        Throwable root = cause;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return unreachable(String.valueOf(root.getMessage()), cause);
    }

    private BeltException unreachable(String detail, Exception cause) {
        return new BeltException.Unreachable(
                        EngineProblem.UNREACHABLE,
                        "the engine at " + socket + " is not responding",
                        cause)
                .withDetail(detail);
    }

    static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        try {
            http.close();
        } catch (IOException e) {
            return; // only connections were left to close
        }
    }
}
