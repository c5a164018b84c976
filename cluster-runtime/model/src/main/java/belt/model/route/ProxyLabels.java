package belt.model.route;

import java.util.List;
import java.util.Map;

/// How the leader names and marks what it makes for routes.
public final class ProxyLabels {
    /// The name of the proxy's service.
    public static final String SERVICE = "belt-proxy";

    /// The ports that it publishes.
    public static final List<Integer> PORTS = List.of(80, 443);

    /// On a node, with the value `true`: the proxy runs on such nodes only.
    public static final String NODE = "belt.proxy";

    /// On the service and on its configs: one of the two words below.
    public static final String PART = "belt.https";

    public static final String PROXY = "proxy";
    public static final String CONFIGURATION = "configuration";

    /// On the service, followed by the id of a routed service: {@link RouteLabels#digest} of what is configured.
    public static final String SERVES = PART + ".serves.";

    /// On the service, followed by the id of a routed service: the id of its network, which has too few addresses for the proxy.
    public static final String FULL_NETWORK = PART + ".full-network.";

    /// On the service, followed by the name of a project in maintenance: the digest of the state that is configured.
    public static final String MAINTENANCE = PART + ".maintenance.";

    /// On its tasks: a stopping task ignores its grace period, and runs until it exits or the leader deletes it.
    public static final String LINGERS = PART + ".lingers";

    /// A port on the proxy's own loopback address. It forwards requests like port 443, and responds with 204 if the backend responded.
    public static final int PROBE_PORT = 81;

    private ProxyLabels() {}

    /// Whether the service with these labels is the proxy.
    public static boolean isProxy(Map<String, String> labels) {
        return PROXY.equals(labels.get(PART));
    }
}
