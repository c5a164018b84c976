package belt.cli.hosts;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;

/// A proxy in front of the nodes' API ports that counts a client's sequential round trips, including those of TCP and TLS. It assumes that
/// whatever the client sends depends on all that it has received, and delays the responses so that concurrent requests leave before the first
/// arrives. A busy machine can therefore only make the count too high.
public final class DistantLink implements AutoCloseable {
    private static final Duration DELAY = Duration.ofMillis(100);

    /// @param bytes empty at the end of the stream
    /// @param trip the round trip that it completes
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Response(byte[] bytes, int trip, long dueNanos) {}

    private final List<ServerSocket> listeners = new ArrayList<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final AtomicInteger completed = new AtomicInteger();
    private int port;

    public DistantLink(Hosts hosts) throws IOException {
        for (Host host : hosts.all()) {
            var listener =
                    new ServerSocket(
                            port,
                            100,
                            InetAddress.ofLiteral(hosts.nodes().node(host.name()).address()));
            port = listener.getLocalPort();
            listeners.add(listener);
            start(() -> accept(listener, hosts.nodes().apiPort()));
        }
    }

    /// For `BELT_API_PORT`.
    public int port() {
        return port;
    }

    public int roundTrips() {
        return completed.get();
    }

    private void accept(ServerSocket listener, int target) throws IOException {
        while (true) {
            Socket client = listener.accept();
            int connected = completed.get() + 1; // TCP's handshake
            start(() -> relay(client, new Socket(listener.getInetAddress(), target), connected));
        }
    }

    private void relay(Socket client, Socket node, int connected)
            throws IOException, InterruptedException {
        var asked = new AtomicInteger();
        var responses = new LinkedBlockingQueue<Response>();
        try (client;
                node) {
            client.setTcpNoDelay(true);
            node.setTcpNoDelay(true);
            start(() -> {
                for (byte[] bytes = read(client); bytes.length > 0; bytes = read(client)) {
                    asked.set(Math.max(connected, completed.get()) + 1);
                    node.getOutputStream().write(bytes);
                }
                asked.set(0); // nobody waits for the node's farewell
                node.shutdownOutput();
            });
            start(() -> {
                byte[] bytes;
                do {
                    bytes = read(node);
                    responses.add(
                            new Response(bytes, asked.get(), System.nanoTime() + DELAY.toNanos()));
                } while (bytes.length > 0);
            });
            for (Response next = responses.take();
                    next.bytes().length > 0;
                    next = responses.take()) {
                Thread.sleep(Duration.ofNanos(next.dueNanos() - System.nanoTime()));
                completed.accumulateAndGet(next.trip(), Math::max);
                client.getOutputStream().write(next.bytes());
            }
        }
    }

    private static byte[] read(Socket socket) {
        byte[] buffer = new byte[64 << 10];
        try {
            return Arrays.copyOf(buffer, Math.max(0, socket.getInputStream().read(buffer)));
        } catch (IOException _) {
            return new byte[0];
        }
    }

    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    private void start(Work work) {
        threads.execute(() -> {
            try {
                work.run();
            } catch (IOException | InterruptedException _) {
                // One side has closed.
            }
        });
    }

    @Override
    public void close() throws IOException {
        for (ServerSocket listener : listeners) {
            listener.close();
        }
        threads.shutdownNow();
    }
}
