package belt.client;

import belt.client.link.Connection;
import belt.client.link.Link;
import belt.client.link.Patience;
import belt.client.link.Route;
import belt.client.link.TcpTunnel;
import belt.client.link.Upload;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.OutputEnd;
import belt.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.PKIXReason;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/// Requests to one node's API. Connections are reused; several threads may send requests concurrently, each on its own
/// connection. The lock guards only the idle connections and is not held during I/O.
final class Wire implements AutoCloseable {
    /// A response that was read completely.
    static final class Reply {
        private final Connection.Answer answer;
        private final byte[] body;

        Reply(Connection.Answer answer, byte[] body) {
            this.answer = answer;
            this.body = body;
        }

        /// A header's value; empty if it is missing.
        String header(String name) {
            return answer.header(name);
        }

        byte[] body() {
            return body;
        }

        int status() {
            return answer.status();
        }

        /// @throws BeltException if this is an error
        Reply orThrow(String place) {
            if (status() >= 300) { // no manager redirects
                throw ApiFailure.of(status(), body, place);
            }
            return this;
        }
    }

    private record Idle(Connection connection, Deadline until) {}

    static final Map<String, String> COMPRESSED = Map.of("Accept-Encoding", "deflate");

    private static final int MAX_MANAGERS = 3;
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(15);

    private static final Duration RECENT = Duration.ofSeconds(1);

    private final Credentials credentials;
    private final InetSocketAddress address;
    private final Route route;
    private final Patience usual;
    private final String command;
    private final Deque<Idle> idle;

    /// Until when the node's last response shows that it works.
    private final AtomicReference<Deadline> responsive;

    private final @Nullable Supplier<Wire> manager;

    /// @param command sent with changes, for the cluster's history; empty for none
    Wire(
            Credentials credentials,
            String host,
            int port,
            Route route,
            Patience usual,
            String command) {
        this.route = route;
        this.command = URLEncoder.encode(command, StandardCharsets.UTF_8);
        this.credentials = credentials;
        this.address = new InetSocketAddress(host, port);
        this.usual = usual;
        this.idle = new ArrayDeque<>();
        this.responsive = new AtomicReference<>(Deadline.in(Duration.ZERO));
        this.manager = null;
    }

    /// The same connections.
    ///
    /// @param manager gets the requests that this node refuses because it is no manager any more
    Wire(Wire node, Supplier<Wire> manager) {
        this.credentials = node.credentials;
        this.address = node.address;
        this.route = node.route;
        this.usual = node.usual;
        this.command = node.command;
        this.idle = node.idle;
        this.responsive = node.responsive;
        this.manager = manager;
    }

    /// A refused request has changed nothing, so a change may be sent again too.
    private <T> T atAManager(Function<Wire, T> request) {
        Wire asked = this;
        for (int attempt = 1; ; attempt++) {
            try {
                T response = request.apply(asked);
                asked.noteResponse();
                return response;
            } catch (BeltException.Unreachable e) {
                asked.responsive.set(Deadline.in(Duration.ZERO));
                Supplier<Wire> next = asked.manager;
                if (next == null || attempt == MAX_MANAGERS || !ApiFailure.isNoManager(e)) {
                    throw e;
                }
                asked = next.get();
            }
        }
    }

    void noteResponse() {
        responsive.set(Deadline.in(RECENT));
    }

    Patience patience() {
        return usual;
    }

    boolean hasJustResponded() {
        return !Objects.requireNonNull(responsive.get()).passed();
    }

    Duration timeout() {
        return usual.timeout();
    }

    String place() {
        return address.getHostString() + ":" + address.getPort();
    }

    /// Sends a request, and returns the response unless it is an error.
    Reply ask(String method, String path, byte[] body) {
        return ask(method, path, body, Map.of());
    }

    Reply ask(String method, String path, byte[] body, Map<String, String> more) {
        return ask(method, path, body, more, usual);
    }

    Reply ask(
            String method, String path, byte[] body, Map<String, String> more, Patience patience) {
        return atAManager(node -> node.askHere(method, path, body, more, patience));
    }

    private Reply askHere(
            String method, String path, byte[] body, Map<String, String> more, Patience patience) {
        boolean question = method.equals("GET");
        Connection connection = question ? takeIdle() : takeAlive();
        if (connection != null) {
            try {
                return ask(connection, method, path, body, more, patience);
            } catch (IOException e) {
                connection.close();
                // a reused connection may have been closed meanwhile. A change may have been made
                // anyway, so it is not sent again
                if (!question || e instanceof SocketTimeoutException) {
                    throw lost(e);
                }
            }
        }
        Connection fresh = connect(patience);
        try {
            return ask(fresh, method, path, body, more, patience);
        } catch (IOException e) {
            fresh.close();
            throw lost(e);
        }
    }

    private Reply ask(
            Connection connection,
            String method,
            String path,
            byte[] body,
            Map<String, String> more,
            Patience patience)
            throws IOException {
        var headers = new HashMap<>(more);
        if (method.equals("GET")) {
            headers.putAll(COMPRESSED);
        } else if (!command.isEmpty()) {
            headers.put("X-Belt-Command", command);
        }
        Connection.Answer answer =
                connection.exchange(method, path, place(), body, patience, headers);
        byte[] bytes = answer.readBody();
        release(connection, answer.reusable());
        return new Reply(answer, bytes).orThrow(place());
    }

