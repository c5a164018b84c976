package belt.daemon.api;

import belt.daemon.trust.ApiTls;
import belt.pki.Credentials;
import belt.pki.tls.CurrentIdentity;
import belt.pki.tls.TlsContexts;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// The TLS context with which a manager calls the leader's Docker API: it presents its node certificate, and trusts the
/// operator CA that signed the leader's. The context is reused while both are unchanged.
public final class ForwardingTls implements Supplier<SSLContext> {
    private record Made(Credentials credentials, List<X509Certificate> roots, SSLContext context) {}

    private final ApiTls tls;
    private final CurrentIdentity identity;
    private @Nullable Made last;

    public ForwardingTls(ApiTls tls, CurrentIdentity identity) {
        this.tls = tls;
        this.identity = identity;
    }

    @Override
    public synchronized SSLContext get() {
        Credentials credentials = identity.get().credentials();
        List<X509Certificate> roots = tls.current().roots();
        if (last == null
                || !last.credentials().equals(credentials)
                || !last.roots().equals(roots)) {
            last = new Made(credentials, roots, TlsContexts.client(credentials, roots));
        }
        return last.context();
    }
}
