package belt.farm;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;

/// Serves each connection on a virtual thread, until the process ends.
final class TcpServer {
    @FunctionalInterface
    interface Handler {
        void serve(Socket client) throws IOException;
    }

    private TcpServer() {}

    static void start(InetSocketAddress address, Handler handler) throws IOException {
        var server = new ServerSocket(address.getPort(), 1024, address.getAddress());
        Thread.startVirtualThread(() -> {
            try (server) {
                while (true) {
                    Socket client = server.accept();
                    Thread.startVirtualThread(() -> serve(client, handler));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static void serve(Socket client, Handler handler) {
        try (client) {
            client.setTcpNoDelay(true);
            handler.serve(client);
        } catch (IOException _) {
            // The client has disconnected.
        }
    }
}
