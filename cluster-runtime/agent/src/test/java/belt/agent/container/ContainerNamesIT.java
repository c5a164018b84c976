package belt.agent.container;

import static org.assertj.core.api.Assertions.assertThat;

import belt.agent.task.StartLimiter;
import belt.agent.testing.PrivateEngine;
import belt.agent.testing.Specs;
import belt.agent.testing.TestNode;
import belt.api.NetworkMessage.Endpoint;
import belt.api.NetworkMessage.EndpointKey;
import belt.api.NetworkMessage.NetworkDelivery;
import belt.api.NetworkMessage.NetworkService;
import belt.api.NetworkMessage.NetworkUpdate;
import belt.api.NetworkMessage.ServiceKey;
import belt.core.testkit.Needs;
import belt.linux.Command;
import belt.linux.NetNamespace;
import belt.model.Healthcheck;
import belt.model.Meta;
import belt.model.Network;
import belt.model.NetworkAttachment;
import belt.model.NetworkSpec;
import belt.model.PortConfig;
import belt.model.ServiceId;
import belt.model.TaskId;
import belt.model.TaskState;
import belt.overlay.names.Directory;
import belt.overlay.names.NameIndex;
import belt.overlay.names.NameServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Names in containers that publish ports or have no default route, with a real engine and name server. Two bridges of the engine stand for the cluster's networks.
class ContainerNamesIT {
    @TempDir private Path folder;
    private final NameIndex index = new NameIndex();

    private record Bridges(Path directory, boolean internal) implements ContainerNetworks {
        @Override
        public EngineSide prepare(String network) {
            boolean ingress = network.equals("ingress");
            return new EngineSide(
                    network, ingress, List.of(ingress ? "10.60.0.1" : "10.61.0.1"), internal);
        }

        @Override
        public Optional<Path> nameDirectory() {
            return Optional.of(directory);
        }

        @Override
        public List<PortConfig> publish(
                TaskId task, List<PortConfig> ports, List<NetworkAttachment> attachments) {
            return List.of();
        }

        @Override
        public void release(TaskId task) {}

        @Override
        public void nameServers(TaskId task, List<String> addresses) {}
    }

    @Test
    void noNameResolvesToIngressAndAHealthCheckReachesItsOwnTask() throws Exception {
        Needs.program("nft", "nftables");
        Path home = Files.createTempDirectory("belt-engine-");
        PrivateEngine docker = PrivateEngine.start(home);
        Path files = folder.resolve("names");
        try (var names = nameServer();
                var node = node(docker, new Bridges(files, /* internal= */ false))) {
            docker.docker("network", "create", "--subnet", "10.60.0.0/24", "ingress");
            docker.docker("network", "create", "--subnet", "10.61.0.0/24", "shop");
            var host =
                    NetNamespace.of(Long.parseLong(Files.readString(home.resolve("pid")).strip()));
            names.open(announce(), host);
            run(
                    node,
                    "a",
                    "",
                    attachment("ingress", "10.60.0.11"),
                    attachment("shop", "10.61.0.11"));
            run(
                    node,
                    "b",
                    "peer-b",
                    attachment("ingress", "10.60.0.12"),
                    attachment("shop", "10.61.0.12"));

            assertThat(inside(docker, "hostname -i")).isEqualTo("10.61.0.11");
            assertThat(inside(docker, "cat /etc/hosts")).contains("172.17.0.1\tnode");
            for (String name : List.of("peer-b", "web.1.b")) {
                assertThat(inside(docker, "busybox wget -qO- http://" + name + "/hostname"))
                        .isEqualTo("peer-b");
                for (String server : List.of("", "127.0.0.11")) {
                    assertThat(inside(docker, "busybox nslookup -type=a " + name + ". " + server))
                            .contains("10.61.0.12")
                            .doesNotContain("10.60.");
                }
            }
            assertThat(
                            Command.of(
                                            "busybox",
                                            "wget",
                                            "-Y",
                                            "off",
                                            "-qO-",
                                            "http://10.60.0.12/hostname")
                                    .in(host)
                                    .output())
                    .contains("peer-b");

            assertThat(docker.engine.volumes().mounts().writableBinds())
                    .as("data on the node")
                    .isEmpty();
            node.remove("a", "b");
            assertThat(files).isEmptyDirectory();
        } finally {
            docker.stop();
        }
    }

