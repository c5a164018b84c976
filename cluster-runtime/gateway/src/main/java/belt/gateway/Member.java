package belt.gateway;

import belt.core.json.JsonObject;
import belt.http.relay.Engine;
import belt.http.relay.RemoteEngine;
import belt.http.server.ApiVersion;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// An engine behind the gateway. While it is known to be silent, requests to it fail at once; {@link Fleet} tries it again.
final class Member {
    private static final Duration MAX_POLL_INTERVAL = Duration.ofSeconds(10);
    private static final Duration MAX_WORK = Duration.ofMinutes(10);

    /// What an engine says of itself.
    ///
    /// @param version as people write it
    record Identity(String name, String id, String version, ApiVersion oldest, ApiVersion newest) {}

    /// The engine answered with an error.
    static final class Refusal extends IOException {
        private static final long serialVersionUID = 1;
        private final int status;

        Refusal(int status, String message) {
            super(message);
            this.status = status;
        }

        int status() {
            return status;
        }
    }

    private final EngineAddress address;
    private final RemoteEngine engine;
    private volatile @Nullable Identity identity;
    private volatile @Nullable String trouble;
    private volatile boolean nameTaken;

    Member(EngineAddress address) {
        this.address = address;
        this.engine =
                new RemoteEngine(
                        InetSocketAddress.createUnresolved(address.host(), address.port()),
                        address.tls());
    }

    EngineAddress address() {
        return address;
    }

    /// The node's name. The engine's address stands for it before it has answered for the first time, and where another
    /// node has the name.
    String name() {
        Identity known = identity;
        return !address.name().isEmpty()
                ? address.name()
                : known == null || nameTaken ? address.toString() : known.name();
    }

    /// Notes whether another node has its name.
    void nameTaken(boolean taken) {
        nameTaken = taken;
    }

    /// The engine's id; empty before it has answered for the first time.
    String id() {
        Identity known = identity;
        return known == null ? "" : known.id();
    }

    /// The engine's version; empty before it has answered for the first time.
    String version() {
        Identity known = identity;
        return known == null ? "" : known.version();
    }

    /// Why it is not asked at the moment.
    Optional<String> trouble() {
        return Optional.ofNullable(trouble);
    }

    /// The node's address as a number, where its ports are reachable.
    String ip() {
        try {
            return InetAddress.getByName(address.host()).getHostAddress();
        } catch (UnknownHostException _) {
            return "0.0.0.0";
        }
    }

    /// Asks who it is, also while it is silent; afterwards it counts as present again.
    void identify() throws IOException {
        try {
            JsonObject version = JsonObject.parse(body(send("GET", "/version", Map.of(), null)));
            JsonObject info = JsonObject.parse(body(send("GET", "/info", Map.of(), null)));
            identity =
                    new Identity(
                            info.text("Name"),
                            info.text("ID"),
                            version.text("Version"),
                            ApiVersion.parse(version.text("MinAPIVersion")).orElse(ApiVersion.MIN),
                            ApiVersion.parse(version.text("ApiVersion")).orElse(ApiVersion.MIN));
            trouble = null;
        } catch (Refusal e) {
            trouble = "rejected the request: " + e.getMessage();
            throw e;
        }
    }

    /// Whether it has answered at least once.
    boolean isKnown() {
        return identity != null;
    }

    /// For requests that stream.
    ///
    /// @throws IOException if it is known to be silent
    RemoteEngine engine() throws IOException {
        requirePresence();
        return engine;
    }

    /// A path with the API version nearest to the client's that the engine speaks.
    String target(ApiVersion client, String path) {
        Identity known = identity;
        ApiVersion version = client;
        if (known != null) {
            version = ApiVersion.min(client, known.newest());
            version = version.compareTo(known.oldest()) < 0 ? known.oldest() : version;
        }
        return "/v" + version + path;
    }

    /// Sends a request and returns the answer's body.
    ///
    /// @throws Refusal if it is an error
    byte[] ask(String method, String target, Map<String, String> headers, byte @Nullable [] body)
            throws IOException {
        requirePresence();
        return body(send(method, target, headers, body));
    }

    byte[] get(String target) throws IOException {
        return ask("GET", target, Map.of(), null);
    }

    private void requirePresence() throws IOException {
        String known = trouble;
        if (known != null) {
            throw new IOException(known);
        }
    }

    private Engine.Answer send(
            String method, String target, Map<String, String> headers, byte @Nullable [] body)
            throws IOException {
        try {
            Duration limit = method.equals("GET") ? MAX_POLL_INTERVAL : MAX_WORK;
            return engine.ask(method, target, headers, body, limit);
        } catch (IOException e) {
            if (!Thread.currentThread().isInterrupted()) {
                failed(e);
            }
            throw e;
        }
    }

    /// Notes that the engine could not be reached.
    void failed(IOException e) {
        trouble = "is not responding: " + e.getMessage();
    }

    private static byte[] body(Engine.Answer answer) throws Refusal {
        byte[] bytes = answer.bytes();
        if (answer.status() >= 400) {
            throw new Refusal(answer.status(), message(bytes));
        }
        return bytes;
    }

    /// The text of an error.
    static String message(byte[] json) {
        try {
            String message = JsonObject.parse(json).text("message");
            return message.isEmpty() ? new String(json, StandardCharsets.UTF_8).strip() : message;
        } catch (IOException _) {
            return new String(json, StandardCharsets.UTF_8).strip();
        }
    }

    void close() {
        engine.close();
    }
}
