package belt.agent.exec;

import static org.assertj.core.api.Assertions.assertThat;

import belt.agent.task.StartLimiter;
import belt.agent.task.TaskFiles;
import belt.agent.testing.Specs;
import belt.agent.testing.TestNode;
import belt.agent.testing.Wait;
import belt.api.NetworkMessage.NetworkDelivery;
import belt.api.NetworkMessage.NetworkUpdate;
import belt.core.RandomId;
import belt.core.testkit.Needs;
import belt.linux.CgroupLayout;
import belt.linux.Command;
import belt.linux.MountTable;
import belt.linux.NetNamespace;
import belt.model.Meta;
import belt.model.Network;
import belt.model.Network.Subnet;
import belt.model.NetworkAttachment;
import belt.model.NetworkSpec;
import belt.model.PortConfig;
import belt.model.Protocol;
import belt.model.PublishMode;
import belt.model.Resources;
import belt.model.ServiceSpec;
import belt.model.TaskRuntime;
import belt.model.TaskState;
import belt.model.TaskStatus;
import belt.overlay.desired.PortGuard;
import belt.overlay.host.Host;
import belt.overlay.kernel.KernelNetworks;
import belt.overlay.kernel.NetworkNamespaces;
import belt.overlay.kernel.TunnelKeys;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Processes on the cluster's networks; a namespace of this machine acts as the node.
class ExecNetworkIT {
    private static final String HOST = "bltx" + ProcessHandle.current().pid();
    private static final String NETWORK = "shopshopshopshopshopshops";
    private static final NetworkAttachment ATTACHMENT =
            new NetworkAttachment(NETWORK, List.of("10.50.0.11/24"));

    @TempDir private Path folder;
    private final String task = RandomId.next();
    private String clean = "";
    private KernelNetworks networks;
    private TestNode node;

    @BeforeAll
    static void needs() {
        Needs.root();
        Needs.program("nsenter", "util-linux");
        Needs.program("busybox", "busybox-static");
        Needs.program("nft", "nftables");
    }

    @BeforeEach
    void open() throws Exception {
        Command.of("ip", "netns", "add", HOST).output();
        Command.of("ip", "-n", HOST, "link", "set", "dev", "lo", "up").output();
        clean = state();
        start();
    }

    private void start() throws Exception {
        networks =
                new KernelNetworks(
                        new Host(HOST, HOST + "-", () -> "10.9.0.1", NetNamespace.named(HOST)),
                        PortGuard.ALL,
                        new TunnelKeys(folder.resolve("keys"), Clock.systemUTC()),
                        new NetworkNamespaces.Listener() {
                            @Override
                            public void opened(Network network, NetNamespace namespace) {}

                            @Override
                            public void closed(String network) {}
                        });
        networks.apply(update(List.of(delivery()))).get(10, TimeUnit.SECONDS);
        node =
                new TestNode(
                        folder,
                        timer ->
                                new ExecExecutor(
                                        folder.resolve("exec"),
                                        new StartLimiter(4),
                                        timer,
                                        Clock.systemUTC(),
                                        networks),
                        TaskFiles.NONE);
    }

    private static NetworkDelivery delivery() {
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
        var subnet = new Subnet("10.50.0.0/24", "10.50.0.1", "10.50.0.0/24", List.of(), "");
        var meta = new Meta(1, Instant.EPOCH, Instant.EPOCH);
        return new NetworkDelivery(new Network(NETWORK, meta, spec, 4097, List.of(subnet)), 4789);
    }

    private static NetworkUpdate update(List<NetworkDelivery> all) {
        return new NetworkUpdate(
                true, 1, all, List.of(), List.of(), List.of(), List.of(), List.of(), List.of(),
                List.of(), List.of(), List.of());
    }

    /// Everything that a process could leave behind in the node's namespace, and all namespaces.
    private static String state() throws InterruptedException {
        String[] all = {"sh", "-c", "ip -br link; ip -br addr; ip route; nft list tables"};
        return Command.of(all).in(NetNamespace.named(HOST)).output()
                + Command.of("sh", "-c", "ls /run/netns | grep '^" + HOST + "'").output();
    }

    @AfterEach
    void leavesNothing() throws Exception {
        node.remove(task);
        networks.apply(update(List.of())).get(10, TimeUnit.SECONDS);
        String left = state();
        node.close();
        networks.close();
        Command.of("ip", "netns", "del", HOST).output();
        // iptables creates the table at its first use
        assertThat(left.replace("table ip filter\n", "")).isEqualTo(clean);
    }

    private static ServiceSpec service(String text) {
        return Specs.service(
                TaskRuntime.EXEC,
                Specs.container("", List.of("sh", "-c"), List.of(text), List.of()),
                Resources.NONE,
                new PortConfig("", Protocol.TCP, 80, 8080, PublishMode.HOST),
                new PortConfig("", Protocol.TCP, 81, 0, PublishMode.HOST));
    }

    private TaskStatus run(String text) throws InterruptedException {
        node.assign(service(text), Specs.task(task, TaskState.RUNNING, List.of(ATTACHMENT)));
        return node.await(task, TaskState.RUNNING);
    }

    /// The process's reply to the node.
    private static String ask(String address, int port) throws InterruptedException {
        return NetNamespace.named(HOST)
                .call(() -> {
                    try (var socket = new Socket()) {
                        socket.connect(new InetSocketAddress(address, port), 2000);
                        byte[] all = socket.getInputStream().readAllBytes();
                        return new String(all, StandardCharsets.UTF_8).strip();
                    } catch (IOException e) {
                        return "failed: " + e.getMessage();
                    }
                });
    }

    @Test
    void hasItsAddressItsPortsAndTheNetworksNames() throws Exception {
        TaskStatus status =
                run(
                        "ip -o -4 addr show dev eth0; cat /etc/resolv.conf; echo $PORT $PORT_81;"
                                + " exec busybox nc -ll -p $PORT -e hostname");

        Wait.until("the last line in the log", () -> log().contains("80 81\n"));
        assertThat(log())
                .contains("inet 10.50.0.11/24", "nameserver 10.50.0.1\n", "options ndots:0\n");
        assertThat(status.ports()).extracting(PortConfig::published).contains(8080).hasSize(2);
        Wait.until("the process listens", () -> answers("127.0.0.1", 8080));
    }

    private String log() {
        try {
            return node.log(task, false, -1);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static boolean answers(String address, int port) {
        try {
            return ask(address, port).equals("node1");
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void losesItsNetworkWhenItEnds() throws Exception {
        run("sleep 60");
        assertThat(state()).contains("task-" + task);

        node.assign(service("sleep 60"), Specs.task(task, TaskState.SHUTDOWN, List.of(ATTACHMENT)));

        node.await(task, TaskState.SHUTDOWN);
        assertThat(state()).doesNotContain("task-" + task);
    }

    @Test
    void losesItsNetworkThoughItEndedWhileNobodyLooked() throws Exception {
        run("exec busybox nc -ll -p $PORT -e hostname");
        node.close();
        networks.close();
        Wait.until("the process listens", () -> answers("127.0.0.1", 8080));

        CgroupLayout.detect(MountTable.own())
                .group("belt-exec/" + task)
                .kill(Duration.ofSeconds(5));
        start();

        node.await(task, TaskState.FAILED);
        assertThat(state()).doesNotContain("task-" + task);
    }
}
