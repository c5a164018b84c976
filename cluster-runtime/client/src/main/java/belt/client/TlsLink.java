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
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import jdk.net.ExtendedSocketOptions;

/// A TLS 1.3 connection with the operator's certificate. One thread may read while another writes. A read or handshake that has
/// timed out can be continued.
///
/// @param plain carries `tls`, directly or inside another session
record TlsLink(
        Socket plain, SSLContext context, SSLSocket tls, InputStream input, OutputStream output)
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
            return over(plain, plain, credentials.context(), address.getHostString())
                    .handshake(patience);
        } catch (IOException | RuntimeException e) {
            boolean connected = plain.isConnected();
            plain.close();
            if (!connected && e instanceof SocketTimeoutException late) {
                throw Patience.timedOut(patience.connect(), late);
            }
            throw e;
        }
    }

    /// A session before its handshake.
    ///
    /// @param host the address that the server's certificate must contain
    static TlsLink over(Socket plain, Socket transport, SSLContext context, String host)
            throws IOException {
        var tls =
                (SSLSocket)
                        context.getSocketFactory()
                                .createSocket(transport, host, transport.getPort(), true);
        var parameters = tls.getSSLParameters();
        parameters.setProtocols(new String[] {"TLSv1.3"});
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        tls.setSSLParameters(parameters);
        return new TlsLink(plain, context, tls, tls.getInputStream(), tls.getOutputStream());
    }

    /// Starts a second TLS session inside this one, with the node to which it is relayed.
    ///
    /// @param host the address that the node's certificate must contain
    TlsLink nest(String host, Patience patience) throws IOException {
        return over(plain, tls, context, host).handshake(patience);
    }

    private TlsLink handshake(Patience patience) throws IOException {
        limitReads(patience.connect());
        patience.await(
                this,
                () -> {
                    tls.startHandshake();
                    return 0;
                });
        return this;
    }

    @Override
    public void limitReads(Duration timeout) throws IOException {
        plain.setSoTimeout(Math.toIntExact(timeout.toMillis()));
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

    /// Omits `close_notify`, for which the TLS socket would wait behind a blocked writer.
    @Override
    public void close() {
        try {
            plain.close();
        } catch (IOException _) {
            // the connection is not needed any more
        }
    }

    @Override
    public void shutdownOutput() throws IOException {
        tls.shutdownOutput();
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
