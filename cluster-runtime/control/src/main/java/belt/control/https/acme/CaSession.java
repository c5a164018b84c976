package belt.control.https.acme;

import belt.core.BeltException;
import belt.net.ProxyVariables;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.provider.GenericAcmeProvider;

/// A session of acme4j that trusts the operator's roots, and whose connections and threads can be ended.
final class CaSession extends Session {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    private final HttpClient.Builder builder;
    private HttpClient client;

    /// @param roots none for the public ones
    CaSession(String directory, List<X509Certificate> roots) {
        super(URI.create(directory), new GenericAcmeProvider());
        builder =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .followRedirects(HttpClient.Redirect.NORMAL)
                        .connectTimeout(CONNECT_TIMEOUT)
                        .sslContext(trusting(roots));
        client = builder.build();
    }

    /// Sends further requests through the node's HTTP proxy.
    ///
    /// @return false if the node has none for this CA
    boolean switchToProxy() {
        ProxyVariables proxies = ProxyVariables.ofNode();
        if (proxies.find(getServerUri()).isEmpty()) {
            return false;
        }
        client.shutdownNow();
        client = builder.proxy(proxies.selector()).build();
        return true;
    }

    private static SSLContext trusting(List<X509Certificate> roots) {
        try {
            var trusted = KeyStore.getInstance("PKCS12");
            trusted.load(null, null);
            for (X509Certificate root : roots) {
                trusted.setCertificateEntry("root" + trusted.size(), root);
            }
            var trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(roots.isEmpty() ? null : trusted);
            var tls = SSLContext.getInstance("TLS");
            tls.init(null, trust.getTrustManagers(), null);
            return tls;
        } catch (GeneralSecurityException | IOException e) {
            throw new BeltException.Bug("every Java has TLS", e);
        }
    }

    @Override
    public HttpClient getHttpClient() {
        return client;
    }
}