    /// Requests a list and passes on each object as it arrives. The request is never repeated after the first object.
    void forEach(String path, Consumer<JsonObject> action) {
        Started started = atAManager(node -> node.start(path));
        boolean reusable = false;
        try {
            JsonObject.forEach(started.answer().body(), action);
            started.answer().body().readAllBytes();
            reusable = started.answer().reusable();
        } catch (IOException e) {
            throw started.node().lost(e);
        } finally {
            started.node().release(started.connection(), reusable);
        }
    }

    /// A successful response whose body is unread.
    private record Started(Wire node, Connection connection, Connection.Answer answer) {}

    private Started start(String path) {
        for (Connection reused = takeIdle(); ; reused = null) {
            Connection connection = reused == null ? connect(usual) : reused;
            try {
                Connection.Answer answer =
                        connection.exchange("GET", path, place(), new byte[0], usual, Map.of());
                if (answer.status() < 300) {
                    return new Started(this, connection, answer);
                }
                byte[] error = answer.body().readAllBytes();
                release(connection, answer.reusable());
                throw ApiFailure.of(answer.status(), error, place());
            } catch (IOException e) {
                connection.close();
                if (reused == null || e instanceof SocketTimeoutException) {
                    throw lost(e);
                }
            }
        }
    }

    /// Requests an endless stream. Closing it ends the request.
    InputStream stream(String path) {
        return open(path).body();
    }

    /// As {@link #stream}, with the response's head.
    Connection.Answer open(String path) {
        return atAManager(node -> node.openHere(path));
    }

    private Connection.Answer openHere(String path) {
        Connection reused = takeIdle();
        if (reused != null) {
            try {
                return open(reused, "GET", path);
            } catch (SocketTimeoutException e) {
                throw lost(e);
            } catch (IOException _) {
                // The node has closed the idle connection.
            }
        }
        return openNew("GET", path);
    }

    /// As {@link #open}, on a new connection.
    Connection.Answer openNew(String method, String path) {
        try {
            return open(connect(usual), method, path);
        } catch (IOException e) {
            throw lost(e);
        }
    }

    private Connection.Answer open(Connection connection, String method, String path)
            throws IOException {
        try {
            Connection.Answer answer =
                    connection.exchange(method, path, place(), new byte[0], usual, Map.of());
            if (answer.status() >= 300) {
                throw ApiFailure.of(answer.status(), answer.body().readAllBytes(), place());
            }
            connection.waitForEver();
            return new Connection.Answer(
                    answer.head(), new OwningStream(answer, connection), answer.framed(), false);
        } catch (IOException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    /// @throws BeltException if the node does not answer
    ConnectionWatch watch() {
        Connection connection = connect(usual);
        try {
            return ConnectionWatch.start(connection, place(), usual);
        } catch (IOException e) {
            connection.close();
            throw lost(e);
        }
    }

    /// Sends a request that turns its connection into a byte stream.
    TcpTunnel upgrade(String path, byte[] body) {
        Connection connection = Objects.requireNonNullElseGet(takeAlive(), () -> connect(usual));
        try {
            Connection.Answer answer =
                    connection.exchange(
                            "POST",
                            path,
                            place(),
                            body,
                            usual,
                            Map.of(
                                    "Connection",
                                    "Upgrade",
                                    "Upgrade",
                                    "tcp",
                                    OutputEnd.HEADER,
                                    "1"));
            if (answer.status() == 101) {
                return connection.upgraded(answer);
            }
            try (connection) {
                throw ApiFailure.of(answer.status(), answer.body().readAllBytes(), place());
            }
        } catch (IOException e) {
            connection.close();
            throw lost(e);
        }
    }

    /// Opens a TLS session with another node inside an upgraded connection.
    Link relay(String path, String host) throws IOException {
        TcpTunnel tunnel = upgrade(path, new byte[0]);
        try {
            if (tunnel.link() instanceof TlsLink outer) {
                return outer.nest(host, usual);
            }
            throw new IOException("a relay needs a TLS connection to the manager");
        } catch (IOException | RuntimeException e) {
            tunnel.close();
            throw e;
        }
    }

    /// Sends a long body to a route that answers with its head at once, and passes on each line of the response.
    void upload(String path, Upload body, Map<String, String> more, Consumer<String> lines) {
        // A server closes a connection if it did not read the whole body, so only requests without
        // one share connections.
        boolean empty = body.equals(Upload.NOTHING);
        Connection connection =
                Objects.requireNonNullElseGet(empty ? takeAlive() : null, () -> connect(usual));
        boolean reusable = false;
        try {
            Connection.Answer answer =
                    empty
                            ? connection.exchange("POST", path, place(), new byte[0], usual, more)
                            : connection.upload(path, place(), body, usual, more);
            if (answer.status() >= 300) {
                throw ApiFailure.of(answer.status(), answer.body().readAllBytes(), place());
            }
            var reader =
                    new BufferedReader(
                            new InputStreamReader(answer.body(), StandardCharsets.UTF_8));
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                lines.accept(line);
            }
            reusable = empty && answer.reusable();
            noteResponse();
        } catch (IOException e) {
            throw lost(e);
        } finally {
            release(connection, reusable);
        }
    }

    /// Sends a long body to a route that responds after it has read the body.
    void put(String path, Upload body) {
        try (Connection connection = connect(usual)) {
            Connection.Answer answer = connection.put(path, place(), body, usual);
            if (answer.status() >= 300) {
                throw ApiFailure.of(answer.status(), answer.body().readAllBytes(), place());
            }
        } catch (IOException e) {
            throw lost(e);
        }
    }

    Connection connect(Patience patience) {
        try {
            return new Connection(
                    route.open(() -> TlsLink.open(credentials, route.locate(address), patience)));
        } catch (IOException e) {
            throw cannotConnect(e);
        }
    }

    private BeltException cannotConnect(IOException e) {
        boolean connected =
                !(e instanceof ConnectException
                        || e instanceof NoRouteToHostException
                        || e instanceof SocketTimeoutException);
        if (connected && credentials.hasExpired()) {
            return notLetIn(e);
        }
        String why =
                switch (e) {
                    case NoRouteToHostException _ -> "no route to the host";
                    case ConnectException refused
                            when String.valueOf(refused.getMessage()).contains("refused") ->
                            "connection refused";
                    default -> String.valueOf(e.getMessage());
                };
        if (e instanceof SSLException) {
            String trouble =
                    hasExpired(e)
                            ? "its certificate has expired"
                            : hasUnknownIssuer(e)
                                    ? "its certificate is from another CA; if the keys were rotated, ask the owner for a new cluster directory"
                                    : why;
            var failed =
                    new BeltException.Unreachable(
                            ClientProblem.TLS,
                            place() + ": the TLS handshake failed: " + trouble,
                            e);
            return hasExpired(e) ? failed.withRemedy("belt cert verify") : failed;
        }
        return new BeltException.Unreachable(ClientProblem.UNREACHABLE, place() + ": " + why, e);
    }

    private static boolean hasUnknownIssuer(Throwable e) {
        for (Throwable cause = e; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertPathValidatorException invalid) {
                return invalid.getReason() == PKIXReason.NO_TRUST_ANCHOR;
            }
        }
        return false;
    }

