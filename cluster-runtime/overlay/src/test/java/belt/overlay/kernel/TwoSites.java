package belt.overlay.kernel;

import belt.api.NetworkMessage.Endpoint;
import belt.api.NetworkMessage.EndpointKey;
import belt.api.NetworkMessage.Gateway;
import belt.api.NetworkMessage.NetworkDelivery;
import belt.api.NetworkMessage.NetworkUpdate;
import belt.api.NetworkMessage.SitePeer;
import belt.linux.Command;
import belt.linux.NetNamespace;
import belt.model.Location;
import belt.model.Network;
import belt.overlay.desired.PortGuard;
import belt.overlay.host.Host;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// A node whose public address a router translates, as at EC2, and one behind a masquerading router with no open port.
/// The lab's switch is the internet. Both nodes check the way back of every packet strictly.
final class TwoSites {
    static final String CLOUD_OUTSIDE = "198.51.100.1";
    static final String OFFICE_OUTSIDE = "198.51.100.2";

    /// @param namespace the node's own
    /// @param router the namespace of its router
    record Node(
            int number,
            String namespace,
            String router,
            Host host,
            Location location,
            TunnelKeys keys) {
        SitePeer peer() {
            return new SitePeer(location, keys.announced());
        }
    }

    final Lab lab = new Lab();
    final Node cloud;
    final Node office;
    private final List<Node> tunnelledByHand = new ArrayList<>();
    private final List<KernelNetworks> kernels = new ArrayList<>();

    /// @param folder for the keys
    TwoSites(Path folder) throws InterruptedException {
        cloud = node(1, "172.31.0", new Location("cloud", CLOUD_OUTSIDE), CLOUD_OUTSIDE, folder);
        office = node(2, "192.168.1", new Location("", ""), OFFICE_OUTSIDE, folder);
        translateForCloud(CLOUD_OUTSIDE);
        filter(
                office.router(),
                """
                table ip router {
                    chain out { type nat hook postrouting priority 100; oifname eth0 masquerade random; }
                    chain through { type filter hook forward priority 0; iifname eth0 ct state new drop; }
                }
                """);
        kernels.add(start(cloud));
        kernels.add(start(office));
    }

    /// Gives the node in the cloud a public address.
    void translateForCloud(String outside) throws InterruptedException {
        Lab.batch(cloud.router(), "addr flush dev eth0", "addr add " + outside + "/24 dev eth0");
        filter(
                cloud.router(),
                """
                flush ruleset
                table ip router {
                    chain in { type filter hook prerouting priority -300; ip daddr OUTSIDE ip daddr set INSIDE; }
                    chain out { type filter hook postrouting priority 300; ip saddr INSIDE ip saddr set OUTSIDE; }
                }
                """
                        .replace("OUTSIDE", outside)
                        .replace("INSIDE", cloud.host().address()));
    }

    static void filter(String namespace, String rules) throws InterruptedException {
        Lab.command(namespace, "nft", "-f", "-").withStdin(rules).output();
    }

    private Node node(int number, String range, Location location, String outside, Path folder)
            throws InterruptedException {
        String router = lab.host("r" + number, outside);
        String node = lab.add("s" + number);
        Lab.batch(
                router,
                "link add name lan type veth peer name eth0 netns " + node,
                "addr add " + range + ".1/24 dev lan",
                "link set dev lan up");
        Lab.batch(
                node,
                "addr add " + range + ".5/24 dev eth0",
                "link set dev eth0 up",
                "route add default via " + range + ".1");
        Lab.command(router, "sysctl", "-qw", "net.ipv4.ip_forward=1").output();
        Lab.command(node, "sysctl", "-qw", "net.ipv4.conf.all.rp_filter=1").output();
        TwoNodes.dropForwarded(node);
        var keys = new TunnelKeys(folder.resolve("keys" + number), Clock.systemUTC());
        keys.renew();
        var host =
                new Host(
                        "s" + number,
                        Lab.prefix("s" + number),
                        () -> range + ".5",
                        NetNamespace.named(node),
                        location.site());
        return new Node(number, node, router, host, location, keys);
    }

    private static KernelNetworks start(Node node) {
        return new KernelNetworks(
                node.host(),
                PortGuard.ALL,
                node.keys(),
                new NetworkNamespaces.Listener() {
                    @Override
                    public void opened(Network network, NetNamespace namespace) {}

                    @Override
                    public void closed(String network) {}
                });
    }

    KernelNetworks kernel(Node node) {
        return kernels.get(node.number() - 1);
    }

    /// As a new beltd does, which finds the kernel's state.
    void restart(Node node) {
        kernel(node).close();
        kernels.set(node.number() - 1, start(node));
    }

