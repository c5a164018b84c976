package belt.client.link;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;

/// A connection to the socket of the node that this process runs on. Its reads have no limit.
public final class UnixLink implements Link {
    private final SocketChannel channel;

    private UnixLink(SocketChannel channel) {
        this.channel = channel;
    }

    public static Link open(Path socket) throws IOException {
        return new UnixLink(SocketChannel.open(UnixDomainSocketAddress.of(socket)));
    }

    @Override
    public InputStream input() {
        return Channels.newInputStream(channel);
    }

    @Override
    public OutputStream output() {
        return Channels.newOutputStream(channel);
    }

    @Override
    public void limitReads(Duration timeout) {}

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException _) {
            // it is closed all the same
        }
    }

    @Override
    public void shutdownOutput() throws IOException {
        channel.shutdownOutput();
    }
}
