package belt.farm;

import belt.agent.upgrade.Installation;
import belt.daemon.TlsFacts;
import belt.daemon.config.ConfigFile;
import belt.daemon.config.DaemonConfig;
import belt.daemon.config.OwnAddresses;
import belt.daemon.membership.ClusterNode;
import belt.daemon.membership.TicketedJoin;
import belt.pki.tls.CurrentIdentity;
import belt.transport.EventLoops;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLSocket;

/// The membership, session, certificates and agent of a real beltd, on a {@link SimulatedRuntime}.
final class SimulatedBeltd {
    private final ClusterNode node;
    private final WorkerApi api;
    private final TicketedJoin joining;
    private final ServerSocketChannel socket;

    SimulatedBeltd(
            SimulatedMachine machine,
            String version,
            Optional<Installation> installation,
            EventLoops loops)
            throws IOException, InterruptedException {
        DaemonConfig config = config(machine.disk);
        var addresses = new OwnAddresses(config, new Interfaces(machine));
        var identity = new CurrentIdentity();
        var runtime =
                new SimulatedRuntime(
                        addresses,
                        version,
                        new TlsFacts(identity),
                        machine.disk.root(),
                        installation);
        node =
                new ClusterNode(
                        addresses,
                        identity,
                        runtime,
                        problem -> System.err.println(machine.name + ": " + problem),
                        loops,
                        Clock.systemUTC());
        api = new WorkerApi(node, runtime);
        Files.deleteIfExists(config.apiSocket());
        socket =
                ServerSocketChannel.open(StandardProtocolFamily.UNIX)
                        .bind(UnixDomainSocketAddress.of(config.apiSocket()));
        Thread.startVirtualThread(this::acceptLocalClients);
        node.stored().resume();
        joining = TicketedJoin.start(config, node, runtime);
    }

    private static DaemonConfig config(MachineDisk disk) throws IOException {
        String file = "/etc/belt/beltd.yaml";
        String directories =
                "state-dir: %s\nrun-dir: %s\ntls-dir: %s\n"
                        .formatted(
                                Files.createDirectories(disk.resolve("/var/lib/belt")),
                                Files.createDirectories(disk.resolve("/run")),
                                disk.resolve("/etc/belt/tls"));
        return ConfigFile.parse(disk.resolve(file), disk.read(file) + directories);
    }

    private record Interfaces(SimulatedMachine machine) implements OwnAddresses.Interfaces {
        @Override
        public Optional<List<String>> find(String name) {
            return Optional.empty();
        }

        @Override
        public boolean have(String address) {
            return address.equals(machine.address) || address.equals(machine.publicAddress);
        }
    }

    private void acceptLocalClients() {
        try {
            while (true) {
                SocketChannel client = socket.accept();
                Thread.startVirtualThread(() ->
                        HttpConnection.serve(
                                Channels.newInputStream(client),
                                Channels.newOutputStream(client),
                                api));
            }
        } catch (IOException _) {
            // The daemon has stopped.
        }
    }

    /// Serves a connection to the API port until it ends.
    void serve(Socket client) throws IOException {
        if (node.apiTls().exists()) {
            var tls =
                    (SSLSocket)
                            node.apiTls()
                                    .serverContext(node.identity(), Clock.systemUTC())
                                    .getSocketFactory()
                                    .createSocket(client, null, true);
            tls.setNeedClientAuth(true);
            HttpConnection.serve(tls.getInputStream(), tls.getOutputStream(), api);
        }
    }

    void stop() {
        joining.close();
        try (socket) {
            node.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
