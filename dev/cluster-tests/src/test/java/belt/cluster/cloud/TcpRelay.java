package belt.cluster.cloud;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;

/// Forwards the connections of a listener in another network namespace to a server in this process's namespace.
final class TcpRelay implements AutoCloseable {
    private final ServerSocket listener;
    private final URI target;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    private TcpRelay(ServerSocket listener, URI target) {
        this.listener = listener;
        this.target = target;
    }

    static TcpRelay start(ServerSocket listener, URI target) {
        var relay = new TcpRelay(listener, target);
        relay.threads.execute(relay::accept);
        return relay;
    }

    private void accept() {
        try (listener) {
            while (true) {
                Socket client = listener.accept();
                threads.execute(() -> forward(client));
            }
        } catch (IOException | RejectedExecutionException _) {
            // the relay was closed
        }
    }

    private void forward(Socket client) {
        try (client;
                var server = new Socket(target.getHost(), target.getPort())) {
            threads.execute(() -> copy(client, server));
            copy(server, client);
        } catch (IOException | RejectedExecutionException _) {
            // the client sees a closed connection
        }
    }

    private static void copy(Socket from, Socket to) {
        try (to) {
            to.setTcpNoDelay(true);
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException _) {
            // closing the socket ends the other direction too
        }
    }

    /// Interrupting a virtual thread closes the socket on which it waits.
    @Override
    public void close() {
        threads.shutdownNow();
        threads.close();
    }
}
