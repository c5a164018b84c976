package belt.cli.hosts;

import belt.core.testkit.Ports;
import belt.daemon.testkit.FakeTask;
import belt.daemon.testkit.TestCluster;
import belt.daemon.testkit.TestNode;
import belt.http.server.ApiHandler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/// The machines `node1`, `node2`, … that the provider `hosted` makes in this order, before belt has touched them. The beltd of each is
/// a node of one {@link TestCluster}.
public final class Hosts implements AutoCloseable {
    private final ChangeGate gate = new ChangeGate();
    private volatile Consumer<String> observer = _ -> {};
    private final Set<String> contacted = ConcurrentHashMap.newKeySet();
    private final TestCluster nodes;
    private final List<Host> hosts = new ArrayList<>();
    private final Guests guests;
    private final int sshPort = Ports.free();
    private final HostSshd sshd;
    private final HostPower power;

    public Hosts(int count) throws IOException, GeneralSecurityException {
        this(count, TestCluster.builder());
    }

    public Hosts(int count, TestCluster.Builder settings)
            throws IOException, GeneralSecurityException {
        this.nodes = settings.apis(api -> observed(new GatedApi(api, gate))).start();
        this.guests = new Guests(nodes);
        for (int number = 1; number <= count; number++) {
            TestNode node = nodes.machine("node" + number, "127.99.0." + number);
            hosts.add(new Host(node.name(), node.address(), new Beltd(nodes, node)));
            node.machine().ssh(hosts.getLast().keys());
        }
        this.sshd = new HostSshd(hosts, sshPort, gate);
        this.power = new HostPower(this::require, guests, gate);
    }

    /// What belt needs to find the provider and the nodes' APIs.
    public Map<String, String> environment() {
        return Map.of(
                HostedSource.SSH_PORT,
                Integer.toString(sshPort),
                HostedSource.POWER_PORT,
                Integer.toString(power.port()),
                "BELT_API_PORT",
                Integer.toString(nodes.apiPort()));
    }

    /// @param requests receives the method and path of each API request, before it is served
    public void observe(Consumer<String> requests) {
        observer = requests;
    }

    /// The addresses of the nodes whose API port receives a request during an action.
    public Set<String> contactedDuring(Runnable action) {
        contacted.clear();
        action.run();
        return Set.copyOf(contacted);
    }

    private ApiHandler observed(ApiHandler api) {
        return exchange -> {
            if (exchange.request().getConnectionMetaData().getLocalSocketAddress()
                    instanceof InetSocketAddress own) {
                contacted.add(own.getAddress().getHostAddress());
            }
            observer.accept(exchange.method() + " " + exchange.path());
            api.answer(exchange);
        };
    }

    public ChangeGate gate() {
        return gate;
    }

    /// Their daemons. Its clients are accepted if belt has its operator CA.
    public TestCluster nodes() {
        return nodes;
    }

    public Guests guests() {
        return guests;
    }

    public List<Host> all() {
        return List.copyOf(hosts);
    }

    public Host require(String name) {
        return hosts.stream().filter(host -> host.name().equals(name)).findFirst().orElseThrow();
    }

    @Override
    public void close() throws IOException {
        try (nodes;
                sshd) {
            power.close();
        }
    }

    private record Beltd(TestCluster cluster, TestNode node) implements Host.Daemon {
        @Override
        public void start(String version, Map<String, String> tlsFiles) {
            try {
                for (Map.Entry<String, String> file : tlsFiles.entrySet()) {
                    Files.writeString(
                            node.config().tlsDir().resolve(file.getKey()), file.getValue());
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            node.machine().version(version);
            node.start();
        }

        @Override
        public void stop() {
            node.stop();
        }

        @Override
        public int tasks() {
            return (int)
                    cluster.tasks().running().stream().filter(FakeTask.onNode(node.name())).count();
        }

        @Override
        public void endTasks() {
            node.powerOff();
        }
    }
}
