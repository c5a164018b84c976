package belt.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;

/// Requests a route from a chosen node, and verifies its certificate. Each request has its own connection and is never retried.
final class HttpsClient {
    private static final int TIMEOUT_MILLIS = 60_000;

    private final SSLSocketFactory sockets;

    /// @param trusted a PEM file with root certificates
    HttpsClient(Path trusted) throws IOException, GeneralSecurityException {
        var roots = KeyStore.getInstance(KeyStore.getDefaultType());
        roots.load(null, null);
        try (InputStream in = Files.newInputStream(trusted)) {
            for (Certificate root :
                    CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                roots.setCertificateEntry("root" + roots.size(), root);
            }
        }
        var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(roots);
        var context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        sockets = context.getSocketFactory();
    }

    /// The body of the response, without surrounding white space.
    ///
    /// @throws IOException also if the status is not 200
    String get(String address, String host, String path) throws IOException {
        try (var plain = new Socket()) {
            plain.connect(new InetSocketAddress(address, 443), TIMEOUT_MILLIS);
            plain.setSoTimeout(TIMEOUT_MILLIS);
            var socket = (SSLSocket) sockets.createSocket(plain, host, 443, true);
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            socket.setSSLParameters(parameters);
            socket.getOutputStream()
                    .write(
                            "GET %s HTTP/1.0\r\nHost: %s\r\n\r\n"
                                    .formatted(path, host)
                                    .getBytes(UTF_8));
            String response = new String(socket.getInputStream().readAllBytes(), UTF_8);
            if (!response.matches("(?s)HTTP/\\S+ 200 .*\r\n\r\n.*")) {
                throw new IOException("response: " + response.replaceAll("\\s+", " "));
            }
            return response.split("\r\n\r\n", 2)[1].strip();
        }
    }
}
