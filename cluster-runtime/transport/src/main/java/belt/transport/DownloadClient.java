package belt.transport;

import belt.pki.NodeIdentity;
import belt.pki.tls.CheckingTrustManager;
import belt.pki.tls.CurrentKeyManager;
import belt.pki.tls.MemberCheck;
import belt.pki.tls.TlsContexts;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/// Requests the {@link Downloads} of another member of the cluster. Blocks.
public record DownloadClient(Supplier<NodeIdentity> identity, InstantSource clock) {

    private static final int CONNECT_MILLIS = 3_000;
    private static final int SILENCE_MILLIS = 20_000;
    private static final int MAX_HEAD_BYTES = 4096;

    /// @return the file's content, whose stream closes the connection; empty if the server is busy
    /// @throws IOException also if the server does not have the file
    public Optional<InputStream> open(InetSocketAddress server, String path) throws IOException {
        var plain = new Socket();
        boolean opened = false;
        try {
            plain.connect(
                    new InetSocketAddress(server.getHostString(), server.getPort()),
                    CONNECT_MILLIS);
            plain.setSoTimeout(SILENCE_MILLIS);
            SSLSocket socket = secure(plain, server);
            socket.getOutputStream()
                    .write(
                            ("GET " + path + " HTTP/1.1\r\nHost: node\r\n\r\n")
                                    .getBytes(StandardCharsets.US_ASCII));
            var in = new BufferedInputStream(socket.getInputStream());
            String status = readStatus(in);
            if (status.startsWith("503")) {
                return Optional.empty();
            }
            if (!status.startsWith("200")) {
                throw new IOException("it responded with " + status);
            }
            opened = true;
            return Optional.of(in);
        } finally {
            if (!opened) {
                plain.close();
            }
        }
    }

    private SSLSocket secure(Socket plain, InetSocketAddress server) throws IOException {
        var socket =
                (SSLSocket)
                        TlsContexts.of(
                                        CurrentKeyManager.of(identity),
                                        new CheckingTrustManager(
                                                MemberCheck.anyMember(identity, clock)))
                                .getSocketFactory()
                                .createSocket(
                                        plain, server.getHostString(), server.getPort(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setProtocols(new String[] {TlsContexts.PROTOCOL});
        parameters.setApplicationProtocols(new String[] {"http/1.1"});
        socket.setSSLParameters(parameters);
        return socket;
    }

    /// Reads the whole head, and returns a text such as `404 Not Found`.
    private static String readStatus(InputStream in) throws IOException {
        var head = new StringBuilder();
        while (head.indexOf("\r\n\r\n", Math.max(0, head.length() - 4)) < 0) {
            int next = in.read();
            if (next < 0 || head.length() == MAX_HEAD_BYTES) {
                throw new EOFException("it sent no HTTP response");
            }
            head.append((char) next);
        }
        return head.substring(0, head.indexOf("\r\n")).replaceFirst("^HTTP/\\S+ ", "");
    }
}
