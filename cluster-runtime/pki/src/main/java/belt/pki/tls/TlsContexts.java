package belt.pki.tls;

import belt.core.BeltException;
import belt.pki.Credentials;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/// JSSE contexts for TLS with the JDK: for the Docker API's server and its clients.
///
/// A context cannot forbid older protocols by itself: code that creates sockets or engines from it must set their
/// protocols.
public final class TlsContexts {
    /// The protocol between belt's own programs. The API's server also accepts TLS 1.2, for other clients.
    public static final String PROTOCOL = "TLSv1.3";

    private TlsContexts() {}

    /// A context with belt's own managers, for servers and for clients inside the cluster. Host names are not checked.
    public static SSLContext of(X509ExtendedKeyManager keys, X509ExtendedTrustManager trust) {
        return context(new TrustManager[] {trust}, keys);
    }

    /// A client that presents these credentials and accepts servers whose certificate one of the roots has signed. The
    /// JDK's own trust manager checks the server's name if the caller's HTTP library requests it.
    ///
    /// @param credentials null to present none
    /// @param roots the operator CA, as in `certs/ca.pem`
    public static SSLContext client(
            @Nullable Credentials credentials, List<X509Certificate> roots) {
        try {
            var store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (int i = 0; i < roots.size(); i++) {
                store.setCertificateEntry("root" + i, roots.get(i));
            }
            var factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(store);
            return credentials == null
                    ? context(factory.getTrustManagers())
                    : context(factory.getTrustManagers(), new CurrentKeyManager(() -> credentials));
        } catch (GeneralSecurityException | IOException e) {
            throw new BeltException.Bug("an empty key store in memory cannot fail", e);
        }
    }

    private static SSLContext context(TrustManager[] trust, KeyManager... keys) {
        try {
            var context = SSLContext.getInstance(PROTOCOL);
            context.init(keys, trust, new SecureRandom());
            return context;
        } catch (GeneralSecurityException e) {
            throw new BeltException.Bug("this Java has no TLS 1.3", e);
        }
    }
}
