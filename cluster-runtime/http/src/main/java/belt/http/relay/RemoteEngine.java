package belt.http.relay;

import belt.http.server.ClientRights;
import belt.http.server.Exchange;
import belt.spec.ApiError;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedDeque;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.apache.hc.core5.http.HttpResponse;
import org.jspecify.annotations.Nullable;

/// The Docker API of another machine. A request is sent over TLS with this side's certificate, and only to a server whose
/// certificate is for the address; without certificates in the clear.
public final class RemoteEngine {
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(2);
    private static final int IDLE_CONNECTIONS = 4;
    private static final int CHUNK_BYTES = 32_768;

    private final InetSocketAddress address;
    private final @Nullable SSLContext tls;
    private final ConcurrentLinkedDeque<Upstream> idle = new ConcurrentLinkedDeque<>();

    /// The server cannot be reached: nothing was sent to it.
    public static final class Silent extends IOException {
        private static final long serialVersionUID = 1;

        private Silent(IOException cause) {
            super(String.valueOf(cause.getMessage()), cause);
        }
    }

    /// @param address resolved at each connection if it has a name
    /// @param tls null for connections in the clear
    public RemoteEngine(InetSocketAddress address, @Nullable SSLContext tls) {
        this.address = address;
        this.tls = tls;
    }

    /// Sends a request and holds the response in memory.
    ///
    /// @param target path and query
    /// @param headers in addition to those of the connection and the body
    /// @param body JSON, or null for none
    /// @param limit how long the server may be silent
    /// @throws Silent if the server cannot be reached
    public Engine.Answer ask(
            String method,
            String target,
            Map<String, String> headers,
            byte @Nullable [] body,
            Duration limit)
            throws IOException {
        RequestHead head = head(method, target, headers);
        return Engine.ask(
                dial().waitingAtMost(limit), head, body == null ? null : ByteBuffer.wrap(body));
    }

    /// Sends a request and passes on each line of the response as it arrives, until it ends or the calling thread is
    /// interrupted.
    ///
    /// @param body copied to the server on its own thread; null for none
    /// @return the status; the lines of an error are its JSON
    /// @throws Silent if the server cannot be reached
    public int lines(
            String method,
            String target,
            Map<String, String> headers,
            @Nullable InputStream body,
            Engine.Line each)
            throws IOException {
        Upstream upstream = dial();
        Thread sender = null;
        try {
            RequestHead head = head(method, target, headers).header("Connection", "close");
            if (body != null) {
                head.header("Transfer-Encoding", "chunked");
            }
            var call = new Call(upstream, head);
            call.sendHead();
            if (body != null) {
                sender = Thread.ofVirtual().name("engine-body").start(() -> copy(body, call));
            }
            HttpResponse response = call.readHead();
            byte[] rest = call.readLines(response, each);
            if (rest.length > 0) {
                each.accept(rest);
            }
            return response.getCode();
        } finally {
            upstream.abandon();
            if (sender != null) {
                sender.interrupt();
            }
        }
    }

    private static void copy(InputStream body, Call to) {
        byte[] chunk = new byte[CHUNK_BYTES];
        try {
            for (int count = body.read(chunk); count >= 0; count = body.read(chunk)) {
                to.send(ByteBuffer.wrap(chunk, 0, count));
            }
            to.endBody();
        } catch (IOException e) {
            to.abandon(); // a body that broke off must not look complete
        } catch (RuntimeException e) {
            to.abandon(); // the server would wait for the rest
            throw e;
        }
    }

    /// Forwards a request and streams its response back, also of a connection that is upgraded.
    ///
    /// @param target path and query
    /// @throws ApiError 502 if the server breaks off
    /// @throws Silent if the server cannot be reached; the request can then be sent to another
    public void forward(Exchange exchange, String target) throws IOException, InterruptedException {
        byte[] read = exchange.bodyRead();
        new Relay(exchange, new Connections(), target, read == null ? null : ByteBuffer.wrap(read))
                .with(ClientRights.ROLE, ClientRights.role(exchange).toString())
                .run();
    }

    private static RequestHead head(String method, String target, Map<String, String> headers) {
        RequestHead head = new RequestHead(method, target);
        headers.forEach(head::header);
        return head;
    }

    private TcpUpstream dial() throws Silent {
        try {
            InetSocketAddress to =
                    address.isUnresolved()
                            ? new InetSocketAddress(address.getHostString(), address.getPort())
                            : address;
            if (tls == null) {
                return TcpUpstream.connectInTheClear(to, CONNECT_LIMIT);
            }
            SSLParameters parameters = new SSLParameters();
            parameters.setProtocols(new String[] {"TLSv1.3", "TLSv1.2"}); // old engines
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            return TcpUpstream.connect(to, tls, parameters, CONNECT_LIMIT);
        } catch (IOException e) {
            throw new Silent(e);
        }
    }

    /// Closes idle connections.
    public void close() {
        for (Upstream one = idle.poll(); one != null; one = idle.poll()) {
            one.abandon();
        }
    }

    private final class Connections implements Relay.Dialer {
        @Override
        public Upstream dial() throws Silent {
            return RemoteEngine.this.dial();
        }

        @Override
        public @Nullable Upstream idle() {
            return idle.pollFirst();
        }

        @Override
        public void giveBack(Upstream upstream) {
            if (idle.size() < IDLE_CONNECTIONS) {
                idle.offerFirst(upstream);
            } else {
                upstream.abandon();
            }
        }
    }
}
