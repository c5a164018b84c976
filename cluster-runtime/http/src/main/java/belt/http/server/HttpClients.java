package belt.http.server;

import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eclipse.jetty.http.HostPortHttpField;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.internal.HttpConnection;

/// HTTP/1.1 as Docker's engine accepts it: Debian's docker command of version 20.10 sends an empty `Host` on a Unix
/// socket when it asks for an upgrade, which Jetty rejects in every mode. Only a few connections may have long heads.
final class HttpClients extends HttpConnectionFactory {
    private static final HttpField HOST = new HostPortHttpField("docker");

    /// A connection keeps the buffer of its longest head.
    private static final int DEFAULT_HEAD_BYTES = 16 << 10;

    private final Semaphore longHeads;

    /// @param longHeads a permit for each connection that may have a head above the usual size
    HttpClients(HttpConfiguration configuration, Semaphore longHeads) {
        super(configuration);
        this.longHeads = longHeads;
    }

    @Override
    public Connection newConnection(Connector connector, EndPoint endPoint) {
        var connection = new AnyHost(getHttpConfiguration(), connector, endPoint);
        connection.setTransferEncodingChunkMaxLength(getTransferEncodingChunkMaxLength());
        return configure(connection, connector, endPoint);
    }

    private final class AnyHost extends HttpConnection {
        private final AtomicBoolean hasPermit = new AtomicBoolean();

        AnyHost(HttpConfiguration configuration, Connector connector, EndPoint endPoint) {
            super(configuration, connector, endPoint);
        }

        /// Jetty chooses the thread for a readable socket before it takes the callback. If a non-blocking one, such as
        /// {@link ClientWatch}, is withdrawn in between, this method is called on the selector's thread. A handler that blocked
        /// there would stop all connections of the listener.
        @Override
        public void onFillable() {
            if (!Thread.currentThread().isVirtual()) {
                Thread.ofVirtual().name("http-request").start(this::onFillable);
                return;
            }
            super.onFillable();
            limitHead();
        }

        private void limitHead() {
            if (getParser().getHeaderLength() <= DEFAULT_HEAD_BYTES || hasPermit.get()) {
                return;
            }
            if (!longHeads.tryAcquire()) {
                getEndPoint().close();
            } else if (hasPermit.getAndSet(true)) {
                longHeads.release();
            } else if (!getEndPoint().isOpen()) {
                releasePermit(); // onClose has run already
            }
        }

        @Override
        public void onClose(Throwable cause) {
            super.onClose(cause);
            releasePermit();
        }

        private void releasePermit() {
            if (hasPermit.getAndSet(false)) {
                longHeads.release();
            }
        }

        @Override
        protected RequestHandler newRequestHandler() {
            return new RequestHandler() {
                @Override
                public boolean headerComplete() {
                    limitHead();
                    return super.headerComplete();
                }

                @Override
                public void parsedHeader(HttpField field) {
                    String value = field.getValue();
                    boolean blank = value == null || value.isBlank();
                    super.parsedHeader(
                            blank && field.getHeader() == HttpHeader.HOST ? HOST : field);
                }
            };
        }
    }
}
