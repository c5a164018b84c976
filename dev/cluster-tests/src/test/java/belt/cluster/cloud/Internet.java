package belt.cluster.cloud;

import belt.net.Cidr;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The switches of the bed, in one namespace: the public segment, which carries all that crosses between sites, and one
/// for each VPC. Nothing leads out of it. Thread-safe.
final class Internet {
    /// The public segment's bridge.
    static final String PUBLIC = "public";

    /// Public addresses are from two ranges for documentation (RFC 5737).
    static final String ROUTES =
            """
            route add 198.51.100.0/24 dev wan
            route add 203.0.113.0/24 dev wan
            """;

    static final int MTU = 1500;
    private static final int JUMBO = 9001;

    private final Namespace namespace;
    private final Map<String, String> vpcs = new HashMap<>();

    private final @Nullable LongDistanceLink distance;

    private Internet(Namespace namespace, @Nullable LongDistanceLink distance) {
        this.distance = distance;
        this.namespace = namespace;
    }

    static Internet create(boolean distant) throws IOException, InterruptedException {
        Namespace namespace = Namespace.create("internet");
        namespace.ip(
                """
                link add %1$s address 02:00:00:00:00:01 up type bridge ageing_time 8640000
                addr add %2$s/24 dev %1$s
                route add 203.0.113.0/24 dev %1$s
                addr add %3$s/64 dev %1$s nodad
                """
                        .formatted(PUBLIC, Services.ADDRESS, Services.ADDRESS_V6));
        namespace.set("ipv6.conf.all.forwarding=1");
        return new Internet(namespace, distant ? LongDistanceLink.start(namespace) : null);
    }

    void remove() throws InterruptedException {
        if (distance != null) {
            distance.close();
        }
        namespace.remove();
    }

    Namespace namespace() {
        return namespace;
    }

    /// The bridge of a VPC.
    synchronized String vpc(String name) throws InterruptedException {
        String bridge = vpcs.get(name);
        if (bridge == null) {
            bridge = "vpc" + (vpcs.size() + 1);
            namespace.ip(
                    "link add %s address 02:00:00:00:00:01 up mtu %d type bridge"
                            .formatted(bridge, JUMBO));
            vpcs.put(name, bridge);
        }
        return bridge;
    }

    /// Gives a namespace a link to a bridge.
    ///
    /// @param address decides the link's MAC address, so that what neighbours remember of it stays right
    void plug(Namespace from, String link, String bridge, String address, int mtu)
            throws InterruptedException {
        String port = port(from, link);
        from.connect(link, namespace, port, mtu);
        from.ip("link set %s address %s".formatted(link, mac(address)));
        namespace.ip("link set %s master %s".formatted(port, bridge));
        if (distance != null && bridge.equals(PUBLIC)) {
            distance.divert(port);
        }
    }

    /// At once: the kernel removes the links of a namespace only some time after it.
    void unplug(Namespace from, String link) throws InterruptedException {
        namespace.ip("link del " + port(from, link));
    }

    private static String port(Namespace from, String link) {
        return from.name() + "-" + link;
    }

    private static String mac(String address) {
        return "02:42"
                + "%08x".formatted(Cidr.number(address).orElseThrow()).replaceAll("..", ":$0");
    }
}
