package belt.pki.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/// A JSSE trust manager around a {@link ChainCheck}, for every kind of socket.
/// Host names are not compared: a node's identity is its key, its addresses may change.
public final class CheckingTrustManager extends X509ExtendedTrustManager {
    private final ChainCheck<?> clients;
    private final ChainCheck<?> servers;
    private final boolean resumable;

    public CheckingTrustManager(ChainCheck<?> check) {
        this(check, check);
    }

    /// @param clients checks those that connect to us
    /// @param servers checks those that we connect to
    public CheckingTrustManager(ChainCheck<?> clients, ChainCheck<?> servers) {
        this(clients, servers, true);
    }

    private CheckingTrustManager(ChainCheck<?> clients, ChainCheck<?> servers, boolean resumable) {
        this.clients = clients;
        this.servers = servers;
        this.resumable = resumable;
    }

    /// For a server on an `SSLEngine` that does not check its clients again: a resumed session would skip the check.
    public static CheckingTrustManager onEveryConnection(
            ChainCheck<?> clients, ChainCheck<?> servers) {
        return new CheckingTrustManager(clients, servers, false);
    }

    @Override
    public void checkClientTrusted(
            X509Certificate @Nullable [] chain, @Nullable String authType, @Nullable Socket socket)
            throws CertificateException {
        verify(clients, chain);
    }

    @Override
    public void checkServerTrusted(
            X509Certificate @Nullable [] chain, @Nullable String authType, @Nullable Socket socket)
            throws CertificateException {
        verify(servers, chain);
    }

    @Override
    public void checkClientTrusted(
            X509Certificate @Nullable [] chain,
            @Nullable String authType,
            @Nullable SSLEngine engine)
            throws CertificateException {
        verify(clients, chain);
        if (!resumable && engine != null) {
            engine.getHandshakeSession().invalidate();
        }
    }

    @Override
    public void checkServerTrusted(
            X509Certificate @Nullable [] chain,
            @Nullable String authType,
            @Nullable SSLEngine engine)
            throws CertificateException {
        verify(servers, chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate @Nullable [] chain, @Nullable String authType)
            throws CertificateException {
        verify(clients, chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate @Nullable [] chain, @Nullable String authType)
            throws CertificateException {
        verify(servers, chain);
    }

    /// None: with names in the request, Go's TLS (the docker CLI) sends no certificate at all where it finds no match,
    /// and all our roots have the same name anyway.
    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }

    private static void verify(ChainCheck<?> check, X509Certificate @Nullable [] chain)
            throws CertificateException {
        check.verify(chain == null ? List.of() : List.of(chain));
    }
}
