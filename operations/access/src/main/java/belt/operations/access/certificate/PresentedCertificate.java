package belt.operations.access.certificate;

import belt.client.ClientProblem;
import belt.core.BeltException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/// The certificate that a TLS server presents, good or not. Nothing is sent to the server but the beginning of a handshake.
final class PresentedCertificate {
    private static final int TIMEOUT_MILLIS = 5000;

    private PresentedCertificate() {}

    /// @throws BeltException.Unreachable if nothing answers with a certificate
    static X509Certificate of(String address, int port) {
        var seen = new AtomicReference<@Nullable X509Certificate>();
        String why = "it closed the connection";
        try {
            var context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {new Recorder(seen)}, null);
            try (var plain = new Socket()) {
                plain.connect(new InetSocketAddress(address, port), TIMEOUT_MILLIS);
                plain.setSoTimeout(TIMEOUT_MILLIS);
                try (var secure =
                        (SSLSocket)
                                context.getSocketFactory()
                                        .createSocket(plain, address, port, true)) {
                    secure.startHandshake();
                }
            }
        } catch (IOException e) { // a server that wants a client certificate ends the handshake
            why = String.valueOf(e.getMessage());
        } catch (GeneralSecurityException e) {
            throw new BeltException.Bug("this JVM has no TLS: " + e.getMessage(), e);
        }
        X509Certificate certificate = seen.get();
        if (certificate == null) {
            throw new BeltException.Unreachable(
                    ClientProblem.UNREACHABLE, address + ":" + port + " is not responding: " + why);
        }
        return certificate;
    }

    /// Notes the certificate and lets the handshake continue: the certificate itself is the question here.
    private static final class Recorder extends X509ExtendedTrustManager {
        private final AtomicReference<@Nullable X509Certificate> seen;

        Recorder(AtomicReference<@Nullable X509Certificate> seen) {
            this.seen = seen;
        }

        private void note(X509Certificate[] chain) {
            seen.set(chain[0]);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) {
            note(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket) {
            note(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine) {
            note(chain);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket) {}

        @Override
        public void checkClientTrusted(
                X509Certificate[] chain, String authType, SSLEngine engine) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
