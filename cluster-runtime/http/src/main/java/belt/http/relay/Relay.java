package belt.http.relay;

import belt.core.OutputEnd;
import belt.http.server.Exchange;
import belt.spec.ApiError;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpHeaders;
import org.apache.hc.core5.http.HttpResponse;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.HttpStream;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;

/// Forwards one request to another server and streams its response back.
final class Relay {
    /// Provides connections.
    interface Dialer {
        /// Opens a new connection.
        ///
        /// @throws ApiError if the server does not respond, to be sent to the client
        /// @throws IOException likewise, for the caller: the request can be sent to another server
        Upstream dial() throws IOException;

        /// A pooled connection, which may be stale; or null.
        @Nullable Upstream idle();

        /// Returns a connection that can be reused.
        void giveBack(Upstream upstream);
    }

    private static final Set<String> OURS =
            Set.of("api-version", "docker-experimental", "ostype", "server", "date");
    private static final Set<HttpHeader> HOP_BY_HOP =
            Set.of(
                    HttpHeader.CONNECTION,
                    HttpHeader.KEEP_ALIVE,
                    HttpHeader.TRANSFER_ENCODING,
                    HttpHeader.UPGRADE,
                    HttpHeader.TRAILER);

    private final Exchange exchange;
    private final Dialer dialer;
    private final RequestHead head;
    private final RequestBody body;
    private final boolean repeatable;
    private volatile boolean clientGone;
    private boolean confirmsEnd;
    private HijackRelay.Ending ending = HijackRelay.Ending.EMPTY;
    private Call.Part out;
    private @Nullable String streamType;
    private @Nullable BooleanSupplier expected;

    Relay(Exchange exchange, Dialer dialer, String target, @Nullable ByteBuffer replacement) {
        this.exchange = exchange;
        this.dialer = dialer;
        this.out = exchange::write;
        this.body = new RequestBody(exchange.request(), replacement);
        this.head =
                new RequestHead(exchange.method(), target).copy(exchange.request().getHeaders());
        body.announce(head);
        this.repeatable = body.isEmpty() && (is("GET") || is("HEAD"));
    }

    private boolean is(String method) {
        return method.equals(exchange.method());
    }

    /// Adds a header to the request.
    Relay with(String name, String value) {
        head.header(name, value);
        return this;
    }

    /// Overrides the Content-Type of a streamed response.
    void called(String type) {
        streamType = type;
    }

    /// Replaces the way in which the body of the response is written to the client.
    Relay writingTo(Call.Part writer) {
        out = writer;
        return this;
    }

    /// Confirms the end of a hijacked stream if the client asks for it. Only the relay next to the engine can.
    Relay confirmingEnd(HijackRelay.Ending with) {
        ending = with;
        confirmsEnd = exchange.header(OutputEnd.HEADER) != null;
        return this;
    }

    /// Waits for the head of the response only while the condition holds. A request that can be repeated then ends with
    /// {@link Unanswered}, as it does if the server breaks off.
    Relay waitingWhile(BooleanSupplier condition) {
        expected = condition;
        return this;
    }

    /// The server did not answer a request that changes nothing.
    static final class Unanswered extends IOException {
        private Unanswered(IOException cause) {
            super(cause.getMessage(), cause);
        }
    }

    void run() throws IOException, InterruptedException {
        exchange.mayBeSilent();
        Upstream idle = repeatable ? dialer.idle() : null;
        if (idle == null || !answered(idle, true)) {
            answered(dialer.dial(), false);
        }
    }

    /// @return false if the connection was stale, so that the request was not processed
    private boolean answered(Upstream upstream, boolean mayBeStale)
            throws IOException, InterruptedException {
        var call = new Call(upstream, head);
        boolean keep = false;
        try {
            HttpResponse response;
            try (Watchdog _ = expected == null ? null : new Watchdog(upstream, expected)) {
                call.sendHead();
                body.send(call, () -> exchange.whenClientGone(() -> hangUp(upstream)));
                response = call.readHead();
            } catch (IOException e) {
                if (mayBeStale
                        && !call.anyByte()
                        && (expected == null || expected.getAsBoolean())) {
                    return false;
                }
                throw broken(e);
            }
            keep = copy(upstream, call, response);
        } finally {
            body.stop();
            if (!keep) {
                upstream.abandon();
            }
        }
        return true;
    }

