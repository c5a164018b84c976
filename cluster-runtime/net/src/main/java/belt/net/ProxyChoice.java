package belt.net;

import belt.core.Secret;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// The HTTP proxy that one of the {@link ProxyVariables} names.
///
/// @param host the proxy's name or address
/// @param port its port
/// @param user the proxy's account; empty for none
/// @param password its password
public record ProxyChoice(String host, int port, String user, Secret password) {
    private static final int HTTP_PORT = 80;
    private static final int MAX_PORT = 65_535;

    /// Reads `[http://][user:password@]host[:port]`; empty for anything else, such as a SOCKS proxy.
    static Optional<ProxyChoice> find(String value) {
        try {
            var uri = new URI(value.contains("://") ? value : "http://" + value);
            if (uri.getHost() == null
                    || uri.getPort() > MAX_PORT
                    || !"http".equalsIgnoreCase(uri.getScheme())) {
                return Optional.empty();
            }
            String[] login =
                    (uri.getRawUserInfo() == null ? "" : uri.getRawUserInfo()).split(":", 2);
            return Optional.of(
                    new ProxyChoice(
                            uri.getHost(),
                            uri.getPort() < 0 ? HTTP_PORT : uri.getPort(),
                            decode(login[0]),
                            Secret.of(login.length < 2 ? "" : decode(login[1]))));
        } catch (URISyntaxException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static String decode(String text) {
        return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    InetSocketAddress address() {
        return InetSocketAddress.createUnresolved(host, port);
    }
}
