package belt.control.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.api.AttachmentMessage.AttachReply;
import belt.api.AttachmentMessage.AttachRequest;
import belt.api.AttachmentMessage.DetachRequest;
import belt.api.AttachmentMessage.FindNetwork;
import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.control.problem.ControlProblem;
import belt.core.BeltException;
import belt.core.Secret;
import belt.model.AttachedContainer;
import belt.model.Cluster;
import belt.model.ClusterId;
import belt.model.ClusterSpec;
import belt.model.EndpointMode;
import belt.model.EndpointSpec;
import belt.model.ManagerPeer;
import belt.model.Meta;
import belt.model.Network;
import belt.model.NetworkAttachment;
import belt.model.NetworkSpec;
import belt.model.Node;
import belt.model.PortConfig;
import belt.model.Protocol;
import belt.model.PublishMode;
import belt.model.Role;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.state.GroupPolicy;
import belt.store.Action;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NetworkOpsTest {
    private static final ManagerPeer PEER = new ManagerPeer("a:1", "a:2", "a:3");
    private static final String INVALID = "rpc error: code = InvalidArgument desc = ";

    private final SteppedCluster cluster = new SteppedCluster();
    private final NetworkOps networks = new NetworkOps(cluster.store, cluster.log);
    private final ServiceOps services =
            new ServiceOps(
                    cluster.store,
                    cluster.log,
                    (_, _, spec) -> spec.endpoint() == null ? List.of() : spec.endpoint().ports(),
                    cluster.clock);
    private Node manager = Specs.node("manager1");

    @BeforeEach
    void oneManager() {
        cluster.propose(new Action.PutCluster(cluster("10.0.0.0/8"), 0));
        manager = cluster.join(manager(Specs.withNetworks(manager, "0.0.0.0/0", "10.2.0.0/16")));
    }

    private static Cluster cluster(String... pools) {
        return new Cluster(
                new ClusterId("c".repeat(25)),
                Meta.NEW,
                ClusterSpec.DEFAULT,
                Secret.of("worker"),
                Secret.of("manager"),
                "",
                Secret.of(""),
                List.of(pools),
                24,
                4789,
                List.of());
    }

    private static Node manager(Node node) {
        return node.withRole(Role.MANAGER, PEER);
    }

    private static NetworkSpec spec(String name, NetworkSpec.Range... ranges) {
        return spec(name, Map.of(), false, false, ranges);
    }

    private static NetworkSpec spec(
            String name,
            Map<String, String> options,
            boolean ingress,
            boolean ipv6,
            NetworkSpec.Range... ranges) {
        return new NetworkSpec(
                name,
                Map.of(),
                NetworkSpec.OVERLAY,
                options,
                false,
                !ingress && !name.equals("closed"),
                ingress,
                ipv6,
                "default",
                Map.of(),
                List.of(ranges),
                "");
    }

    private static NetworkSpec.Range range(String subnet) {
        return new NetworkSpec.Range(subnet, "", "", Map.of());
    }

    private static List<String> subnets(Network network) {
        return network.subnets().stream().map(Network.Subnet::range).toList();
    }

    private Network ingress() {
        return cluster.store.read(view -> view.ingress().orElseThrow());
    }

    @Test
    void theFirstNetworkIsIngressWithRoomForManyTasks() {
        Network shop = networks.create(spec("shop"));

        assertThat(ingress().vni()).isEqualTo(4096);
        assertThat(subnets(ingress())).containsExactly("10.0.0.0/16");
        assertThat(shop.vni()).isEqualTo(4097);
        assertThat(subnets(shop)).containsExactly("10.1.0.0/24");
        assertThat(shop.subnets().getFirst().gateway()).isEqualTo("10.1.0.1");
        networks.remove(shop.id());
        assertThat(networks.create(spec("shop")).vni()).as("segments rest").isEqualTo(4098);
    }

    @Test
    void theLeaderMakesIngressOnceAndNotAgainAfterItWasRemoved() {
        cluster.lead();
        cluster.settle();
        String first = ingress().id();
        networks.remove(first);
        cluster.join(Specs.withNetworks(Specs.node("worker1")));
        cluster.settle();
        assertThat(cluster.store.<Boolean>read(view -> view.networks().isEmpty())).isTrue();

        Network mine = networks.create(spec("mine", Map.of(), true, false, range("10.9.0.0/20")));
        assertThat(ingress().id()).isEqualTo(mine.id());
        assertThatThrownBy(() -> networks.create(spec("other", Map.of(), true, false)))
                .hasMessageContaining("ingress network (" + mine.id() + ") is already present");
    }

    @Test
    void waitsWithIngressForAManagerWithoutNetworks() {
        Node old = cluster.join(manager(Specs.node("manager2")));
        cluster.lead();
        cluster.settle();
        assertThat(cluster.store.<Boolean>read(view -> view.networks().isEmpty())).isTrue();
        assertThatThrownBy(() -> networks.create(spec("shop")))
                .hasMessage(
                        "rpc error: code = FailedPrecondition desc = manager manager2 cannot store a"
                                + " network: its beltd runs without the cluster's networks");

        cluster.propose(
                new Action.DescribeNode(
                        old.id(), Specs.withNetworks(old).description(), "10.0.0.2"));
        cluster.settle();
        assertThat(ingress().spec().name()).isEqualTo("ingress");
    }

    @Test
    void keepsSubnetsAsTheUserWroteThem() {
        var range =
                new NetworkSpec.Range(
                        "172.30.0.0/16",
                        "172.30.5.0/24",
                        "172.30.5.254",
                        Map.of("router", "172.30.5.7"));
        Network network =
                networks.create(spec("shop", Map.of(), false, true, range, range("10.3.0.0/24")));

        assertThat(network.subnets().getFirst())
                .isEqualTo(
                        new Network.Subnet(
                                "172.30.0.0/16",
                                "172.30.5.254",
                                "172.30.5.0/24",
                                List.of("172.30.5.7"),
                                ""));
        assertThat(subnets(network)).hasSize(3).element(2).asString().matches("fd.*::/64");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "10.2.3.0/24 | subnet 10.2.3.0/24 overlaps 10.2.0.0/16 of the host of node manager1",
                "10.0.9.0/24 | subnet 10.0.9.0/24 overlaps 10.0.0.0/16 of network ingress",
                "10.9.0.0/30 | subnet 10.9.0.0/30 is too small: a network needs at least 8 addresses",
                "127.1.0.0/16 | subnet 127.1.0.0/16 overlaps 127.0.0.0/8, which is reserved for loopback",
                "10.0.300.0/24 | ipam configuration: invalid subnet 10.0.300.0/24",
                "10.9.0.0 | ipam configuration: invalid subnet 10.9.0.0",
            })
    void refusesSubnetsThatCannotWork(String subnet, String text) {
        assertThatThrownBy(() -> networks.create(spec("shop", range(subnet))))
                .isInstanceOfSatisfying(
                        BeltException.InvalidInput.class,
                        e -> assertThat(e.code()).isEqualTo(ControlProblem.BAD_SUBNET))
                .hasMessage(INVALID + text);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            nullValues = "-",
            value = {
                "10.8.0.0/24 | '' | subnet 10.9.0.0/24 does not contain range 10.8.0.0/24",
                "10.9.0 | '' | invalid range 10.9.0",
                "'' | 10.8.0.1 | subnet 10.9.0.0/24 does not contain gateway 10.8.0.1",
                "'' | 10.9.0.0 | subnet 10.9.0.0/24 does not contain gateway 10.9.0.0",
                "'' | x | invalid gateway x",
            })
    void refusesWhatLiesOutsideTheSubnet(String addresses, String gateway, String text) {
        var range = new NetworkSpec.Range("10.9.0.0/24", addresses, gateway, Map.of());
        assertThatThrownBy(() -> networks.create(spec("shop", range)))
                .hasMessage(INVALID + "ipam configuration: " + text);
    }

    @Test
    void saysWhenThePoolIsUsedUp() {
        Cluster small = cluster("172.20.0.0/23");
        cluster.propose(new Action.PutCluster(small, Action.ANY_VERSION));
        networks.create(spec("one")); // in addition to ingress
        assertThatThrownBy(() -> networks.create(spec("two")))
                .hasMessage(
                        INVALID
                                + "no /24 subnet is free in 172.20.0.0/23, the cluster's"
                                + " address pool");
    }

    @Test
    void refusesNamesThatAreTaken() {
        networks.create(spec("shop"));
        assertThatThrownBy(() -> networks.create(spec("SHOP")))
                .isInstanceOf(BeltException.Conflict.class)
                .hasMessage("network with name SHOP already exists")
                .hasFieldOrPropertyWithValue("code", ControlProblem.NETWORK_NAME_TAKEN);
        assertThatThrownBy(() -> networks.create(spec("bridge")))
                .hasMessage("bridge is a pre-defined network and cannot be created")
                .hasFieldOrPropertyWithValue("code", ControlProblem.PREDEFINED_NETWORK);
    }

    private static ServiceSpec publishing(String name) {
        var port = new PortConfig("", Protocol.TCP, 80, 8080, PublishMode.INGRESS);
        return Specs.withEndpoint(
                Specs.replicated(name, 1), new EndpointSpec(EndpointMode.VIP, List.of(port)));
    }

    @Test
    void servicesNameNetworksAndAreStoredWithTheirIds() {
        Network shop = networks.create(spec("shop"));
        ServiceId web = services.create(Specs.on(Specs.replicated("web", 1), "shop", "bridge"));

        Service stored = cluster.service(web);
        assertThat(stored.spec().task().networks())
                .extracting(each -> each.target())
                .containsExactly(shop.id(), "bridge");
        assertThat(stored.virtualAddresses())
                .containsExactly(new NetworkAttachment(shop.id(), List.of("10.1.0.2/24")));
        assertThatThrownBy(() -> networks.remove(shop.id()))
                .hasMessage(
                        "rpc error: code = FailedPrecondition desc = network %s is in use by service %s (web)"
                                .formatted(shop.id(), web))
                .hasFieldOrPropertyWithValue("code", ControlProblem.NETWORK_IN_USE);
        services.remove(web);
        networks.remove(shop.id());
        assertThatThrownBy(() -> services.create(Specs.on(Specs.replicated("web", 1), "shop")))
                .isInstanceOf(BeltException.NotFound.class)
                .hasMessage("network shop not found");
        assertThatThrownBy(() -> services.create(Specs.on(Specs.replicated("web", 1), "ingress")))
                .hasMessageContaining("cannot be explicitly attached to the ingress network");
    }

    @Test
    void publishedPortsKeepTheIngressNetwork() {
        networks.create(spec("shop"));
        ServiceId web = services.create(publishing("web"));
        assertThatThrownBy(() -> networks.remove(ingress().id()))
                .hasMessageEndingWith(
                        "ingress network cannot be removed because service "
                                + web
                                + " (web) depends on it");
        services.remove(web);
        networks.remove(ingress().id());
        assertThatThrownBy(() -> services.create(publishing("web")))
                .hasMessageEndingWith(
                        "service needs ingress network, but no ingress network is present")
                .hasFieldOrPropertyWithValue("code", ControlProblem.NETWORK_MISSING);
    }

    private AttachedContainer container(Network network, String... addresses) {
        return new AttachedContainer(
                "a".repeat(25),
                manager.id(),
                "box",
                List.of("db"),
                new NetworkAttachment(network.id(), Arrays.asList(addresses)));
    }

    private void describe(Node as) {
        cluster.propose(new Action.DescribeNode(manager.id(), as.description(), "10.0.0.1"));
    }

    @Test
    void encryptedNetworksNeedNodesThatEncrypt() {
        NetworkSpec safe = spec("safe", Map.of(NetworkSpec.ENCRYPTED, "true"), false, false);
        describe(Specs.withEncryption(manager, ""));
        Network network = networks.create(safe);
        assertThatThrownBy(() -> networks.attach(container(network)))
                .hasMessageEndingWith(
                        "network safe is encrypted: packages wireguard-tools and wireguard-go missing"
                                + " on this node");
        describe(Specs.withEncryption(manager, "key"));
        assertThat(networks.attach(container(network)).attachment().addresses()).hasSize(1);
    }

    @Test
    void containersJoinAttachableNetworksOnly() {
        Network shop = networks.create(spec("shop"));
        AttachedContainer box = networks.attach(container(shop, "10.1.0.77"));
        assertThat(box.attachment().addresses()).containsExactly("10.1.0.77/24");
        assertThatThrownBy(() -> networks.remove(shop.id())).hasMessageEndingWith("container box");
        networks.detach(List.of(box.id()));
        networks.remove(shop.id());

        Network closed = networks.create(spec("closed"));
        assertThatThrownBy(() -> networks.attach(container(closed)))
                .isInstanceOf(BeltException.Refused.class)
                .hasMessage(
                        "Could not attach to network closed: rpc error: code = PermissionDenied desc ="
                                + " network closed not manually attachable")
                .hasFieldOrPropertyWithValue("code", ControlProblem.NOT_ATTACHABLE);
    }

    @Test
    void nodesActForTheirOwnContainersAlone() {
        var nodes = new NodeAttachments(cluster.store, cluster.log);
        Network shop = networks.create(spec("shop"));
        networks.create(spec("closed"));
        assertThat(nodes.find(new FindNetwork(7, "shop")))
                .isEqualTo(new AttachReply(7, shop, null, "", ""));
        assertThat(nodes.find(new FindNetwork(8, "nope")).refusal()).isEqualTo("not-found");
        assertThat(nodes.find(new FindNetwork(9, "closed")))
                .satisfies(each -> {
                    assertThat(each.network()).isNull();
                    assertThat(each.refusal()).isEqualTo("refused");
                });

        Node worker = cluster.join(Specs.node("worker1"));
        AttachedContainer box = container(shop);
        AttachedContainer given = nodes.attach(worker.id(), new AttachRequest(1, box)).container();
        assertThat(given).isNotNull();
        assertThat(given.node()).isEqualTo(worker.id());
        assertThat(nodes.attach(manager.id(), new AttachRequest(2, box)).refusal())
                .isEqualTo("invalid");

        nodes.detach(manager.id(), new DetachRequest(List.of(box.id())));
        assertThat(attached()).hasSize(1);
        nodes.detach(worker.id(), new DetachRequest(List.of(box.id(), "gone")));
        assertThat(attached()).isEmpty();
    }

    private List<AttachedContainer> attached() {
        return cluster.store.read(view -> List.copyOf(view.attachedContainers()));
    }

    @Test
    void newNetworksGrowWithTheClusterAndExistingOnesStay() {
        joinWorkers(1, 49);
        Network early = networks.create(spec("early"));
        assertThat(subnets(early).getFirst()).endsWith("/24");
        joinWorkers(50, 299);
        assertThat(subnets(networks.create(spec("late"))).getFirst()).endsWith("/19");
        assertThat(subnets(networks.create(spec("own", range("10.99.0.0/24")))))
                .containsExactly("10.99.0.0/24");
        List<Network> stored = cluster.store.read(view -> List.copyOf(view.networks()));
        assertThat(stored).extracting(Network::subnets).contains(early.subnets());
    }

    @Test
    void autoscaledGroupsCountOnceWithTheirMaximum() {
        joinWorkers(1, 40);
        allowWorkers(49);
        assertThat(subnets(networks.create(spec("small"))).getFirst()).endsWith("/24");
        allowWorkers(3000);
        assertThat(subnets(networks.create(spec("large"))).getFirst()).endsWith("/16");
    }

    private void joinWorkers(int first, int last) {
        for (int i = first; i <= last; i++) {
            cluster.join(Specs.node("w" + i));
        }
    }

    private void allowWorkers(int max) {
        var group =
                new GroupPolicy.MachineGroup(
                        "w[1:3000]", 0, max, "", "", "", "", "", true, Map.of(), Map.of());
        var policy =
                new GroupPolicy(
                        List.of(group),
                        GroupPolicy.Controller.FOREGROUND,
                        "none",
                        1,
                        Duration.ZERO,
                        Duration.ZERO);
        cluster.propose(
                new Action.PutResource(
                        GroupPolicy.KIND.encode(GroupPolicy.NAME, policy), Action.ANY_VERSION));
    }
}
