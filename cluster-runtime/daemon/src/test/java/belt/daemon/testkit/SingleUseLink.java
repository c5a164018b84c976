package belt.daemon.testkit;

import belt.client.link.Link;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;

/// A link without read timeouts. It fails the client's probe of an idle connection, which would block, so the client connects again.
record SingleUseLink(Link link) implements Link {
    @Override
    public InputStream input() {
        return link.input();
    }

    @Override
    public OutputStream output() {
        return link.output();
    }

    @Override
    public void shutdownOutput() throws IOException {
        link.shutdownOutput();
    }

    @Override
    public void limitReads(Duration timeout) throws IOException {
        if (timeout.equals(Duration.ofMillis(1))) {
            throw new IOException("this link cannot be probed");
        }
    }

    @Override
    public void close() {
        link.close();
    }
}
