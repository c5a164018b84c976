package belt.cli.fake;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/// Forwards TCP connections to another port of the same address, and counts the bytes in both directions.
public final class CountingRelay implements AutoCloseable {
    private final ServerSocket server;
    private final AtomicLong bytes = new AtomicLong();
    private volatile CompletableFuture<Void> running = CompletableFuture.completedFuture(null);

    public CountingRelay(String address, int targetPort) throws IOException {
        server = new ServerSocket(0, 50, InetAddress.ofLiteral(address));
        Thread.ofVirtual().start(() -> accept(targetPort));
    }

    public int port() {
        return server.getLocalPort();
    }

    public long bytesDuring(Runnable action) {
        long before = bytes.get();
        action.run();
        return bytes.get() - before;
    }

    /// Holds all bytes back, like a target whose process is suspended.
    public void suspend() {
        running = new CompletableFuture<>();
    }

    public void resume() {
        running.complete(null);
    }

    private void accept(int targetPort) {
        try {
            while (true) {
                Socket client = server.accept();
                var target = new Socket(server.getInetAddress(), targetPort);
                Thread.ofVirtual().start(() -> copy(client, target));
                Thread.ofVirtual().start(() -> copy(target, client));
            }
        } catch (IOException _) {
            // The relay was closed.
        }
    }

    private void copy(Socket from, Socket to) {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            byte[] buffer = new byte[16 << 10];
            for (int count;
                    (count = from.getInputStream().read(buffer)) > 0 && !server.isClosed(); ) {
                running.join();
                bytes.addAndGet(count);
                to.getOutputStream().write(buffer, 0, count);
            }
        } catch (IOException _) {
            // One side has disconnected.
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        resume();
    }
}
