package belt.client;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import javax.net.ssl.SSLSocket;

/// A TLS 1.3 connection with the operator's certificate.
///
/// @param plain below `socket`
record TlsLink(Socket plain, SSLSocket socket, InputStream input, OutputStream output)
        implements Link {
    /// Connects and verifies both certificates.
    ///
    /// @throws SocketTimeoutException after `timeout`
    static TlsLink open(Credentials credentials, InetSocketAddress address, Duration timeout)
            throws IOException {
        int millis = Math.toIntExact(timeout.toMillis());
        var plain = new Socket();
        try {
            plain.setTcpNoDelay(true);
            plain.connect(address, millis);
            plain.setSoTimeout(millis);
            var socket =
                    (SSLSocket)
                            credentials
                                    .context()
                                    .getSocketFactory()
                                    .createSocket(
                                            plain,
                                            address.getHostString(),
                                            address.getPort(),
                                            true);
            var parameters = socket.getSSLParameters();
            parameters.setProtocols(new String[] {"TLSv1.3"});
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            socket.setSSLParameters(parameters);
            socket.startHandshake();
            socket.setSoTimeout(0);
            return new TlsLink(plain, socket, socket.getInputStream(), socket.getOutputStream());
        } catch (IOException | RuntimeException e) {
            plain.close();
            throw e;
        }
    }

    @Override
    public void limitReads(Duration timeout) throws IOException {
        socket.setSoTimeout(Math.toIntExact(timeout.toMillis()));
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
}
