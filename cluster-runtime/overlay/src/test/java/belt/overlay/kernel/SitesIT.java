package belt.overlay.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import belt.api.NetworkMessage.Endpoint;
import belt.api.NetworkMessage.SitePeer;
import belt.core.Deadline;
import belt.linux.Command;
import belt.model.Location;
import belt.model.Network;
import belt.model.NetworkSpec;
import belt.overlay.kernel.TwoSites.Node;
import belt.overlay.peers.PingTargets;
import belt.overlay.table.Peer;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Networks between a node in a cloud and one behind NAT.
@Tag("full")
class SitesIT {
    private static final Network SHOP = Tables.network(Tables.SHOP, 4097, false, "10.50.0.0/24");
    private static final String IN_CLOUD = "10.50.0.11";
    private static final String IN_OFFICE = "10.50.0.12";

    @TempDir private Path folder;
    private TwoSites sites;
    private String first;
    private String second;

    @BeforeEach
    void aContainerInEachSite() throws Exception {
        Lab.assumeAvailable();
        Assumptions.assumeTrue(
                Command.of("sh", "-c", "command -v wg && command -v wireguard-go")
                        .run()
                        .succeeded(),
                "install the packages of dev/packages.txt: there is no WireGuard");
        sites = new TwoSites(folder);
        for (Node node : List.of(sites.cloud, sites.office)) {
            TwoSites.filter(
                    node.router(),
                    """
                    table ip watch {
                        chain in {
                            type filter hook prerouting priority -400;
                            iifname lan udp dport != { 51820, 51821 } udp sport != { 51820, 51821 } counter
                        }
                    }
                    """);
        }
        tell(1500);
        first = sites.container("c1", SHOP, sites.cloud, IN_CLOUD);
        second = sites.container("c2", SHOP, sites.office, IN_OFFICE);
        awaitAnswer(first, IN_OFFICE, "c2 " + IN_CLOUD);
    }

    @AfterEach
    void remove() throws Exception {
        if (sites != null) {
            sites.remove();
        }
    }

    private List<Endpoint> endpoints() {
        return List.of(
                TwoSites.endpoint(SHOP, sites.cloud, IN_CLOUD),
                TwoSites.endpoint(SHOP, sites.office, IN_OFFICE));
    }

    private void tell(int mtu) throws Exception {
        sites.tell(List.of(SHOP), endpoints(), mtu);
    }

    /// A handshake that came too early is repeated after five seconds.
    private static void awaitAnswer(String from, String address, String answer)
            throws InterruptedException {
        Deadline end = Deadline.in(Duration.ofSeconds(60));
        String seen = Lab.ask(from, address, 80);
        while (!seen.equals(answer) && end.pause(Duration.ofMillis(50))) {
            seen = Lab.ask(from, address, 80);
        }
        assertThat(seen).isEqualTo(answer);
    }

    private static String in(Node node, String script) throws InterruptedException {
        return Lab.command(node.namespace(), "sh", "-c", script).output();
    }

    private void assertOnlyWireGuardLeft(Node node) throws InterruptedException {
        assertThat(Lab.command(node.router(), "nft", "list", "table", "ip", "watch").output())
                .contains("packets 0 ");
    }

    @Test
    void segmentsOfAStreamReachAContainerTogether() throws Exception {
        TwoSites.filter(
                second,
                """
                table ip watch {
                    chain in { type filter hook input priority 0; meta length > 1500 counter; }
                }
                """);
        try (Socket socket = Lab.connect(first, IN_OFFICE, 7)) {
            Lab.exchange(socket, 4 << 20);
        }
        assertThat(Lab.command(second, "nft", "list", "table", "ip", "watch").output())
                .containsPattern("packets [1-9]");
    }

    @Test
    void containersTalkBothWaysAndOnlyWireGuardLeavesASite() throws Exception {
        assertThat(Lab.ask(second, IN_CLOUD, 80)).isEqualTo("c1 " + IN_OFFICE);
        assertThat(Lab.askUdp(first, IN_OFFICE, 80)).isEqualTo("c2 " + IN_CLOUD);
        try (Socket socket = Lab.connect(first, IN_OFFICE, 7)) {
            Lab.exchange(socket, 10 << 20);
        }

        assertOnlyWireGuardLeft(sites.cloud);
        assertOnlyWireGuardLeft(sites.office);
        assertThat(sites.kernel(sites.cloud).reconcile()).isZero();
        assertThat(sites.kernel(sites.office).inspect().differences()).isEmpty();
    }

