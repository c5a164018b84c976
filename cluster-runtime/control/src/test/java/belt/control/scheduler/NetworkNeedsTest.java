package belt.control.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.model.Meta;
import belt.model.Network;
import belt.model.NetworkSpec;
import belt.model.ServiceId;
import belt.model.TaskState;
import belt.store.Action;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// The requirements of networks and privileges for nodes.
class NetworkNeedsTest {
    private final SteppedCluster cluster = new SteppedCluster();

    private void lead() {
        cluster.lead();
        cluster.settle();
    }

    private void expectReason(ServiceId service, String reason) {
        assertThat(cluster.tasks(service))
                .filteredOn(task -> task.state() == TaskState.PENDING)
                .isNotEmpty()
                .allSatisfy(task -> assertThat(task.status().error()).isEqualTo(reason));
    }

    private static Network network(String name, String subnet) {
        return network(name, subnet, Map.of());
    }

    private static Network network(String name, String subnet, Map<String, String> options) {
        var spec =
                new NetworkSpec(
                        name,
                        Map.of(),
                        NetworkSpec.OVERLAY,
                        options,
                        false,
                        true,
                        false,
                        false,
                        "default",
                        Map.of(),
                        List.of(),
                        "");
        String gateway = subnet.replace(".0/", ".1/").replaceAll("/.*", "");
        var range = new Network.Subnet(subnet, gateway, subnet, List.of(), "");
        return new Network(name, Meta.NEW, spec, 4096, List.of(range));
    }

    @Test
    void tasksWaitForAnAddressAndTakeTheFirstThatIsGivenBack() {
        cluster.join(Specs.withNetworks(Specs.node("node1")));
        cluster.propose(new Action.PutNetwork(network("shop", "10.1.0.0/29"), 0));
        lead();
        // five addresses: a virtual one for each service leaves three
        ServiceId web = cluster.create(Specs.on(Specs.replicated("web", 3), "shop"));
        ServiceId late = cluster.create(Specs.on(Specs.replicated("late", 2), "shop"));
        cluster.pass(Duration.ofSeconds(2));
        assertThat(cluster.running(web).size() + cluster.running(late).size()).isEqualTo(3);
        assertThat(cluster.tasks(late))
                .filteredOn(task -> task.state() == TaskState.PENDING)
                .isNotEmpty()
                .allSatisfy(task ->
                        assertThat(task.status().error())
                                .isEqualTo("network shop has no free address"));
        long version = cluster.store.read(view -> view.version());
        cluster.pass(Duration.ofSeconds(30));
        assertThat(cluster.store.<Long>read(view -> view.version()))
                .as("waiting costs no log")
                .isEqualTo(version);

        cluster.remove(web);
        cluster.pass(Duration.ofSeconds(2));
        assertThat(cluster.running(late)).hasSize(2);
    }

    @Test
    void globalServicesWaitForAnAddressToo() {
        for (int i = 0; i < 7; i++) {
            cluster.join(Specs.withNetworks(Specs.node("node" + i)));
        }
        cluster.propose(new Action.PutNetwork(network("shop", "10.1.0.0/29"), 0));
        lead();
        ServiceId web = cluster.create(Specs.on(Specs.global("web"), "shop"));
        cluster.pass(Duration.ofSeconds(2));
        assertThat(cluster.running(web)).hasSize(4);
        expectReason(web, "network shop has no free address");
    }

    @Test
    void nodesThatDoNotKnowNetworksGetNoTaskOnOne() {
        cluster.join(Specs.node("old"));
        cluster.propose(new Action.PutNetwork(network("shop", "10.1.0.0/24"), 0));
        lead();
        ServiceId web = cluster.create(Specs.on(Specs.replicated("web", 1), "shop"));
        cluster.settle();
        expectReason(web, "no suitable node (no cluster networking on 1 node)");
        ServiceId host = cluster.create(Specs.on(Specs.replicated("proxy", 1), "host"));
        cluster.settle();
        assertThat(cluster.running(host)).hasSize(1);
    }

    @Test
    void tasksOnEncryptedNetworksNeedNodesWithWireGuard() {
        cluster.join(Specs.withEncryption(Specs.node("bare1"), ""));
        cluster.join(Specs.withEncryption(Specs.node("bare2"), ""));
        var options = Map.of(NetworkSpec.ENCRYPTED, "");
        cluster.propose(new Action.PutNetwork(network("safe", "10.1.0.0/24", options), 0));
        lead();
        ServiceId web = cluster.create(Specs.on(Specs.replicated("web", 1), "safe"));
        cluster.settle();
        expectReason(
                web,
                "no suitable node (packages wireguard-tools and wireguard-go missing on 2 nodes)");
        cluster.join(Specs.withEncryption(Specs.node("new"), "key"));
        cluster.settle();
        assertThat(cluster.running(web)).hasSize(1);
    }
}
