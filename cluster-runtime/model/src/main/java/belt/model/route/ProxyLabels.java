package belt.model.route;

import java.util.List;
import java.util.Map;

/// How the leader names and marks what it makes for routes. Clients learn the state of a route from these labels.
public final class ProxyLabels {
    /// The name of the proxy's service.
    public static final String SERVICE = "belt-proxy";

    /// The ports that it publishes.
    public static final List<Integer> PORTS = List.of(80, 443);

    /// On a node, with the value `true`: the proxy runs on such nodes only.
    public static final String NODE = "belt.proxy";

    /// On the service and on each secret and config: one of the five words below.
    public static final String PART = "belt.https";

    public static final String PROXY = "proxy";
    public static final String CONFIGURATION = "configuration";
    public static final String ACCOUNT = "account";
    public static final String ORDER = "order";
    public static final String CERTIFICATE = "certificate";

    /// On the service, followed by the id of a routed service: {@link RouteLabels#digest} of what is configured.
    public static final String SERVES = PART + ".serves.";

    /// On orders and certificates.
    public static final String HOST = PART + ".host";

    /// On a certificate: the end of its validity.
    public static final String EXPIRES = PART + ".expires";

    /// On an order: why its last attempt failed.
    public static final String PROBLEM = PART + ".problem";

    /// On an order: the time of its next attempt; absent while one is under way, or if none will help.
    public static final String RETRY = PART + ".retry";

    private ProxyLabels() {}

    /// Whether the service with these labels is the proxy.
    public static boolean isProxy(Map<String, String> labels) {
        return PROXY.equals(labels.get(PART));
    }
}
