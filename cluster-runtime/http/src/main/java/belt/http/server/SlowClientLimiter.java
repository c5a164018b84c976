package belt.http.server;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.jetty.http.HttpParser;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.internal.HttpConnection;

/// Bounds the connections on which the server waits for the client: idle ones, and those in a handshake, a head or a
/// body. Beyond the limit the slowest are closed. To stop accepting instead would let slow clients lock out all others.
final class SlowClientLimiter implements Connection.Listener {
    /// Connections are counted after this many were opened, so that opening one costs nothing.
    private static final int BATCH = 64;

    /// Credit for a new connection, which has had no time to send anything.
    private static final int FIRST_BYTES = 1_000;

    private record Waiting(EndPoint endPoint, double bytesPerMilli) {}

    private final Server server;
    private final int limit;
    private final AtomicInteger opened = new AtomicInteger();

    SlowClientLimiter(Server server, int limit) {
        this.server = server;
        this.limit = limit;
    }

    /// One connection for each 256 KiB of heap, because a TLS handshake holds about 50 kB.
    static int limitOfHeap(long heapBytes) {
        return Math.clamp(heapBytes >> 18, 256, 2_048);
    }

    @Override
    public void onOpened(Connection connection) {
        if (opened.incrementAndGet() % BATCH == 0) {
            closeSlowest();
        }
    }

    private void closeSlowest() {
        long now = System.currentTimeMillis();
        var waiting = new ArrayList<Waiting>();
        for (Connector connector : server.getConnectors()) {
            for (EndPoint endPoint : connector.getConnectedEndPoints()) {
                Connection connection = endPoint.getConnection();
                if (connection instanceof SslConnection tls) {
                    connection = tls.getSslEndPoint().getConnection();
                }
                if (connection instanceof HttpConnection http && awaitsClient(http.getParser())) {
                    double age = Math.max(1, now - endPoint.getCreatedTimeStamp());
                    waiting.add(new Waiting(endPoint, (http.getBytesIn() + FIRST_BYTES) / age));
                }
            }
        }
        waiting.stream()
                .sorted(Comparator.comparingDouble(Waiting::bytesPerMilli))
                .limit(Math.max(0, waiting.size() - limit))
                .forEach(each -> each.endPoint().close());
    }

    private static boolean awaitsClient(HttpParser parser) {
        return parser.inHeaderState() || parser.inContentState();
    }
}
