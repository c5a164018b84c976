package belt.operations.ssh;

import belt.client.ClusterClient;
import belt.core.BeltException;
import belt.operations.cluster.Nodes;
import belt.operations.cluster.TranslatedServers;
import belt.operations.invocation.Invocation;
import belt.operations.state.ClusterState;
import belt.provider.Machine;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/// Tunnels through SSH to the APIs of servers behind a router. They end when this is closed. Thread-safe.
public final class ApiRoutes implements AutoCloseable {
    private static final int SSH_PORT = 22;
    private static final int KNOCK_MILLIS = 1000;

    private final Invocation invocation;
    private final ClusterState cluster;
    private final Map<String, Optional<PortTunnel>> byMachine = new ConcurrentHashMap<>();
    private final Queue<PortTunnel> opened = new ConcurrentLinkedQueue<>();

    public ApiRoutes(Invocation invocation, ClusterState cluster) {
        this.invocation = invocation;
        this.cluster = cluster;
    }

    /// Where to connect to an API.
    public record Place(String host, int port) {}

    /// The near end of a tunnel to a machine's API; empty if its own address is to be used.
    public Optional<Place> through(Machine machine) {
        if (new TranslatedServers(cluster).find(machine).isEmpty()
                || Nodes.apiPort(invocation) != ClusterClient.PORT) {
            return Optional.empty();
        }
        Optional<PortTunnel> tunnel = byMachine.getOrDefault(machine.name(), Optional.empty());
        boolean lost = tunnel.isPresent() && !tunnel.get().session().isConnected();
        if (lost || !byMachine.containsKey(machine.name())) {
            tunnel = answersDirectly(machine) ? Optional.empty() : open(machine);
            tunnel.ifPresent(opened::add);
            byMachine.put(machine.name(), tunnel);
        }
        return tunnel.map(each -> new Place(PortTunnel.HOST, each.port()));
    }

    /// A router that forwards another port to a server's sshd may forward the API's to another server.
    private static boolean answersDirectly(Machine machine) {
        if (machine.ssh().port() != SSH_PORT) {
            return false;
        }
        try (var socket = new Socket()) {
            socket.connect(
                    new InetSocketAddress(ClusterSsh.target(machine).host(), ClusterClient.PORT),
                    KNOCK_MILLIS);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private Optional<PortTunnel> open(Machine machine) {
        try {
            return Optional.of(
                    PortTunnel.open(
                            new ClusterSsh(invocation, cluster),
                            machine,
                            PortTunnel.HOST,
                            ClusterClient.PORT));
        } catch (BeltException e) {
            invocation.out().detail(machine.name() + ": no API through SSH: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Optional.empty();
    }

    @Override
    public void close() {
        opened.forEach(PortTunnel::close);
    }
}
