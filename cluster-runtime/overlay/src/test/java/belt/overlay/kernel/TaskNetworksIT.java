package belt.overlay.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.linux.NetNamespace;
import belt.model.NetworkAttachment;
import belt.model.Protocol;
import belt.overlay.kernel.TaskNetworks.HostPort;
import belt.overlay.kernel.TaskNetworks.Place;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// Namespaces of processes, together with containers on the same networks.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TaskNetworksIT {
    private static final String TASK = "processprocessprocessproc";
    private static final Place PLACE =
            new Place(
                    TASK,
                    List.of(
                            new NetworkAttachment(
                                    Tables.SHOP, List.of("10.50.0.13/24", "fd50::13/64")),
                            new NetworkAttachment(
                                    Tables.INGRESS, List.of("10.60.0.13/24", "fd60::13/64"))),
                    List.of(
                            new HostPort(Protocol.TCP, 9080, 80),
                            new HostPort(Protocol.UDP, 9080, 80)));

    private TwoNodes cluster;

    @BeforeAll
    void open() throws Exception {
        cluster = new TwoNodes();
    }

    @AfterAll
    void leavesNothingBehind() throws Exception {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void aProcessIsReachedAsAContainerIsAndOnItsNodesPorts() throws Exception {
        KernelNetworks first = cluster.networks.getFirst();
        TaskNetworks.Joined joined = first.join(PLACE);
        NetNamespace namespace = joined.namespace();
        assertThat(joined.nameServer()).isEqualTo("10.50.0.1");
        String name = namespace.file().getFileName().toString();
        cluster.serve(name, 80);
        var endpoints = List.of(TwoNodes.shop(1, 3), TwoNodes.ingress(1, 3));
        for (KernelNetworks each : cluster.networks) {
            each.apply(Tables.endpoints(endpoints, List.of())).get(9, TimeUnit.SECONDS);
        }

        assertThat(Lab.ask(cluster.at("s21"), "10.50.0.13", 80)).endsWith(" 10.50.0.21");
        assertThat(Lab.ask(cluster.at("s21"), "fd50::13", 80)).contains(" fd50:");
        assertThat(Lab.ask(name, TwoNodes.VIP, 80)).endsWith(" 10.50.0.13");
        for (String node : List.of("10.9.0.1", "10.9.0.2")) {
            var seen = new java.util.TreeSet<String>();
            for (int i = 0; i < 5; i++) {
                seen.add(Lab.ask(cluster.client, node, 8080));
            }
            assertThat(seen).hasSize(5).allMatch(answer -> answer.endsWith(TwoNodes.CLIENT));
        }
        hostPortsAnswer(name);
        KernelNetworks here = first;
        var rival = new Place("rivalrivalrival", PLACE.attachments().subList(0, 1), PLACE.ports());
        assertThatThrownBy(() -> here.join(rival)).hasMessageContaining("port 9080/tcp");
        assertThat(Lab.ask(name, "10.9.0.100", 80)).isEqualTo("cl 10.9.0.1");

        Lab.command(cluster.nodes.getFirst(), "nft", "flush", "ruleset").output();
        TwoNodes.dropForwarded(cluster.nodes.getFirst());
        assertThat(first.reconcile()).isPositive();
        hostPortsAnswer(name);

        first.close();
        cluster.networks.set(0, cluster.start(1));
        first = cluster.networks.getFirst();
        first.apply(TwoNodes.table());
        assertThat(first.join(PLACE)).isEqualTo(joined);
        assertThat(first.reconcile()).isZero();
        hostPortsAnswer(name);

        first.leave(TASK);
        assertThat(namespace.exists()).isFalse();
        assertThat(Lab.ask(cluster.client, "10.9.0.1", 9080)).startsWith("failed");
        first.leave(TASK);
        for (KernelNetworks each : cluster.networks) {
            each.apply(
                            Tables.endpoints(
                                    List.of(),
                                    endpoints.stream().map(endpoint -> endpoint.key()).toList()))
                    .get(9, TimeUnit.SECONDS);
        }
    }

    private void hostPortsAnswer(String name) throws InterruptedException {
        assertThat(Lab.ask(cluster.client, "10.9.0.1", 9080)).endsWith(" " + TwoNodes.CLIENT);
        assertThat(Lab.askUdp(cluster.client, "10.9.0.1", 9080)).endsWith(" " + TwoNodes.CLIENT);
        for (String from : List.of(cluster.nodes.getFirst(), name)) {
            assertThat(Lab.ask(from, "10.9.0.1", 9080)).doesNotStartWith("failed");
        }
        assertThat(Lab.ask(cluster.nodes.getFirst(), "127.0.0.1", 9080)).doesNotStartWith("failed");
    }

    @Test
    void leavesNothingWhereANetworkIsMissing() {
        var nowhere = new NetworkAttachment("nowhere", List.of("10.70.0.2/24"));
        var place = new Place("other", List.of(nowhere), List.of());
        assertThatThrownBy(() -> cluster.networks.getFirst().join(place))
                .isInstanceOf(BeltException.NotFound.class);
        assertThat(NetNamespace.named(Lab.prefix("n1") + "task-other").exists()).isFalse();
    }
}
