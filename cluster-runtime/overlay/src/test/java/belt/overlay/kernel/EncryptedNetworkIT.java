package belt.overlay.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import belt.api.NetworkMessage.Endpoint;
import belt.api.NetworkMessage.NetworkUpdate;
import belt.linux.Command;
import belt.linux.NetNamespace;
import belt.model.Meta;
import belt.model.Network;
import belt.model.Network.Subnet;
import belt.model.NetworkSpec;
import belt.overlay.desired.MacAddress;
import belt.overlay.desired.PortGuard;
import belt.overlay.diagnosis.PathProbe;
import belt.overlay.diagnosis.ProbeOrder;
import belt.overlay.diagnosis.ProbeReport.Heard;
import belt.overlay.host.Host;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Two nodes with a container each on an encrypted network.
class EncryptedNetworkIT {
    private static final String ID = "safesafesafesafesafesafes";
    private static final int VNI = 4098;
    private static final Duration SHORT = Duration.ofMillis(400);
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    @TempDir private Path folder;
    private Lab lab;
    private final List<String> nodes = new ArrayList<>();
    private final List<String> containers = new ArrayList<>();
    private final List<TunnelKeys> keys = new ArrayList<>();
    private final List<KernelNetworks> networks = new ArrayList<>();

    @BeforeEach
    void twoNodes() throws Exception {
        Lab.assumeAvailable();
        for (String program : List.of("wg", "wireguard-go", "tcpdump")) {
            Assumptions.assumeTrue(
                    Command.of("sh", "-c", "command -v " + program).run().succeeded(),
                    "install the packages of dev/packages.txt: there is no " + program);
        }
        lab = new Lab();
        for (int node = 1; node <= 2; node++) {
            nodes.add(lab.host("e" + node, address(node)));
            TwoNodes.dropForwarded(nodes.getLast());
            keys.add(keys(node, Instant.EPOCH));
            keys.getLast().renew();
            networks.add(start(node, keys.getLast()));
        }
        tellAll();
        for (int node = 1; node <= 2; node++) {
            String name = "c" + node;
            NetworkLink link =
                    networks.get(node - 1).attach(ID, name + "0123456789", List.of(inside(node)));
            containers.add(
                    lab.container(
                            name, nodes.get(node - 1), link, List.of(inside(node) + "/24"), ""));
            lab.serve(containers.getLast(), 80);
            lab.echo(containers.getLast(), 7);
        }
    }

    @AfterEach
    void leavesNothingBehind() throws Exception {
        if (lab == null) {
            return;
        }
        try {
            for (KernelNetworks each : networks) {
                each.apply(Tables.nothing()).get(30, TimeUnit.SECONDS);
                each.close();
            }
            for (int node = 1; node <= nodes.size(); node++) {
                assertThat(Command.of("ip", "netns").output())
                        .doesNotContain(Lab.prefix("e" + node));
                assertThat(Command.of("ip", "-n", nodes.get(node - 1), "-br", "link").output())
                        .doesNotContain("wg");
            }
        } finally {
            lab.remove();
        }
    }

    private static String address(int node) {
        return "10.9.0." + node;
    }

    private static String inside(int node) {
        return "10.70.0.1" + node;
    }

    private TunnelKeys keys(int node, Instant now) {
        return new TunnelKeys(folder.resolve("keys" + node), Clock.fixed(now, ZoneOffset.UTC));
    }

    private static Host host(int node) {
        String prefix = Lab.prefix("e" + node);
        return new Host(
                "e" + node,
                prefix,
                () -> address(node),
                NetNamespace.named(prefix.replace("-", "")));
    }

    private static KernelNetworks start(int node, TunnelKeys keys) {
        return new KernelNetworks(
                host(node),
                PortGuard.ALL,
                keys,
                new NetworkNamespaces.Listener() {
                    @Override
                    public void opened(Network network, NetNamespace namespace) {}

                    @Override
                    public void closed(String network) {}
                });
    }

    private static Network network() {
        var spec =
                new NetworkSpec(
                        "safe",
                        Map.of(),
                        NetworkSpec.OVERLAY,
                        Map.of(NetworkSpec.ENCRYPTED, ""),
                        false,
                        false,
                        false,
                        false,
                        "default",
                        Map.of(),
                        List.of(),
                        "");
        String range = "10.70.0.0/24";
        return new Network(
                ID,
                new Meta(1, Instant.EPOCH, Instant.EPOCH),
                spec,
                VNI,
                List.of(new Subnet(range, "10.70.0.1", range, List.of(), "")));
    }

    private Endpoint endpoint(int node) {
        return Tables.endpoint(ID, "task" + node, address(node), inside(node))
                .withTunnelKey(keys.get(node - 1).announced());
    }

    /// Sends all nodes the present keys, as the leader does.
    private void tellAll() throws Exception {
        NetworkUpdate all =
                Tables.full(
                        List.of(network()),
                        List.of(endpoint(1), endpoint(2)),
                        List.of(),
                        List.of(),
                        List.of());
        for (KernelNetworks each : networks.reversed()) {
            each.apply(all).get(10, TimeUnit.SECONDS);
        }
    }

    private String ask(int from) throws InterruptedException {
        return Lab.ask(containers.get(from - 1), inside(3 - from), 80);
    }

