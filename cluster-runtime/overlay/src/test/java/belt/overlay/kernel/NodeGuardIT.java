package belt.overlay.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import belt.model.NetworkAttachment;
import belt.overlay.desired.MacAddress;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// What must not arrive, on nodes that forward everything else. Each test sends datagrams that are to be dropped and then
/// one that is not, and sees which arrive.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class NodeGuardIT {
    private static final int PORT = 5000;
    private static final String LAST = "allowed";

    private TwoNodes cluster;
    private String first = "";
    private String second = "";
    private String process = "";

    /// Behind a bridge of the first node, masqueraded as the engine does.
    private String plain = "";

    @BeforeAll
    void open() throws Exception {
        cluster = new TwoNodes();
        first = cluster.nodes.getFirst();
        second = cluster.nodes.getLast();
        for (String node : cluster.nodes) {
            sh(node, "iptables -P FORWARD ACCEPT; ip6tables -P FORWARD ACCEPT");
        }
        plain = behind("docker0", "172.17.0");
        process = process("processprocessprocessproc", "10.50.0.13/24");
    }

    @AfterAll
    void end() throws Exception {
        if (cluster != null) {
            cluster.networks.getFirst().leave("processprocessprocessproc");
            cluster.networks.getFirst().leave("otherotherotherotherother");
            cluster.end();
        }
    }

    private String behind(String link, String range) throws InterruptedException {
        String inside = cluster.lab.add(link);
        sh(
                first,
                """
                ip link add %1$s up type veth peer name eth0 netns %3$s
                ip addr add %2$s.1/24 dev %1$s
                iptables -t nat -A POSTROUTING -s %2$s.0/24 ! -o %1$s -j MASQUERADE
                """
                        .formatted(link, range, inside));
        Lab.batch(
                inside,
                "addr add " + range + ".2/24 dev eth0",
                "link set dev eth0 up",
                "route add default via " + range + ".1");
        return inside;
    }

    private String process(String id, String address) throws InterruptedException {
        var attachment = new NetworkAttachment(Tables.SHOP, List.of(address));
        var place = new TaskNetworks.Place(id, List.of(attachment), List.of());
        cluster.networks.getFirst().join(place);
        return Lab.prefix("n1") + "task-" + id;
    }

    private static String sh(String place, String script) throws InterruptedException {
        return Lab.command(place, "sh", "-ec", script).output();
    }

    private static DatagramSocket listen(String place) throws InterruptedException {
        return Lab.in(place, () -> new DatagramSocket(PORT));
    }

    private static void send(String from, String to, int port, byte[] bytes)
            throws InterruptedException {
        Lab.in(
                from,
                () -> {
                    try (var socket = new DatagramSocket()) {
                        var address = new InetSocketAddress(to, port);
                        socket.send(new DatagramPacket(bytes, bytes.length, address));
                    }
                    return to;
                });
    }

    private static void send(String from, String to, String text) throws InterruptedException {
        send(from, to, PORT, text.getBytes(StandardCharsets.UTF_8));
    }

    /// All that arrived before {@link #LAST}, which has to.
    private static List<String> before(DatagramSocket socket) throws IOException {
        socket.setSoTimeout(5000);
        var texts = new ArrayList<String>();
        while (!texts.contains(LAST)) {
            var packet = new DatagramPacket(new byte[100], 100);
            socket.receive(packet);
            texts.add(new String(packet.getData(), 0, packet.getLength(), StandardCharsets.UTF_8));
        }
        texts.remove(LAST);
        return texts;
    }

    /// A datagram to a task, in a frame of the network `shop`.
    private static byte[] frame(String task, String text) throws IOException {
        byte[] data = text.getBytes(StandardCharsets.UTF_8);
        ByteBuffer ip = ByteBuffer.allocate(20);
        ip.putInt(0x45000000 + 28 + data.length).putInt(0).putInt(0x40110000);
        ip.put(InetAddress.ofLiteral("10.50.0.99").getAddress());
        ip.put(InetAddress.ofLiteral(task).getAddress());
        int sum = 0;
        for (int i = 0; i < 20; i += 2) {
            sum += ip.getChar(i);
        }
        ip.putShort(10, (short) ~((sum & 0xffff) + (sum >> 16)));
        return ByteBuffer.allocate(50 + data.length)
                .putInt(0x08000000)
                .putInt(4097 << 8)
                .put(HexFormat.ofDelimiter(":").parseHex(MacAddress.ofEndpoint(List.of(task))))
                .put(HexFormat.of().parseHex("02420a3200630800"))
                .put(ip.array())
                .putInt(PORT << 16 | PORT)
                .putInt((8 + data.length) << 16)
                .put(data)
                .array();
    }

    @Test
    void framesAreTakenFromOtherNodesAlone() throws Exception {
        String renamed = behind("custom0", "172.19.0");
        var senders = List.of(cluster.client, cluster.at("i11"), plain, process, renamed);
        try (DatagramSocket here = listen(cluster.at("s11"));
                DatagramSocket there = listen(cluster.at("s21"))) {
            for (String from : senders) {
                send(from, "10.9.0.1", 4789, frame("10.50.0.11", from));
                send(from, "10.9.0.2", 4789, frame("10.50.0.21", from));
            }
            send(first, "10.9.0.1", 4789, frame("10.50.0.11", "own address"));
            send(first, "127.0.0.1", 4789, frame("10.50.0.11", "loopback"));
            sh(
                    plain,
                    "ip addr add 10.9.0.2/32 dev lo; ip route add 10.9.0.1 via 172.17.0.1 src 10.9.0.2");
            send(plain, "10.9.0.1", 4789, frame("10.50.0.11", "a member's address"));
            sh(plain, "ip addr del 10.9.0.2/32 dev lo");

            send(second, "10.9.0.1", 4789, frame("10.50.0.11", LAST));
            send(first, "10.9.0.2", 4789, frame("10.50.0.21", LAST));
            assertThat(before(here)).isEmpty();
            assertThat(before(there)).isEmpty();
        }
    }

    @Test
    void theHostsOwnVxlanOnTheSamePortIsLeftAlone() throws Exception {
        String add =
                "ip link add own up type vxlan id 9 dstport 4789 nolearning remote %s;"
                        + " ip addr add 192.168.9.%d/24 dev own";
        sh(cluster.client, add.formatted("10.9.0.1", 2));
        sh(first, add.formatted(TwoNodes.CLIENT, 1));
        assertThat(Lab.ask(first, "192.168.9.2", 80)).isEqualTo("cl 192.168.9.1");
    }

    @Test
    void tasksOnTheIngressNetworkAreReachedAtTargetPortsAlone() throws Exception {
        String from = cluster.at("i12");
        String ingress = Lab.prefix("n1") + Tables.INGRESS;
        Lab.batch(cluster.client, "route replace 10.60.0.0/24 via 10.9.0.1");
        // the route of an older build, or of the administrator
        Lab.batch(first, "route add 10.60.0.0/24 via 169.254.77.2");
        for (String task : List.of("11", "21")) {
            String address = "10.60.0." + task;
            try (DatagramSocket socket = listen(cluster.at("i" + task))) {
                send(from, address, "on the bridge");
                send(from, "fd60::" + task, "on the bridge, IPv6");
                sh(from, "ip route add " + address + " via 10.60.0.1");
                send(from, address, "through the gateway");
                send(cluster.client, address, "neighbour");
                send(plain, address, "container");
                send(process, address, "process");
                if (task.equals("21")) {
                    send(ingress, address, "another node, but no target port");
                }
                send(Lab.prefix("n" + task.charAt(0)) + Tables.INGRESS, address, LAST);
                assertThat(before(socket)).isEmpty();
            }
        }
        Lab.batch(first, "route del 10.60.0.0/24");
        assertThat(Lab.askUdp(ingress, "10.60.0.21", 80)).startsWith("i21");
    }

    @Test
    void aTaskCannotPoseAsANode() throws Exception {
        String from = cluster.at("i22");
        sh(from, "ip link set dev eth0 address " + MacAddress.ofNode(1));
        sh(from, "ip neigh replace 10.60.0.21 lladdr 02:42:0a:3c:00:15 dev eth0");
        String task = cluster.at("i21");
        sh(
                task,
                "nft 'table ip seen { chain in { type filter hook input priority 0; udp dport 80 counter; }; }'");
        send(from, "10.60.0.21", 80, new byte[1]);
        assertThat(Lab.askUdp(Lab.prefix("n1") + Tables.INGRESS, "10.60.0.21", 80))
                .startsWith("i21");
        sh(from, "ip link set dev eth0 address " + MacAddress.ofEndpoint(List.of("10.60.0.22")));
        assertThat(sh(task, "nft list table ip seen")).contains("packets 1 ");
    }

    @Test
    void processesAndContainersAreNotReachedThroughTheirNode() throws Exception {
        String other = process("otherotherotherotherother", "10.50.0.14/24");
        Lab.batch(cluster.client, "route replace 169.254.80.0/20 via 10.9.0.1");
        try (DatagramSocket inProcess = listen(process);
                DatagramSocket inContainer = listen(plain)) {
            for (String from : List.of(cluster.client, cluster.at("i11"), plain, other)) {
                send(from, "169.254.80.2", from);
            }
            send(cluster.at("i11"), "172.17.0.2", "task");
            send(process, "172.17.0.2", "process");
            send(first, "169.254.80.2", LAST);
            send(first, "172.17.0.2", LAST);
            assertThat(before(inProcess)).isEmpty();
            assertThat(before(inContainer)).isEmpty();
        }
    }

    @Test
    void aBridgeThatIsNotTheEnginesIsAWayOut() throws Exception {
        String lan = behind("br-lan", "172.20.0");
        String compose = behind("br-0123456789ab", "172.21.0");
        cluster.networks.getFirst().reconcile();
        cluster.serve(lan, 80);
        assertThat(Lab.ask(cluster.at("i11"), "172.20.0.2", 80)).isEqualTo("br-lan 172.20.0.1");
        try (DatagramSocket socket = listen(compose)) {
            send(cluster.at("i11"), "172.21.0.2", "task");
            send(first, "172.21.0.2", LAST);
            assertThat(before(socket)).isEmpty();
        }
    }

    @Test
    void forwardingComesWithAPolicyExceptOnARouter(@TempDir Path root) throws Exception {
        String name = cluster.lab.add("n3");
        var policy = new ForwardPolicy(TwoNodes.host(3), root);
        String off = "sysctl -qw net.ipv4.ip_forward=0 net.ipv6.conf.all.forwarding=0;";
        String accept = "iptables -P FORWARD ACCEPT; ip6tables -P FORWARD ACCEPT";
        String show = "echo $(iptables -S FORWARD; ip6tables -S FORWARD)";
        sh(name, off + accept);
        assertThat(policy.enable("ip") + policy.enable("ip6")).isEqualTo(2);
        assertThat(sh(name, show)).contains("-P FORWARD DROP -P FORWARD DROP");

        sh(name, accept); // somebody else has turned it on
        assertThat(policy.enable("ip")).isZero();
        policy.catchUp("ip");
        assertThat(sh(name, show)).doesNotContain("DROP");

        Files.createDirectories(root.resolve("etc/belt"));
        Path settings = Files.createDirectories(root.resolve("etc/sysctl.d"));
        Files.writeString(root.resolve("etc/belt/sysctl.before"), "net.ipv4.ip_forward=0\n");
        Files.writeString(settings.resolve("90-belt.conf"), "net.ipv4.ip_forward = 1\n");
        Files.writeString(settings.resolve("99-sysctl.conf"), "#net.ipv4.ip_forward=1\n");
        policy.catchUp("ip"); // an older build has
        assertThat(sh(name, show)).contains("-P FORWARD DROP -P FORWARD ACCEPT");

        sh(name, off + accept);
        Files.writeString(settings.resolve("10-router.conf"), "net.ipv4.ip_forward = 1\n");
        policy.catchUp("ip");
        assertThat(policy.enable("ip")).isOne();
        assertThat(sh(name, show)).doesNotContain("DROP");
    }
}
