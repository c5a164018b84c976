package belt.overlay.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import belt.api.NetworkMessage.Endpoint;
import belt.api.NetworkMessage.Gateway;
import belt.api.NetworkMessage.NetworkUpdate;
import belt.linux.Command;
import belt.linux.NetNamespace;
import belt.model.Network;
import belt.model.Protocol;
import belt.overlay.host.Host;
import belt.overlay.table.NetworkTable.PortKey;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/// Two nodes with two containers each, on a network of their own (`s11` to `s22`) and on the ingress network (`i11` to
/// `i22`), and an external client. Containers serve port 80 and echo on port 7.
final class TwoNodes {
    static final String VIP = "10.50.0.100";
    static final String VIP_IPV6 = "fd50::100";
    static final String CLIENT = "10.9.0.100";
    private static final Network SHOP =
            Tables.network(Tables.SHOP, 4097, false, "10.50.0.0/24", "fd50::/64");
    private static final Network INGRESS =
            Tables.network(Tables.INGRESS, 4096, true, "10.60.0.0/24", "fd60::/64");

    final String client;
    final List<String> nodes = new ArrayList<>();
    final List<KernelNetworks> networks = new ArrayList<>();

    /// Ports in use by other processes on the first node.
    final Set<PortKey> taken = ConcurrentHashMap.newKeySet();

    final Lab lab;
    private final Map<String, String> containers = new HashMap<>();
    private final List<String> untouched = new ArrayList<>();

    TwoNodes() throws Exception {
        Lab.assumeAvailable();
        lab = new Lab();
        client = lab.host("cl", CLIENT);
        Lab.batch(client, "addr add fd09::100/64 dev eth0 nodad");
        lab.serve(client, 80);
        for (int node = 1; node <= 2; node++) {
            String host = lab.host("n" + node, "10.9.0." + node);
            dropForwarded(host);
            Lab.batch(host, "addr add fd09::" + node + "/64 dev eth0 nodad");
            untouched.add(state(host));
            nodes.add(host);
            networks.add(start(node));
            networks.getLast().apply(table()).get(10, TimeUnit.SECONDS);
        }
        for (int node = 1; node <= 2; node++) {
            for (int k = 1; k <= 2; k++) {
                add("s", SHOP, "10.50.0." + node + k, "fd50::" + node + k, node, k, "");
                add("i", INGRESS, "10.60.0." + node + k, "fd60::" + node + k, node, k, "10.60.0.1");
            }
        }
    }

    /// Sets the forwarding policy to drop, as the engine does.
    static void dropForwarded(String host) throws InterruptedException {
        for (String program : List.of("iptables", "ip6tables")) {
            Lab.command(host, program, "-P", "FORWARD", "DROP").output();
        }
    }

    /// Everything that the networks could leave behind in a node's own namespace.
    private static String state(String host) throws InterruptedException {
        return Lab.command(
                        host,
                        "sh",
                        "-c",
                        "ip -br link; ip -br addr; ip route; ip -6 route; ip rule; ip -6 rule;"
                                + " nft -s list ruleset")
                .output();
    }

    static Host host(int node) {
        return new Host(
                "n" + node,
                Lab.prefix("n" + node),
                () -> "10.9.0." + node,
                NetNamespace.named(Lab.prefix("n" + node).replace("-", "")));
    }

    KernelNetworks start(int node) {
        return new KernelNetworks(
                host(node),
                port -> node != 1 || !taken.contains(port),
                keys(node),
                new NetworkNamespaces.Listener() {
                    @Override
                    public void opened(Network network, NetNamespace namespace) {
                        assertThat(namespace.exists()).isTrue();
                    }

                    @Override
                    public void closed(String network) {}
                });
    }

    /// @return unused, since no network here is encrypted
    private static TunnelKeys keys(int node) {
        return new TunnelKeys(Path.of("target", "keys" + node), Clock.systemUTC());
    }

