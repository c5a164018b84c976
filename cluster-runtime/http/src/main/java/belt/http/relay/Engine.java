package belt.http.relay;

import belt.core.json.JsonObject;
import belt.http.server.ApiVersion;
import belt.spec.ApiError;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.apache.hc.core5.http.HttpResponse;
import org.eclipse.jetty.util.BufferUtil;
import org.jspecify.annotations.Nullable;

/// The container engine of this node, at its Unix socket. It may be missing or stopped, and its version may change at
/// any time.
public final class Engine {
    private static final Duration VERSION_KEPT = Duration.ofSeconds(30);
    private static final int IDLE_CONNECTIONS = 4;
    private static final int ANSWER_LIMIT_BYTES = 64 << 20;

    /// The API versions that an engine supports, both inclusive.
    record Range(ApiVersion oldest, ApiVersion newest) {
        /// The API version for a forwarded client request. Newer engines reject older clients' versions; such clients
        /// can handle the responses of the engine's oldest version.
        ApiVersion nearest(ApiVersion client) {
            ApiVersion known = ApiVersion.min(client, newest);
            return known.compareTo(oldest) < 0 ? oldest : known;
        }
    }

    private record Known(Range versions, long atNanos) {}

    private final @Nullable Path socket;
    private final ConcurrentLinkedDeque<Upstream> idle = new ConcurrentLinkedDeque<>();
    private volatile @Nullable Known known;

    /// The engine's response to a request of beltd.
    ///
    /// @param body empty if the engine sent none
    public record Answer(int status, ByteBuffer body) {
        /// The unchanged body.
        public byte[] bytes() {
            return BufferUtil.toArray(body);
        }

        /// The body as a JSON value.
        public @Nullable Object value() throws IOException {
            return JsonObject.parseAny(bytes());
        }

        /// The body as a JSON object; an empty one for another value.
        public JsonObject json() throws IOException {
            return value() instanceof Map<?, ?> map ? JsonObject.of(map) : JsonObject.empty();
        }

        /// The body as a list of JSON objects; an empty one for another value.
        public List<JsonObject> objects() throws IOException {
            return JsonObject.objectsIn(value());
        }
    }

    private Engine(@Nullable Path socket) {
        this.socket = socket;
    }

    /// The engine at a socket, whether it runs now or not.
    public static Engine at(Path socket) {
        return new Engine(socket);
    }

    /// A node without an engine.
    public static Engine none() {
        return new Engine(null);
    }

    /// The API versions that the engine supports; updated regularly, since engines may be upgraded while beltd runs.
    ///
    /// @throws ApiError 503 if there is no engine or it does not run
    Range versions() throws IOException {
        Known last = known;
        if (last != null && System.nanoTime() - last.atNanos() < VERSION_KEPT.toNanos()) {
            return last.versions();
        }
        Answer answer = get("/version");
        JsonObject json = answer.json();
        Range versions = new Range(version(json, "MinAPIVersion"), version(json, "ApiVersion"));
        known = new Known(versions, System.nanoTime());
        return versions;
    }

    private static ApiVersion version(JsonObject document, String member) {
        return ApiVersion.parse(document.text(member)).orElse(ApiVersion.MIN);
    }

    /// Sends a GET for a path without an API version, and holds the response in memory.
    ///
    /// @throws ApiError 503 if there is no engine or it does not run
    public Answer get(String target) throws IOException {
        return ask("GET", target, null);
    }

    /// Sends a request, with a JSON body or none, and holds the response in memory.
    ///
    /// @throws ApiError 503 if there is no engine or it does not run
    Answer ask(String method, String target, @Nullable ByteBuffer body) throws IOException {
        return ask(connect(), new RequestHead(method, target), body);
    }

    /// Sends a POST without a body, and holds the response in memory.
    ///
    /// @throws ApiError 503 if there is no engine or it does not run
    public Answer post(String target) throws IOException {
        return ask("POST", target, null);
    }

    /// As {@link #post}, for a DELETE.
    public Answer delete(String target) throws IOException {
        return ask("DELETE", target, null);
    }

    /// Sends one request over a connection, and closes it.
    static Answer ask(Upstream upstream, RequestHead head, @Nullable ByteBuffer body)
            throws IOException {
        try {
            head.header("Connection", "close");
            if (body != null) {
                head.header("Content-Type", "application/json")
                        .header("Content-Length", Integer.toString(body.remaining()));
            }
            var call = new Call(upstream, head);
            call.sendHead();
            if (body != null) {
                call.send(body);
            }
            HttpResponse response = call.readHead();
            ByteArrayOutputStream answer = new ByteArrayOutputStream();
            call.readBody(
                    response,
                    part -> {
                        if (answer.size() + part.remaining() > ANSWER_LIMIT_BYTES) {
                            throw new IOException("the engine's response is too long");
                        }
                        answer.writeBytes(BufferUtil.toArray(part));
                    });
            return new Answer(response.getCode(), ByteBuffer.wrap(answer.toByteArray()));
        } finally {
            upstream.abandon();
        }
    }

    /// Receives one line of a response, including its line feed.
    @FunctionalInterface
    public interface Line {
        void accept(byte[] line) throws IOException;
    }

    /// Sends a GET whose response consists of lines, and passes on each complete line as it arrives, until the response
    /// ends or the calling thread is interrupted.
    ///
    /// @throws ApiError 503 if there is no engine or it does not run; 502 if it returns an error
    public void lines(String target, Line each) throws IOException {
        Upstream upstream = connect();
        try {
            var call =
                    new Call(
                            upstream, new RequestHead("GET", target).header("Connection", "close"));
            call.sendHead();
            HttpResponse response = call.readHead();
            if (response.getCode() != 200) {
                throw new ApiError(502, "the engine returned status " + response.getCode());
            }
            call.readLines(response, each);
        } finally {
            upstream.abandon();
        }
    }

    /// Like {@link #get}, but empty if there is no engine, or its response is an error.
    public Optional<JsonObject> find(String target) {
        return findValue(target)
                .map(value ->
                        value instanceof Map<?, ?> map ? JsonObject.of(map) : JsonObject.empty());
    }

    /// Like {@link #find}, for a list.
    public List<JsonObject> list(String target) {
        return JsonObject.objectsIn(findValue(target).orElse(null));
    }

    private Optional<Object> findValue(String target) {
        if (socket == null) {
            return Optional.empty();
        }
        try {
            Answer answer = get(target);
            return answer.status() == 200 ? Optional.ofNullable(answer.value()) : Optional.empty();
        } catch (IOException | ApiError e) {
            return Optional.empty();
        }
    }

    /// Whether an engine is configured on this node.
    public boolean isConfigured() {
        return socket != null;
    }

    Upstream connect() {
        if (socket == null) {
            throw ApiError.unavailable(
                    "this node has no container engine: engine-socket is not set in beltd.yaml");
        }
        try {
            return UnixUpstream.connect(socket);
        } catch (IOException e) {
            known = null;
            throw ApiError.unavailable(
                    "the container engine of this node is not responding on "
                            + socket
                            + ": "
                            + e.getMessage());
        }
    }

    /// An idle connection, or null.
    @Nullable Upstream idleConnection() {
        return idle.pollFirst();
    }

    void giveBack(Upstream upstream) {
        if (idle.size() < IDLE_CONNECTIONS) {
            idle.offerFirst(upstream);
        } else {
            upstream.abandon();
        }
    }

    /// Closes idle connections.
    public void close() {
        for (Upstream one = idle.poll(); one != null; one = idle.poll()) {
            one.abandon();
        }
    }
}
