package belt.client;

import belt.client.link.Link;
import belt.client.link.Patience;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import javax.net.ssl.SSLSocket;
import jdk.net.ExtendedSocketOptions;

/// A TLS 1.3 connection with the operator's certificate.
///
/// @param plain below `socket`
record TlsLink(Socket plain, SSLSocket socket, InputStream input, OutputStream output)
        implements Link {
    /// Connects and verifies both certificates.
    ///
    /// @throws SocketTimeoutException if the node is given up
    static TlsLink open(Credentials credentials, InetSocketAddress address, Patience patience)
            throws IOException {
        int millis = Math.toIntExact(patience.connect().toMillis());
        var plain = new Socket();
        try {
            plain.setTcpNoDelay(true);
            plain.connect(address, millis);
            return handshake(credentials, plain, plain, address, patience);
        } catch (IOException | RuntimeException e) {
            boolean connected = plain.isConnected();
            plain.close();
            if (!connected && e instanceof SocketTimeoutException late) {
                throw Patience.timedOut(patience.connect(), late);
            }
            throw e;
        }
    }

    /// Starts a second TLS session inside this one, with the node to which it is relayed.
    ///
    /// @param host the address that the node's certificate must contain
    TlsLink nest(Credentials credentials, String host, Patience patience) throws IOException {
        return handshake(
                credentials,
                plain,
                socket,
                InetSocketAddress.createUnresolved(host, plain.getPort()),
                patience);
    }

    private static TlsLink handshake(
            Credentials credentials,
            Socket plain,
            Socket carrier,
            InetSocketAddress address,
            Patience patience)
            throws IOException {
        plain.setSoTimeout(Math.toIntExact(patience.connect().toMillis()));
        var socket =
                (SSLSocket)
                        credentials
                                .context()
                                .getSocketFactory()
                                .createSocket(
                                        carrier, address.getHostString(), address.getPort(), true);
        var parameters = socket.getSSLParameters();
        parameters.setProtocols(new String[] {"TLSv1.3"});
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        var link = new TlsLink(plain, socket, socket.getInputStream(), socket.getOutputStream());
        patience.await(
                link,
                () -> {
                    socket.startHandshake();
                    return 0;
                });
        return link;
    }

    @Override
    public void limitReads(Duration timeout) throws IOException {
        socket.setSoTimeout(Math.toIntExact(timeout.toMillis()));
    }

    @Override
    public boolean isAlive(Duration timeout) {
        try (var knock = new Socket()) {
            // a machine that has rebooted accepts the knock, and resets this connection at the next
            // probe
            keepAlive(timeout);
            knock.connect(plain.getRemoteSocketAddress(), Math.toIntExact(timeout.toMillis()));
            return true;
        } catch (ConnectException _) {
            return true; // a beltd that stops still answers what it has
        } catch (IOException _) {
            return false;
        }
    }

    /// Sends `close_notify` without waiting for the reply, as closing the TLS socket itself would: a machine that is
    /// gone never replies.
    @Override
    public void close() {
        try (plain) {
            socket.shutdownOutput();
        } catch (IOException _) {
            // the connection is not needed any more
        }
    }

    @Override
    public void shutdownOutput() throws IOException {
        socket.shutdownOutput();
    }

    @Override
    public void keepAlive(Duration interval) throws IOException {
        plain.setKeepAlive(true);
        if (plain.supportedOptions().contains(ExtendedSocketOptions.TCP_KEEPIDLE)) {
            int seconds = Math.clamp(interval.toSeconds(), 1, 60);
            plain.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, seconds);
            plain.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, seconds);
        }
    }
}
