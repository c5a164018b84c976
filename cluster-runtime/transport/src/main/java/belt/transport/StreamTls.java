package belt.transport;

import belt.core.BeltException;
import belt.pki.tls.TlsContexts;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.SimpleKeyManagerFactory;
import java.security.KeyStore;
import javax.net.ssl.KeyManager;
import javax.net.ssl.ManagerFactoryParameters;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

/// The TLS of the streams: version 1.3 only, without host name checks. A client that requests HTTP by ALPN gets it if the
/// server has downloads.
final class StreamTls {
    /// No session is ever resumed, and 0 would mean no limit.
    private static final int CACHED_SESSIONS = 1;

    private static final ApplicationProtocolConfig HTTP =
            new ApplicationProtocolConfig(
                    ApplicationProtocolConfig.Protocol.ALPN,
                    ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                    ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                    ApplicationProtocolNames.HTTP_1_1);

    private StreamTls() {}

    /// A context for servers, which requests the client's certificate and accepts any or none: the check follows right
    /// after the handshake, where a rejection can include its reason.
    ///
    /// @param http whether HTTP/1.1 is offered as well
    static SslContext server(X509ExtendedKeyManager keys, boolean http) {
        try {
            return SslContextBuilder.forServer(new FixedKeys(keys))
                    .sslProvider(SslProvider.JDK)
                    .sessionCacheSize(CACHED_SESSIONS)
                    .protocols(TlsContexts.PROTOCOL)
                    .clientAuth(ClientAuth.OPTIONAL)
                    .trustManager(new DeferredCertificateCheck())
                    .applicationProtocolConfig(http ? HTTP : ApplicationProtocolConfig.DISABLED)
                    .build();
        } catch (SSLException e) {
            throw new BeltException.Bug("cannot set up TLS for a server", e);
        }
    }

    /// A context for clients.
    static SslContext client(X509ExtendedKeyManager keys, X509ExtendedTrustManager trust) {
        try {
            return SslContextBuilder.forClient()
                    .sslProvider(SslProvider.JDK)
                    .sessionCacheSize(CACHED_SESSIONS)
                    .protocols(TlsContexts.PROTOCOL)
                    .endpointIdentificationAlgorithm(null)
                    .keyManager(keys)
                    .trustManager(trust)
                    .build();
        } catch (SSLException e) {
            throw new BeltException.Bug("cannot set up TLS for clients", e);
        }
    }

    /// Netty requires a factory; this one always returns the same manager.
    private static final class FixedKeys extends SimpleKeyManagerFactory {
        private final X509ExtendedKeyManager keys;

        FixedKeys(X509ExtendedKeyManager keys) {
            this.keys = keys;
        }

        @Override
        protected void engineInit(KeyStore store, char[] password) {}

        @Override
        protected void engineInit(ManagerFactoryParameters parameters) {}

        @Override
        protected KeyManager[] engineGetKeyManagers() {
            return new KeyManager[] {keys};
        }
    }
}