    /// Whether a datagram from a namespace arrives in the second node's container.
    private boolean arrives(String from, Duration within) throws InterruptedException {
        try (DatagramSocket receiver = Lab.in(containers.get(1), () -> new DatagramSocket(9));
                DatagramSocket sender = Lab.in(from, () -> new DatagramSocket())) {
            receiver.setSoTimeout((int) within.toMillis());
            sender.send(new DatagramPacket(new byte[9], 9, new InetSocketAddress(inside(2), 9)));
            receiver.receive(new DatagramPacket(new byte[9], 9));
            return true;
        } catch (SocketTimeoutException e) {
            return false;
        } catch (IOException e) {
            throw new AssertionError("sending failed", e);
        }
    }

    @Test
    void nothingIsReadableOnTheWire() throws Exception {
        Path capture = folder.resolve("wire");
        Process tcpdump =
                Lab.in(
                        nodes.getFirst(),
                        () ->
                                new ProcessBuilder(
                                                "tcpdump",
                                                "--immediate-mode",
                                                "-i",
                                                "eth0",
                                                "-U",
                                                "-Z",
                                                "root",
                                                "-w",
                                                capture.toString())
                                        .redirectErrorStream(true)
                                        .start());
        try (var said = tcpdump.inputReader(StandardCharsets.UTF_8)) {
            String line = said.readLine();
            while (line != null && !line.contains("listening on")) {
                line = said.readLine();
            }
            assertThat(ask(1)).isEqualTo("c2 " + inside(1));
            assertThat(ask(2)).isEqualTo("c1 " + inside(2));
            try (Socket socket = Lab.connect(containers.getFirst(), inside(2), 7)) {
                Lab.exchange(socket, 1 << 18);
            }
        } finally {
            tcpdump.destroy();
            tcpdump.waitFor();
        }
        assertThat(new String(Files.readAllBytes(capture), StandardCharsets.ISO_8859_1))
                .doesNotContain(inside(1))
                .doesNotContain(inside(2));
        assertThat(read(capture, "udp port " + Tunnel.PORT)).hasSizeGreaterThan(100);
        assertThat(read(capture, "(udp or tcp) and not udp port " + Tunnel.PORT)).isEmpty();
        assertThat(read(capture, "ip[6:2] & 0x3fff != 0")).as("fragments").isEmpty();
    }

    private static List<String> read(Path capture, String filter) throws InterruptedException {
        return Command.of("tcpdump", "-n", "-r", capture.toString(), filter)
                .output()
                .lines()
                .toList();
    }

    @Test
    @Tag("full")
    void framesInTheClearAreNotAccepted() throws Exception {
        assertThat(arrives(containers.getFirst(), TIMEOUT)).isTrue();
        String mac = MacAddress.ofEndpoint(List.of(inside(2)));
        Lab.batch(
                nodes.getFirst(),
                "link add name clear type vxlan id "
                        + VNI
                        + " dstport 4789 nolearning remote "
                        + address(2),
                "addr add 10.70.0.99/24 dev clear",
                "link set dev clear up",
                "neigh add " + inside(2) + " lladdr " + mac + " dev clear");
        assertThat(arrives(nodes.getFirst(), SHORT)).isFalse();
        Lab.batch(nodes.getFirst(), "link del clear");
    }

    @Test
    @Tag("full")
    void withoutAKeyThereIsNoTraffic() throws Exception {
        assertThat(arrives(containers.getFirst(), TIMEOUT)).isTrue();
        KernelNetworks first = networks.getFirst();
        first.apply(Tables.endpoints(List.of(endpoint(2).withTunnelKey("")), List.of()))
                .get(9, TimeUnit.SECONDS);
        assertThat(arrives(containers.getFirst(), SHORT)).isFalse();
        first.apply(Tables.endpoints(List.of(endpoint(2)), List.of())).get(9, TimeUnit.SECONDS);
        assertThat(ask(1)).startsWith("c2");
    }

    @Test
    @Tag("full")
    void aProbeFindsAClosedPort() throws Exception {
        var second = List.of(new ProbeOrder.Peer(2, address(2)));
        var order = new ProbeOrder(1, 1, 4789, 1500, Duration.ofSeconds(5), second, List.of());
        var probe = new PathProbe(host(1));
        assertThat(probe.run(order).peers()).extracting(Heard::encrypted).containsExactly(true);
        String rule = "iptables -A INPUT -p udp --dport " + Tunnel.PORT + " -j DROP";
        Lab.command(nodes.get(1), rule.split(" ")).output();
        assertThat(probe.run(order).peers()).extracting(Heard::encrypted).containsExactly(false);
    }

    @Test
    @Tag("full")
    void keysAreReplacedAndDamageIsRepaired() throws Exception {
        try (Socket socket = Lab.connect(containers.getFirst(), inside(2), 7)) {
            Lab.exchange(socket, 1000);
            String before = keys.getFirst().announced();
            keys.set(0, keys(1, Instant.EPOCH.plus(TunnelKeys.LIFETIME)));
            networks.getFirst().close();
            networks.set(0, start(1, keys.getFirst()));
            tellAll();
            assertThat(networks.getFirst().reconcile()).as("a restart changes nothing").isZero();

            keys.getFirst().renew();
            assertThat(keys.getFirst().announced()).isNotEqualTo(before);
            tellAll();
            Lab.exchange(socket, 1000);
        }
        String tunnel = Lab.prefix("e1") + Tunnel.PLACE;
        String link = Lab.prefix("e1").replace("-", "") + "wg";
        Lab.batch(tunnel, "link del " + link);
        assertThat(networks.getFirst().inspect().differences()).hasSize(1);
        assertThat(networks.getFirst().reconcile()).isEqualTo(1);
        assertThat(networks.getFirst().inspect().differences()).isEmpty();
        assertThat(ask(1)).startsWith("c2");
    }
}
