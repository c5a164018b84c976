package belt.http.testkit;

import belt.pki.Credentials;
import belt.pki.IssuedCertificate;
import belt.pki.Operator;
import belt.pki.OperatorCa;
import belt.pki.OperatorRole;
import belt.pki.Pem;
import belt.pki.tls.TlsContexts;
import java.security.KeyPair;
import java.security.PublicKey;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Function;
import javax.net.ssl.SSLContext;

/// An operator CA with a server on 127.0.0.1 and the administrator `alice`.
public final class Certificates {
    private final OperatorCa ca = OperatorCa.create(InstantSource.system());
    private final Credentials server =
            issue(key -> ca.server(key, "localhost", List.of("127.0.0.1")));
    private final Credentials client =
            issue(key -> ca.client(key, new Operator("alice", OperatorRole.ADMIN)));

    private static Credentials issue(Function<PublicKey, IssuedCertificate> signer) {
        KeyPair keys = OperatorCa.newKeyPair();
        return Credentials.of(signer.apply(keys.getPublic()).pem(), Pem.of(keys.getPrivate()));
    }

    /// The server's context.
    public SSLContext server() {
        return TlsContexts.client(server, List.of(ca.root()));
    }

    /// The client's context.
    public SSLContext client() {
        return TlsContexts.client(client, List.of(ca.root()));
    }

    /// The context of a client without a certificate.
    public SSLContext stranger() {
        return TlsContexts.client(null, List.of(ca.root()));
    }
}