    @Test
    void aLostSiteIsNoticedThroughTheTunnel() throws Exception {
        var office = new Peer(SHOP.id(), sites.office.host().address());
        var targets = Map.of(office, new PingTargets(List.of(IN_CLOUD), List.of(IN_OFFICE)));
        try (var peers = new WatchedPeers(sites.cloud.host(), sites.kernel(sites.cloud), targets)) {
            sites.lab.plug("r2", false);
            peers.awaitAvoided(Set.of(office));
            sites.lab.plug("r2", true);
            peers.awaitAvoided(Set.of());
        }
        assertOnlyWireGuardLeft(sites.cloud);
    }

    @Test
    void onlyBeltsPortsTakeTheTunnel() throws Exception {
        String link = SiteTunnel.link(sites.office.host());
        String route = "ip route get " + sites.cloud.host().address();
        sites.lab.serve(sites.cloud.namespace(), 2376);

        assertThat(in(sites.office, route + " ipproto tcp dport 22")).contains(" dev eth0 ");
        assertThat(in(sites.office, "ip route")).doesNotContain(link);
        assertThat(Lab.ask(sites.office.namespace(), sites.cloud.host().address(), 2376))
                .isEqualTo("s1 " + sites.office.host().address());
    }

    @Test
    void nothingLeavesInTheClearWhileTheLinkIsGone() throws Exception {
        in(sites.office, "ip link del " + SiteTunnel.link(sites.office.host()));

        assertThat(Lab.askUdp(second, IN_CLOUD, 80)).startsWith("failed");
        assertOnlyWireGuardLeft(sites.office);
        assertThat(sites.kernel(sites.office).inspect().differences())
                .extracting(KernelDifference::where)
                .containsExactly("tunnel to other sites");

        assertThat(sites.kernel(sites.office).reconcile()).isPositive();
        awaitAnswer(second, IN_CLOUD, "c1 " + IN_OFFICE);
    }

    @Test
    void aRestartKeepsTheWayThroughTheRouter() throws Exception {
        try (Socket socket = Lab.connect(first, IN_OFFICE, 7)) {
            sites.restart(sites.cloud);
            tell(1500);
            Lab.exchange(socket, 1 << 16);
        }
    }

    @Test
    void theOtherSiteFollowsANewPublicAddress() throws Exception {
        sites.translateForCloud("198.51.100.3");
        var moved =
                new SitePeer(new Location("cloud", "198.51.100.3"), sites.cloud.keys().announced());
        sites.tell(
                List.of(SHOP),
                List.of(endpoints().getFirst().withPeer(moved), endpoints().getLast()),
                1500);

        awaitAnswer(second, IN_CLOUD, "c1 " + IN_OFFICE);
    }

    @Test
    void runningContainersFollowTheSmallestLink() throws Exception {
        assertThat(Lab.command(first, "ip", "link", "show", "eth0").output())
                .contains(" mtu 1370 ");
        try (Socket socket = Lab.connect(first, IN_OFFICE, 7)) {
            Lab.exchange(socket, 1 << 20);
            in(sites.office, "ip link set dev eth0 mtu 1450");
            tell(1450);

            Lab.exchange(socket, 1 << 20);
        }
        for (String container : List.of(first, second)) {
            assertThat(Lab.command(container, "ip", "link", "show", "eth0").output())
                    .contains(" mtu 1320 ");
        }
        assertThat(Lab.askUdp(first, IN_OFFICE, 80)).isEqualTo("c2 " + IN_CLOUD);
        assertThat(sites.kernel(sites.cloud).reconcile()).isZero();
    }

    @Test
    void anEncryptedNetworkNeedsNoSecondTunnel() throws Exception {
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
        Network plain = Tables.network("safesafesafesafesafesafes", 4098, false, "10.70.0.0/24");
        var safe = new Network(plain.id(), plain.meta(), spec, plain.vni(), plain.subnets());
        sites.tell(
                List.of(safe),
                List.of(
                        TwoSites.endpoint(safe, sites.cloud, "10.70.0.11"),
                        TwoSites.endpoint(safe, sites.office, "10.70.0.12")),
                1500);
        String client = sites.container("c3", safe, sites.cloud, "10.70.0.11");
        sites.container("c4", safe, sites.office, "10.70.0.12");

        awaitAnswer(client, "10.70.0.12", "c4 10.70.0.11");
        assertOnlyWireGuardLeft(sites.cloud);
        assertThat(in(sites.cloud, "ip -br link; ip rule; nft list tables"))
                .doesNotContain(SiteTunnel.link(sites.cloud.host()), "7701", "belt_sites");
    }
}
