package belt.overlay.diagnosis;

import belt.core.Deadline;
import belt.net.probe.PayloadExchange;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.ServerSocketChannel;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Answers test requests on a listening socket until it is closed. The connections are guarded by its monitor.
final class RequestListener implements AutoCloseable {
    static final int MAX_CONNECTIONS = 512;

    private static final Logger LOG = LoggerFactory.getLogger(RequestListener.class);

    private final ServerSocketChannel server;
    private final List<Socket> connections = new ArrayList<>();

    RequestListener(ServerSocketChannel server) {
        this.server = server;
    }

    void start(int port, PayloadExchange exchange, Deadline end) throws IOException {
        server.bind(new InetSocketAddress(port), MAX_CONNECTIONS);
        Thread.startVirtualThread(() -> {
            try {
                while (server.isOpen()) {
                    serve(server.accept().socket(), exchange, end);
                }
            } catch (IOException e) {
                LOG.trace("the listener for test requests has ended", e);
            }
        });
    }

    private synchronized void serve(Socket socket, PayloadExchange exchange, Deadline end)
            throws IOException {
        if (!server.isOpen() || connections.size() >= MAX_CONNECTIONS) {
            socket.close();
            return;
        }
        connections.add(socket);
        Thread.startVirtualThread(() -> {
            try {
                exchange.respond(socket, end);
            } catch (IOException e) {
                LOG.trace("a test request failed", e); // its client reports that
            }
        });
    }

    @Override
    public synchronized void close() throws IOException {
        server.close();
        for (Socket each : connections) {
            each.close();
        }
    }
}
