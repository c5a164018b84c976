package belt.raft;

import belt.core.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// A forwarder in front of a port. Connections that were open when the link was cut stay open and silent, also after
/// it was healed, as TCP's do for a while.
final class FlakyLink implements AutoCloseable {
    private final int target;
    private final int port;
    private final List<Socket> open = new CopyOnWriteArrayList<>();
    private volatile ServerSocket listener;
    private volatile Object age = new Object();
    private volatile Duration delay = Duration.ZERO;

    FlakyLink(int target) throws IOException {
        this.target = target;
        listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        port = listener.getLocalPort();
        accept(listener);
    }

    int port() {
        return port;
    }

    /// Holds everything that it reads back for so long.
    void delay(Duration time) {
        delay = time;
    }

    void cut() throws IOException {
        age = new Object();
        listener.close();
    }

    void heal() throws IOException {
        listener = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
        accept(listener);
    }

    private void accept(ServerSocket from) {
        Thread.ofVirtual()
                .start(() -> {
                    try {
                        while (true) {
                            Socket client = from.accept();
                            Socket server;
                            try {
                                server = new Socket(InetAddress.getLoopbackAddress(), target);
                            } catch (ConnectException _) {
                                client.close();
                                continue;
                            }
                            open.addAll(List.of(client, server));
                            copy(client, server);
                            copy(server, client);
                        }
                    } catch (IOException _) {
                        // cut or closed
                    }
                });
    }

    private void copy(Socket from, Socket to) {
        Object mine = age;
        Thread.ofVirtual()
                .start(() -> {
                    var bytes = new byte[8192];
                    try {
                        int count = from.getInputStream().read(bytes);
                        while (count >= 0 && mine.equals(age)) {
                            Deadline.in(delay).pause(delay);
                            to.getOutputStream().write(bytes, 0, count);
                            count = from.getInputStream().read(bytes);
                        }
                        if (mine.equals(age)) {
                            to.close();
                        }
                    } catch (IOException | InterruptedException _) {
                        // closed
                    }
                });
    }

    @Override
    public void close() {
        try {
            listener.close();
            for (Socket each : open) {
                each.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