    private void add(
            String kind, Network network, String ipv4, String ipv6, int node, int k, String way)
            throws InterruptedException {
        String name = kind + node + k;
        KernelNetworks here = networks.get(node - 1);
        NetworkLink link = here.attach(network.id(), name + "0123456789", List.of(ipv4, ipv6));
        var addresses = List.of(ipv4 + "/24", ipv6 + "/64");
        String container = lab.container(name, nodes.get(node - 1), link, addresses, way);
        if (!way.isEmpty()) {
            Lab.batch(container, "route add default via fd60::1");
        }
        lab.serve(container, 80);
        lab.echo(container, 7);
        containers.put(name, container);
    }

    /// Configures an overlay manually: a VXLAN device on a bridge, and a container behind it, without any rule.
    ///
    /// @param address in a /24 range; the other node's container has the other one
    /// @return the container
    String byHand(int node, String address) throws InterruptedException {
        String middle = lab.add("hand" + node);
        String container = lab.add("box" + node);
        Lab.batch(
                nodes.get(node - 1),
                "link add name hand type vxlan id 77 dstport 4790 nolearning local 10.9.0." + node,
                "link set dev hand netns " + middle);
        Lab.batch(
                middle,
                "link add name br0 mtu 1450 type bridge",
                "link set dev br0 up",
                "link set dev hand mtu 1450 master br0 up",
                "link add name box mtu 1450 type veth peer name eth0 mtu 1450 netns " + container,
                "link set dev box master br0 up");
        Lab.batch(container, "addr add " + address + "/24 dev eth0", "link set dev eth0 up");
        String peer = "10.9.0." + (3 - node);
        String[] others = {
            "bridge", "fdb", "append", "00:00:00:00:00:00", "dev", "hand", "dst", peer
        };
        Lab.command(middle, others).output();
        return container;
    }

    /// Serves a port on the node itself.
    void serve(int node, int port) throws InterruptedException {
        lab.serve(nodes.get(node - 1), port);
    }

    void serve(String container, int port) throws InterruptedException {
        lab.serve(container, port);
    }

    static Endpoint shop(int node, int k) {
        return endpoint(Tables.SHOP, node, k, "10.50.0.", "fd50::");
    }

    static Endpoint ingress(int node, int k) {
        return endpoint(Tables.INGRESS, node, k, "10.60.0.", "fd60::");
    }

    private static Endpoint endpoint(String network, int node, int k, String ipv4, String ipv6) {
        String number = "" + node + k;
        return Tables.endpoint(
                network, "task" + number, "10.9.0." + node, ipv4 + number, ipv6 + number);
    }

    static NetworkUpdate table() {
        var endpoints = new ArrayList<Endpoint>();
        for (int node = 1; node <= 2; node++) {
            for (int k = 1; k <= 2; k++) {
                endpoints.add(shop(node, k));
                endpoints.add(ingress(node, k));
            }
        }
        return Tables.full(
                List.of(SHOP, INGRESS),
                endpoints,
                List.of(
                        Tables.service(Tables.SHOP, VIP, VIP_IPV6),
                        Tables.service(Tables.INGRESS, "10.60.0.100")),
                List.of(
                        Tables.port(8080, Protocol.TCP, 80, false),
                        Tables.port(8080, Protocol.UDP, 80, false),
                        Tables.port(8081, Protocol.TCP, 80, true),
                        Tables.port(8007, Protocol.TCP, 7, false),
                        Tables.process(8082, "10.9.0.2", 9000)),
                List.of(new Gateway(1, "10.9.0.1"), new Gateway(2, "10.9.0.2")));
    }

    String at(String name) {
        return containers.getOrDefault(name, "none");
    }

    /// Removes the networks from the nodes, and checks that these are as before.
    void close() throws Exception {
        try {
            takeNetworks();
            for (int node = 1; node <= networks.size(); node++) {
                assertThat(Command.of("ip", "netns").output())
                        .doesNotContain(Lab.prefix("n" + node));
                assertThat(state(nodes.get(node - 1))).isEqualTo(untouched.get(node - 1));
            }
        } finally {
            lab.remove();
        }
    }

    /// Removes everything, without the check, for tests in which other programs changed the nodes.
    void end() throws Exception {
        try {
            takeNetworks();
        } finally {
            lab.remove();
        }
    }

    private void takeNetworks() throws Exception {
        for (KernelNetworks here : networks) {
            here.apply(Tables.nothing()).get(30, TimeUnit.SECONDS);
            here.close();
        }
    }
}
