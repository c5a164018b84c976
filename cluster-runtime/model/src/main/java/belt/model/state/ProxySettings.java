package belt.model.state;

import belt.model.ResourceAccess;
import belt.model.ResourceAccess.Level;
import belt.model.ResourceType;
import java.util.List;

/// The cluster-wide settings of the reverse proxy.
///
/// @param trustedProxies address ranges whose `X-Forwarded-For` and `X-Forwarded-Proto` headers are trusted
/// @param proxyProtocol address ranges whose connections must begin with a PROXY protocol header
public record ProxySettings(
        List<String> trustedProxies, List<String> proxyProtocol, boolean accessLog) {
    public static final ResourceType<ProxySettings> KIND =
            new ResourceType<>(
                    "proxy-settings",
                    ProxySettings.class,
                    ResourceAccess.of(Level.READ, Level.ADMIN));

    /// The name of the only resource of this kind.
    public static final String NAME = "proxy";

    public static final ProxySettings DEFAULT = new ProxySettings(List.of(), List.of(), false);

    public ProxySettings {
        trustedProxies = List.copyOf(trustedProxies);
        proxyProtocol = List.copyOf(proxyProtocol);
    }
}
