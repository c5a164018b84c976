package belt.daemon.api;

import belt.core.BeltException;
import belt.daemon.config.DaemonConfig;
import belt.daemon.config.DaemonProblem;
import belt.pki.Credentials;
import belt.pki.Pem;
import belt.pki.tls.CurrentIdentity;
import belt.pki.tls.TlsContexts;
import java.io.IOException;
import java.nio.file.Files;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// The TLS context with which a manager calls the leader's Docker API: it presents its node certificate, and trusts the
/// operator CA that signed the leader's. The context is reused while the certificate is the same.
public final class ForwardingTls implements Supplier<SSLContext> {
    private record Made(Credentials credentials, SSLContext context) {}

    private final DaemonConfig config;
    private final CurrentIdentity identity;
    private @Nullable Made last;

    public ForwardingTls(DaemonConfig config, CurrentIdentity identity) {
        this.config = config;
        this.identity = identity;
    }

    @Override
    public synchronized SSLContext get() {
        Credentials credentials = identity.get().credentials();
        Made made = last;
        if (made != null && made.credentials().equals(credentials)) {
            return made.context();
        }
        try {
            var roots = Pem.certificates(Files.readString(config.tlsDir().resolve("ca.pem")));
            SSLContext context = TlsContexts.client(credentials, roots);
            last = new Made(credentials, context);
            return context;
        } catch (IOException e) {
            throw new BeltException.OperationFailed(
                    DaemonProblem.STATE,
                    "the operator CA in " + config.tlsDir() + " cannot be read",
                    e);
        }
    }
}
