package belt.provider.digitalocean;

import belt.core.Secret;
import belt.net.ProxyChoice;
import belt.provider.ProviderContext;
import belt.provider.limit.AccountLimiter;
import belt.provider.limit.Window;
import java.time.Duration;
import java.util.List;
import org.apache.http.HttpHost;
import org.apache.http.auth.AuthScope;
import org.apache.http.auth.UsernamePasswordCredentials;
import org.apache.http.client.config.RequestConfig;
import org.apache.http.config.RegistryBuilder;
import org.apache.http.config.SocketConfig;
import org.apache.http.conn.socket.ConnectionSocketFactory;
import org.apache.http.conn.socket.PlainConnectionSocketFactory;
import org.apache.http.impl.client.BasicCredentialsProvider;
import org.apache.http.impl.client.HttpClientBuilder;
import org.apache.http.impl.client.HttpClients;
import org.apache.http.impl.conn.PoolingHttpClientConnectionManager;

/// HTTP settings for DigitalOcean: time-outs, connections, and rate limits (vendor's page "Rate limit": 5,000 calls in
/// any hour and 250 in any minute per token; keys may be listed ten times a minute). Its timers start when a call
/// arrives, belt's with the answer; belt's windows are a little longer, for calls that got none.
final class Http {
    private static final Window HOUR = new Window(Duration.ofSeconds(3_605), 5_000);
    private static final Window MINUTE = new Window(Duration.ofMillis(60_250), 250);
    private static final Window KEY_LISTS = new Window(Duration.ofMillis(60_250), 10);

    /// Longer than the longest window, so that a call only fails if something is wrong.
    private static final Duration TIMEOUT = Duration.ofMinutes(75);

    private static final int CONNECT_MS = 10_000;

    /// A create of ten takes seconds; a proxy in between times out after a minute.
    private static final int ANSWER_MS = 90_000;

    private static final int CONNECTIONS = 64;

    private Http() {}

    static LimitedHttp open(ProviderContext context, Settings settings, Secret token) {
        var connections =
                new PoolingHttpClientConnectionManager(
                        RegistryBuilder.<ConnectionSocketFactory>create()
                                .register("http", PlainConnectionSocketFactory.getSocketFactory())
                                .register("https", Sockets.secure(settings))
                                .build());
        connections.setDefaultMaxPerRoute(CONNECTIONS);
        connections.setMaxTotal(CONNECTIONS);
        // a connection that the server has closed would make a create's outcome unknown
        connections.setValidateAfterInactivity(1_000);
        connections.setDefaultSocketConfig(
                SocketConfig.custom().setSoTimeout(ANSWER_MS).setTcpNoDelay(true).build());
        var builder = HttpClients.custom();
        context.around().findProxy(settings.api()).ifPresent(proxy -> through(builder, proxy));
        var inner =
                builder.setConnectionManager(connections)
                        .setDefaultRequestConfig(
                                RequestConfig.custom()
                                        .setConnectTimeout(CONNECT_MS)
                                        .setConnectionRequestTimeout(ANSWER_MS)
                                        .setSocketTimeout(ANSWER_MS)
                                        .build())
                        .setUserAgent("belt")
                        .disableAutomaticRetries()
                        .disableRedirectHandling()
                        .disableCookieManagement()
                        .disableAuthCaching()
                        .useSystemProperties()
                        .build();
        String who = "account " + context.credentials().account() + " of digitalocean";
        return new LimitedHttp(
                inner,
                settings.api(),
                limiter(context, who, "digitalocean", token, List.of(HOUR, MINUTE)),
                limiter(context, who, "digitalocean-keys", token, List.of(KEY_LISTS)),
                context.around().clock());
    }

    private static void through(HttpClientBuilder builder, ProxyChoice proxy) {
        var host = new HttpHost(proxy.host(), proxy.port());
        builder.setProxy(host);
        if (!proxy.user().isEmpty()) {
            var known = new BasicCredentialsProvider();
            known.setCredentials(
                    new AuthScope(host),
                    new UsernamePasswordCredentials(proxy.user(), proxy.password().reveal()));
            builder.setDefaultCredentialsProvider(known);
        }
    }

    private static AccountLimiter limiter(
            ProviderContext context, String who, String key, Secret token, List<Window> windows) {
        return new AccountLimiter(context.around(), who, key, token, windows, TIMEOUT);
    }
}
