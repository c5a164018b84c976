package belt.overlay.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import belt.api.NetworkMessage.Endpoint;
import belt.api.NetworkMessage.Gateway;
import belt.api.NetworkMessage.MeshPort;
import belt.linux.NetNamespace;
import belt.model.Network;
import belt.model.NetworkAttachment;
import belt.model.Protocol;
import belt.overlay.desired.MeshEntrance;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The ports of the reverse proxy on a node with IPv6, whose ingress network has only IPv4.
class ProxyEntryIT {
    private static final String OLD = "oldoldoldoldoldoldoldoldo";
    private static final String NEW = "newnewnewnewnewnewnewnewn";

    /// A proxy on another node that no longer exists.
    private static final Endpoint GONE =
            Tables.endpoint(Tables.INGRESS, "gone", "10.9.0.2", "10.60.0.21");

    @TempDir private Path folder;
    private Lab lab;
    private String client;
    private String node;
    private KernelNetworks networks;

    @BeforeEach
    void open() throws Exception {
        Lab.assumeAvailable();
        lab = new Lab();
        client = lab.host("cl", TwoNodes.CLIENT);
        node = lab.host("n1", "10.9.0.1");
        Lab.batch(client, "addr add fd09::100/64 dev eth0 nodad");
        Lab.batch(node, "addr add fd09::1/64 dev eth0 nodad");
        networks = start();
    }

    @AfterEach
    void close() throws Exception {
        if (networks != null) {
            try {
                removeNetworks();
            } finally {
                networks.close();
                lab.remove();
            }
        }
    }

    private void removeNetworks() throws Exception {
        networks.leave(OLD);
        networks.leave(NEW);
        networks.apply(Tables.nothing()).get(30, TimeUnit.SECONDS);
    }

    private KernelNetworks start() {
        return new KernelNetworks(
                TwoNodes.host(1),
                _ -> true,
                new TunnelKeys(folder.resolve("keys"), Clock.systemUTC()),
                new NetworkNamespaces.Listener() {
                    @Override
                    public void opened(Network network, NetNamespace namespace) {}

                    @Override
                    public void closed(String network) {}
                });
    }

    private void announce(Endpoint... proxies) throws Exception {
        networks.apply(
                        Tables.full(
                                List.of(Tables.network(Tables.INGRESS, 4096, true, "10.60.0.0/24")),
                                List.of(proxies),
                                List.of(),
                                Stream.of(80, 443)
                                        .map(port ->
                                                new MeshPort(
                                                        port,
                                                        Protocol.TCP,
                                                        Tables.WEB,
                                                        port,
                                                        false,
                                                        List.of(),
                                                        false,
                                                        true))
                                        .toList(),
                                List.of(new Gateway(1, "10.9.0.1"), new Gateway(2, "10.9.0.2"))))
                .get(30, TimeUnit.SECONDS);
    }

    private Endpoint runProxy(String task, String address) throws Exception {
        networks.join(
                new TaskNetworks.Place(
                        task,
                        List.of(new NetworkAttachment(Tables.INGRESS, List.of(address + "/24"))),
                        List.of()));
        String place = TaskNamespaces.place(TwoNodes.host(1), task);
        assertThat(Lab.command(place, "cat", "/proc/sys/net/core/somaxconn").output())
                .startsWith("65535");
        lab.serve(place, 80);
        lab.echo(place, 443);
        return Tables.endpoint(Tables.INGRESS, task, "10.9.0.1", address);
    }

    private void assertServedBy(String task) throws InterruptedException {
        for (int i = 0; i < 2; i++) {
            assertThat(Lab.ask(client, "10.9.0.1", 80)).endsWith(task + " " + TwoNodes.CLIENT);
            assertThat(Lab.ask(client, "fd09::1", 80)).endsWith(task + " fd09:0:0:0:0:0:0:100");
        }
    }

    @Test
    void visitorsKeepTheirAddressAndReachTheLocalProxyWithoutBeltd() throws Exception {
        announce(GONE);
        announce(GONE, runProxy(OLD, "10.60.0.11"));
        assertServedBy(OLD);
        assertThat(Lab.ask(node, MeshEntrance.address(), 80))
                .as("relayed")
                .endsWith(" 169.254.77.1");
        assertThat(Lab.command(node, "cat", "/proc/sys/net/ipv6/conf/eth0/accept_ra").output())
                .startsWith("2");

        try (Socket download = Lab.connect(client, "fd09::1", 443)) {
            announce(GONE);
            Lab.exchange(download, 100_000);
            Endpoint next = runProxy(NEW, "10.60.0.12");
            announce(GONE, next);
            networks.close();
            try {
                assertServedBy(NEW);
            } finally {
                networks = start();
            }
            announce(GONE, next);
            Lab.exchange(download, 100_000);
        }

        Lab.command(node, "nft", "flush", "ruleset").output();
        TwoNodes.dropForwarded(node);
        networks.reconcile();
        assertServedBy(NEW);

        removeNetworks();
        assertThat(Lab.command(node, "nft", "list", "ruleset").output())
                .doesNotContain("belt", "bt*");
    }
}