    private static boolean hasExpired(Throwable e) {
        Throwable cause = e;
        while (cause != null && !(cause instanceof CertificateExpiredException)) {
            cause = cause.getCause();
        }
        return cause != null;
    }

    BeltException lost(IOException e) {
        // with TLS 1.3 a server's refusal of the client certificate arrives with the first
        // response, or is lost when the server disconnects
        if (e instanceof SSLException || credentials.hasExpired()) {
            return notLetIn(e);
        }
        String why = String.valueOf(e.getMessage());
        return new BeltException.Unreachable(
                ClientProblem.CONNECTION_LOST, place() + ": " + why, e);
    }

    private BeltException notLetIn(IOException e) {
        String why =
                credentials.hasExpired()
                        ? "the operator's certificate expired on "
                                + credentials.certificate().getNotAfter().toInstant()
                        : String.valueOf(e.getMessage());
        return new BeltException.MissingCredentials(
                ClientProblem.NOT_LET_IN, place() + " denied access: " + why, e);
    }

    /// One that was idle for long is not used: its machine may have lost power since, and would never answer.
    @Nullable Connection takeIdle() {
        synchronized (idle) {
            while (!idle.isEmpty() && idle.getFirst().until().passed()) {
                idle.removeFirst().connection().close();
            }
            return idle.isEmpty() ? null : idle.removeLast().connection();
        }
    }

    /// An idle connection that the server has not closed, as far as can be detected.
    private @Nullable Connection takeAlive() {
        Connection connection = takeIdle();
        while (connection != null && connection.hasEnded()) {
            connection.close();
            connection = takeIdle();
        }
        return connection;
    }

    void release(Connection connection, boolean reusable) {
        if (!reusable) {
            connection.close();
            return;
        }
        synchronized (idle) {
            idle.add(new Idle(connection, Deadline.in(IDLE_TIMEOUT)));
        }
    }

    @Override
    public void close() {
        synchronized (idle) {
            idle.forEach(each -> each.connection().close());
            idle.clear();
        }
    }

    /// A body that closes its connection.
    private static final class OwningStream extends InputStream {
        private final Connection.Answer answer;
        private final Connection connection;

        OwningStream(Connection.Answer answer, Connection connection) {
            this.answer = answer;
            this.connection = connection;
        }

        @Override
        public int read() throws IOException {
            return confirmed(answer.body().read());
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            return confirmed(answer.body().read(bytes, offset, length));
        }

        private int confirmed(int result) throws EOFException {
            if (result < 0 && !answer.framed()) {
                throw new EOFException("the node did not confirm the end of its response");
            }
            return result;
        }

        @Override
        public void close() {
            connection.close();
        }
    }
}
