package belt.overlay.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import belt.api.NetworkMessage.Endpoint;
import belt.api.NetworkMessage.MeshPort;
import belt.core.Deadline;
import belt.linux.AddressSet;
import belt.model.Protocol;
import belt.overlay.desired.PingRules;
import belt.overlay.names.NameIndex;
import belt.overlay.peers.PingTargets;
import belt.overlay.table.NetworkTable;
import belt.overlay.table.Peer;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// The first of two nodes watches the second. No leader tells it anything.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
class SilentPeerIT {
    private static final String FIRST = "10.9.0.1";
    private static final String SECOND = "10.9.0.2";
    private static final Set<Peer> ALL_WAYS =
            Set.of(
                    new Peer(Tables.SHOP, SECOND),
                    new Peer(Tables.INGRESS, SECOND),
                    new Peer(Peer.DIRECT, SECOND));

    private final NetworkTable table = new NetworkTable();
    private TwoNodes cluster;
    private KernelNetworks first;

    @BeforeAll
    void open() throws Exception {
        cluster = new TwoNodes();
        first = cluster.networks.getFirst();
        cluster.serve(1, 9000);
        cluster.serve(2, 9000);
        var processes =
                Stream.of(FIRST, SECOND)
                        .flatMap(node -> Tables.process(8083, node, 9000).others().stream())
                        .toList();
        var port = new MeshPort(8083, Protocol.TCP, Tables.SHELL, 9000, false, processes);
        table.apply(TwoNodes.table());
        table.apply(Tables.endpoints(List.of(), List.of()).withPorts(List.of(port)));
    }

    @BeforeEach
    void allIsWell() throws Exception {
        first.avoid(Set.of()).get(30, TimeUnit.SECONDS);
        first.apply(table.all()).get(30, TimeUnit.SECONDS);
    }

    @AfterAll
    void leavesNothingBehind() throws Exception {
        if (cluster != null) {
            cluster.close();
        }
    }

    /// Who answers on all ways of the first node.
    private Set<String> answering() throws InterruptedException {
        var names = new TreeSet<String>();
        for (int i = 0; i < 4; i++) {
            Stream.of(
                            Lab.ask(cluster.client, FIRST, 8080),
                            Lab.askUdp(cluster.client, FIRST, 8080),
                            Lab.ask(cluster.client, FIRST, 8083),
                            Lab.ask(cluster.at("s11"), TwoNodes.VIP, 80),
                            Lab.ask(cluster.at("s11"), TwoNodes.VIP_IPV6, 80))
                    .forEach(answer -> names.add(answer.split(" ")[0]));
        }
        return names;
    }

    @Test
    void aDeadNodeGetsNoNewConnectionsUntilItsKernelAnswersAgain() throws Exception {
        cluster.networks.getLast().close(); // its beltd is stopped throughout
        try (var peers = new WatchedPeers(TwoNodes.host(1), first, PingTargets.of(table, FIRST));
                AddressSet unanswered =
                        Lab.in(TwoNodes.host(1).place(Tables.SHOP), PingRules::openUnanswered)) {
            assertThat(answering()).hasSize(10).doesNotContain("failed:");

            cluster.lab.plug("n2", false);
            var begun = new ArrayList<SocketChannel>();
            for (int i = 0; i < 4; i++) {
                begun.add(begin(cluster.client, FIRST, 8080));
                begun.add(begin(cluster.at("s11"), TwoNodes.VIP, 80));
            }
            try (var _ = begin(cluster.at("s11"), "10.50.0.21", 80)) {
                await(() -> unanswered.read().contains("10.50.0.21"));
                peers.awaitAvoided(ALL_WAYS);
                assertThat(first.inspect().differences()).isEmpty();
            }

            assertThat(answering()).containsExactly("i11", "i12", "n1", "s11", "s12");
            for (SocketChannel each : begun) {
                try (each;
                        var selector = Selector.open()) {
                    each.register(selector, SelectionKey.OP_CONNECT | SelectionKey.OP_READ);
                    selector.select(30_000);
                    assertThat(each.finishConnect()).as("a handshake moves on").isTrue();
                }
            }

            cluster.lab.plug("n2", true);
            peers.awaitAvoided(Set.of());
            assertThat(answering()).hasSize(10).doesNotContain("failed:");
        } finally {
            cluster.lab.plug("n2", true);
            cluster.networks.set(1, cluster.start(2));
            cluster.networks.getLast().apply(TwoNodes.table()).get(30, TimeUnit.SECONDS);
        }
    }

    private static void await(Deadline.Condition condition) throws InterruptedException {
        assertThat(Deadline.in(Duration.ofSeconds(30)).await(Duration.ofMillis(50), condition))
                .isTrue();
    }

    private static SocketChannel begin(String from, String address, int port) throws Exception {
        SocketChannel channel = Lab.in(from, SocketChannel::open);
        channel.configureBlocking(false);
        channel.connect(new InetSocketAddress(address, port));
        return channel;
    }

    @Test
    void theLastTasksOfAServiceAreKeptAlthoughTheyAreSuspected() throws Exception {
        first.avoid(ALL_WAYS).get(30, TimeUnit.SECONDS);
        var own =
                Stream.of(1, 2)
                        .flatMap(k -> Stream.of(TwoNodes.shop(1, k), TwoNodes.ingress(1, k)));
        first.apply(Tables.endpoints(own.map(Endpoint::resting).toList(), List.of()))
                .get(30, TimeUnit.SECONDS);

        assertThat(answering()).containsExactly("i21", "i22", "n1", "s21", "s22");
        assertThat(Lab.ask(cluster.client, FIRST, 8082)).startsWith("n2");
    }

    @Test
    void namesFollow() {
        var index = new NameIndex();
        index.apply(table.all());
        index.avoid(ALL_WAYS);

        assertThat(index.find(Tables.SHOP, "tasks.web", "").addresses())
                .containsExactlyInAnyOrder("10.50.0.11", "10.50.0.12", "fd50::11", "fd50::12");
    }
}