    static Endpoint endpoint(Network network, Node node, String address) {
        return new Endpoint(
                new EndpointKey(network.id(), "task" + node.number()),
                node.number(),
                node.host().address(),
                List.of(address),
                Tables.WEB,
                List.of(),
                true,
                network.spec().encrypted() ? node.keys().announced() : "",
                node.peer());
    }

    /// Tells both nodes everything, as the leader does.
    ///
    /// @param mtu of the smallest link
    void tell(List<Network> networks, List<Endpoint> endpoints, int mtu) throws Exception {
        for (Node node : List.of(cloud, office)) {
            var own = new Gateway(node.number(), node.host().address(), node.peer());
            NetworkUpdate all =
                    Tables.full(List.of(), endpoints, List.of(), List.of(), List.of(own))
                            .withNetworks(
                                    networks.stream()
                                            .map(each -> new NetworkDelivery(each, 4789, mtu, true))
                                            .toList());
            kernel(node).apply(all).get(30, TimeUnit.SECONDS);
        }
    }

    /// A container on a network, which echoes on port 7 and names itself and its client on port 80.
    String container(String name, Network network, Node node, String address)
            throws InterruptedException {
        NetworkLink link = kernel(node).attach(network.id(), name + "0123456789", List.of(address));
        String container =
                lab.container(name, node.namespace(), link, List.of(address + "/24"), "");
        lab.serve(container, 80);
        lab.echo(container, 7);
        return container;
    }

    /// Connects the two nodes as WireGuard's own manual does.
    void tunnelByHand(String inCloud, String inOffice) throws InterruptedException {
        var secrets = new ArrayList<String>();
        var open = new ArrayList<String>();
        for (int i = 0; i < 2; i++) {
            secrets.add(Command.of("wg", "genkey").output().strip());
            open.add(Command.of("wg", "pubkey").withStdin(secrets.getLast()).output().strip());
        }
        for (Node node : List.of(cloud, office)) {
            int own = node.number() - 1;
            String link = node.namespace() + "h";
            tunnelledByHand.add(node);
            if (!Lab.command(node.namespace(), "ip", "link", "add", link, "type", "wireguard")
                    .run()
                    .succeeded()) {
                Lab.command(node.namespace(), "setsid", "wireguard-go", link).output();
            }
            String peer = node.equals(office) ? "Endpoint = " + CLOUD_OUTSIDE + ":51900\n" : "";
            Lab.command(node.namespace(), "wg", "setconf", link, "/dev/stdin")
                    .withStdin(
                            "[Interface]\nPrivateKey = %s\nListenPort = 51900\n[Peer]\nPublicKey = %s\nAllowedIPs = 0.0.0.0/0\n%s"
                                    .formatted(secrets.get(own), open.get(1 - own), peer))
                    .output();
            Lab.batch(
                    node.namespace(),
                    "addr add " + (node.equals(cloud) ? inCloud : inOffice) + "/24 dev " + link,
                    "link set dev " + link + " mtu 1420 up");
        }
    }

    /// A container that is routed through {@link #tunnelByHand}: no bridge, no VXLAN, no isolation.
    String containerByHand(Node node) throws InterruptedException {
        String container = lab.add("box" + node.number());
        String gateway = "10.78." + node.number() + ".1";
        Lab.batch(
                node.namespace(),
                "link add name box mtu 1420 type veth peer name eth0 mtu 1420 netns " + container,
                "addr add " + gateway + "/24 dev box",
                "link set dev box up",
                "route add 10.78.0.0/16 dev " + node.namespace() + "h");
        Lab.batch(
                container,
                "addr add " + addressByHand(node) + "/24 dev eth0",
                "link set dev eth0 up",
                "route add default via " + gateway);
        Lab.command(node.namespace(), "sysctl", "-qw", "net.ipv4.ip_forward=1").output();
        Lab.command(
                        node.namespace(),
                        "iptables",
                        "-A",
                        "FORWARD",
                        "-s",
                        "10.78.0.0/16",
                        "-j",
                        "ACCEPT")
                .output();
        return container;
    }

    static String addressByHand(Node node) {
        return "10.78." + node.number() + ".2";
    }

    void remove() throws Exception {
        try {
            for (KernelNetworks each : kernels) {
                each.apply(Tables.nothing()).get(30, TimeUnit.SECONDS);
                each.close();
            }
            // wireguard-go ends with its device, and would keep the namespace until then
            for (Node node : tunnelledByHand) {
                Lab.command(node.namespace(), "ip", "link", "delete", node.namespace() + "h").run();
            }
        } finally {
            lab.remove();
        }
    }
}