    private IOException broken(IOException cause) {
        if (clientGone) {
            return cause;
        }
        if (repeatable && expected != null) {
            return new Unanswered(cause);
        }
        throw new ApiError(
                502,
                "the connection to the engine or the leader was lost; the request may or may not have taken effect: "
                        + cause.getMessage());
    }

    /// The server sees the same disconnect as if the client were connected to it directly, and reacts.
    private void hangUp(Upstream upstream) {
        clientGone = true;
        try {
            upstream.shutdownOutput();
        } catch (IOException e) {
            upstream.abandon();
        }
    }

    /// @return whether the connection stays open: pooled, or as a hijacked stream
    private boolean copy(Upstream upstream, Call call, HttpResponse response)
            throws IOException, InterruptedException {
        if (isHijack(response)) {
            hijack(upstream, call, response);
            return true;
        }
        exchange.response().setStatus(response.getCode());
        copyHeaders(response);
        if (!response.containsHeader(HttpHeaders.CONTENT_LENGTH)) {
            exchange.beginChunks(); // sends the head even if the log is silent
        }
        call.readBody(response, out);
        body.stop();
        exchange.finish();
        if (repeatable && call.reusable(response) && !clientGone) {
            dialer.giveBack(upstream);
            return true;
        }
        return false;
    }

    private void copyHeaders(HttpResponse response) {
        HttpFields.Mutable headers = exchange.response().getHeaders();
        for (Header header : response.getHeaders()) {
            var field = new HttpField(header.getName(), header.getValue());
            if (isEndToEnd(field)) {
                headers.add(field);
            }
        }
        if (streamType != null && (response.getCode() == 200 || response.getCode() == 101)) {
            headers.put(HttpHeader.CONTENT_TYPE, streamType);
        }
    }

    private static boolean isEndToEnd(HttpField field) {
        HttpHeader known = field.getHeader(); // null for headers without a constant in Jetty
        return (known == null || !HOP_BY_HOP.contains(known))
                && !OURS.contains(field.getLowerCaseName());
    }

    private boolean isHijack(HttpResponse response) {
        if (response.getCode() == 101) {
            return true;
        }
        Header type = response.getFirstHeader(HttpHeaders.CONTENT_TYPE);
        return response.getCode() == 200
                && is("POST")
                && type != null
                && type.getValue().startsWith("application/vnd.docker.")
                && !response.containsHeader(HttpHeaders.CONTENT_LENGTH)
                && !response.containsHeader(HttpHeaders.TRANSFER_ENCODING);
    }

    private void hijack(Upstream upstream, Call call, HttpResponse response)
            throws IOException, InterruptedException {
        body.stop();
        Request request = exchange.request();
        exchange.response().setStatus(response.getCode());
        copyHeaders(response); // a WebSocket client needs Sec-WebSocket-Accept
        if (confirmsEnd) {
            exchange.with(OutputEnd.HEADER, "1");
        }
        if (response.getCode() == 101) {
            Header protocol = response.getFirstHeader(HttpHeaders.UPGRADE);
            exchange.with("Upgrade", protocol == null ? "tcp" : protocol.getValue())
                    .with("Connection", "Upgrade");
        } else {
            exchange.with("Connection", "close");
            exchange.write(null); // else Jetty would add a Content-Length
        }
        var connection = request.getConnectionMetaData();
        request.setAttribute(
                HttpStream.UPGRADE_CONNECTION_ATTRIBUTE,
                new HijackRelay(
                        connection.getConnection().getEndPoint(),
                        connection.getConnector().getExecutor(),
                        upstream,
                        call.takeRest(),
                        confirmsEnd
                                ? HijackRelay.Content.CONFIRMED_PROCESS
                                : HijackRelay.Content.PROCESS,
                        ending));
        exchange.finish();
    }
}
