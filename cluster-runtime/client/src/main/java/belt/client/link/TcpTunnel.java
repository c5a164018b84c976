package belt.client.link;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;

/// A TCP connection that a node's API relays.
public final class TcpTunnel implements AutoCloseable {
    private static final int BUFFER_BYTES = 16 << 10;

    private final InputStream input;
    private final Link link;

    /// @param input the link's input, including what was read together with the response's head
    TcpTunnel(InputStream input, Link link) {
        this.input = input;
        this.link = link;
    }

    public InputStream input() {
        return input;
    }

    /// The connection itself. Its input lacks what {@link #input} has buffered.
    public Link link() {
        return link;
    }

    /// Copies in both directions until both have ended, and passes on a half-close. A slow receiver blocks its sender.
    public void relay(Socket local) throws IOException, InterruptedException {
        Thread upload = Thread.ofVirtual().name("tunnel upload").start(() -> upload(local));
        try {
            input.transferTo(local.getOutputStream());
            local.shutdownOutput();
            upload.join();
        } finally {
            upload.interrupt();
        }
    }

    private void upload(Socket local) {
        byte[] buffer = new byte[BUFFER_BYTES];
        try {
            InputStream from = local.getInputStream();
            OutputStream to = link.output();
            for (int count = from.read(buffer); count >= 0; count = from.read(buffer)) {
                to.write(buffer, 0, count);
                to.flush();
            }
            link.shutdownOutput();
        } catch (IOException _) {
            link.close(); // fails the other direction, which reports it
        }
    }

    @Override
    public void close() {
        link.close();
    }
}