    @Test
    void aTaskThatIsOnlyOnAnInternalNetworkResolvesTheClustersNames() throws Exception {
        Needs.program("nft", "nftables");
        Path home = Files.createTempDirectory("belt-engine-");
        PrivateEngine docker = PrivateEngine.start(home);
        try (var names = nameServer();
                var node =
                        node(docker, new Bridges(folder.resolve("names"), /* internal= */ true))) {
            docker.docker("network", "create", "--internal", "--subnet", "10.61.0.0/24", "shop");
            names.open(
                    announce(),
                    NetNamespace.of(Long.parseLong(Files.readString(home.resolve("pid")).strip())));
            run(node, "a", "", attachment("shop", "10.61.0.11"));

            // The engine does not know this name, because the task has no container on this node.
            for (String server : List.of("", "127.0.0.11")) {
                assertThat(inside(docker, "busybox nslookup -type=a peer-b. " + server))
                        .contains("10.61.0.12");
            }
            node.remove("a");
        } finally {
            docker.stop();
        }
    }

    private NameServer nameServer() {
        return new NameServer(index, Directory.NONE, _ -> List.of(), new Random(1));
    }

    private TestNode node(PrivateEngine docker, Bridges networks) {
        return new TestNode(
                folder,
                timer ->
                        new ContainerExecutor(
                                docker.engine,
                                Specs.NODE.id(),
                                new StartLimiter(4),
                                timer,
                                networks));
    }

    private static NetworkAttachment attachment(String network, String address) {
        return new NetworkAttachment(network, List.of(address + "/24"));
    }

    private static String inside(PrivateEngine docker, String command) throws InterruptedException {
        return docker.docker("exec", "-u", "7", "web.1.a", "sh", "-c", command).strip();
    }

    /// Its server listens only on the address of its host name.
    private static void run(
            TestNode node, String task, String hostname, NetworkAttachment... attachments)
            throws InterruptedException {
        var check =
                new Healthcheck(
                        List.of(
                                "CMD-SHELL",
                                "test $(busybox wget -qO- http://web/hostname) = $(hostname)"),
                        Duration.ofSeconds(1),
                        Duration.ofSeconds(20),
                        Duration.ZERO,
                        Duration.ZERO,
                        10);
        node.assign(
                Specs.service()
                        .changeContainer(container ->
                                container
                                        .hostname(hostname)
                                        .hosts(List.of("host-gateway node"))
                                        .healthcheck(check)
                                        .args(
                                                List.of(
                                                        "sh",
                                                        "-c",
                                                        "exec httpd -f -h /etc -p $(hostname -i):80"))),
                Specs.task(task, TaskState.RUNNING, List.of(attachments)));
        node.await(task, TaskState.RUNNING);
    }

    private Network announce() {
        var spec =
                new NetworkSpec(
                        "shop",
                        Map.of(),
                        NetworkSpec.OVERLAY,
                        Map.of(),
                        false,
                        false,
                        false,
                        false,
                        "default",
                        Map.of(),
                        List.of(),
                        "");
        var network =
                new Network(
                        "shop",
                        Meta.NEW,
                        spec,
                        4097,
                        List.of(
                                new Network.Subnet(
                                        "10.61.0.0/24",
                                        "10.61.0.1",
                                        "10.61.0.0/24",
                                        List.of(),
                                        "")));
        var web = new ServiceId("web");
        index.apply(
                new NetworkUpdate(
                        true,
                        1,
                        List.of(new NetworkDelivery(network, 4789)),
                        List.of(),
                        List.of(
                                new Endpoint(
                                        new EndpointKey("shop", "a"),
                                        1,
                                        "",
                                        List.of("10.61.0.11"),
                                        web,
                                        List.of("web.1.a"),
                                        false),
                                new Endpoint(
                                        new EndpointKey("shop", "b"),
                                        1,
                                        "",
                                        List.of("10.61.0.12"),
                                        web,
                                        List.of("web.1.b", "peer-b"),
                                        false)),
                        List.of(),
                        List.of(
                                new NetworkService(
                                        new ServiceKey("shop", web),
                                        List.of("web"),
                                        List.of("10.61.0.2"))),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of()));
        return network;
    }
}
