package belt.operations.applications.service;

import belt.client.link.TcpTunnel;
import belt.core.BeltException;
import belt.operations.workspace.invocation.Reporter;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;

/// Forwards ports of this machine's loopback address to a service. One thread calls the methods; each connection gets its own.
public final class PortForwarder implements AutoCloseable {
    private static final int BACKLOG = 512;

    private final TaskDialer dialer;
    private final Reporter out;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final List<ServerSocket> listeners = new ArrayList<>();
    private final BlockingQueue<IOException> failures = new LinkedBlockingQueue<>();

    public PortForwarder(TaskDialer dialer, Reporter out) {
        this.dialer = dialer;
        this.out = out;
    }

    /// Listens on 127.0.0.1, and on ::1 if possible.
    ///
    /// @param local 0 for any free port
    /// @return the local port
    public int listen(int local, int remote) throws IOException {
        int port = listen("127.0.0.1", local, remote);
        try {
            listen("::1", port, remote);
        } catch (IOException e) {
            out.detail("not listening on [::1]:" + port + ": " + e.getMessage());
        }
        return port;
    }

    private int listen(String address, int local, int remote) throws IOException {
        var listener = new ServerSocket(local, BACKLOG, InetAddress.ofLiteral(address));
        listeners.add(listener);
        threads.execute(() -> accept(listener, remote));
        return listener.getLocalPort();
    }

    /// Blocks until the thread is interrupted or a listener fails.
    public BeltException awaitFailure() throws InterruptedException {
        IOException failure = failures.take();
        return new BeltException.OperationFailed(
                ServiceProblem.LOCAL_PORT,
                "cannot accept connections: " + failure.getMessage(),
                failure);
    }

    private void accept(ServerSocket listener, int remote) {
        try {
            while (true) {
                Socket client = listener.accept();
                threads.execute(() -> serve(client, remote));
            }
        } catch (IOException e) {
            failures.add(e);
        }
    }

    private void serve(Socket client, int remote) {
        try (client) {
            client.setTcpNoDelay(true);
            // A failure resets the connection, so that it does not look like a complete response.
            client.setSoLinger(true, 0);
            try (TcpTunnel tunnel = dialer.connect(remote)) {
                tunnel.relay(client);
            }
            client.setSoLinger(false, 0);
        } catch (BeltException e) {
            out.warn(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            out.detail("connection to port " + remote + " ended: " + e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Closes the ports and all connections.
    @Override
    public void close() {
        for (ServerSocket listener : listeners) {
            try {
                listener.close();
            } catch (IOException e) {
                out.detail("closing a local port failed: " + e.getMessage());
            }
        }
        threads.shutdownNow();
    }
}
