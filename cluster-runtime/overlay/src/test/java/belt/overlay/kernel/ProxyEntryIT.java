package belt.overlay.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import belt.api.NetworkMessage.Endpoint;
import belt.api.NetworkMessage.EndpointKey;
import belt.api.NetworkMessage.Gateway;
import belt.api.NetworkMessage.MeshPort;
import belt.linux.NetNamespace;
import belt.model.Network;
import belt.model.NetworkAttachment;
import belt.model.Protocol;
import belt.model.ServiceId;
import belt.overlay.desired.MeshEntrance;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The ports of the reverse proxy on a node with IPv6, whose ingress network has only IPv4.
class ProxyEntryIT {
    private static final String OLD = "oldoldoldoldoldoldoldoldo";
    private static final String NEW = "newnewnewnewnewnewnewnewn";
    private static final ServiceId OTHER = new ServiceId("other".repeat(5));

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
        return start(1);
    }

    private KernelNetworks start(int number) {
        return new KernelNetworks(
                TwoNodes.host(number),
                _ -> true,
                new TunnelKeys(folder.resolve("keys" + number), Clock.systemUTC()),
                new NetworkNamespaces.Listener() {
                    @Override
                    public void opened(Network network, NetNamespace namespace) {}

                    @Override
                    public void closed(String network) {}
                });
    }

    private void announce(Endpoint... tasks) throws Exception {
        announce(networks, tasks);
    }

    private static void announce(KernelNetworks to, Endpoint... tasks) throws Exception {
        to.apply(
                        Tables.full(
                                List.of(Tables.network(Tables.INGRESS, 4096, true, "10.60.0.0/24")),
                                List.of(tasks),
                                List.of(),
                                List.of(
                                        proxyPort(80),
                                        proxyPort(443),
                                        new MeshPort(
                                                8080, Protocol.TCP, OTHER, 80, false, List.of())),
                                List.of(new Gateway(1, "10.9.0.1"), new Gateway(2, "10.9.0.2"))))
                .get(30, TimeUnit.SECONDS);
    }

    private static MeshPort proxyPort(int port) {
        return new MeshPort(port, Protocol.TCP, Tables.WEB, port, false, List.of(), false, true);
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
    void getsNoTestRequestsBecauseItsTagWouldReplaceTheirMark() throws Exception {
        announce();
        announce(runProxy(OLD, "10.60.0.11"));
        assertThat(networks.destinations().ports())
                .hasSize(2)
                .noneMatch(Destinations.Port::keepsMarks);
    }

    @Test
    void aNodeWithoutProxyAndBeltdReachesTheReplacement() throws Exception {
        lab.host("n2", "10.9.0.2");
        announce();
        Endpoint old = runProxy(OLD, "10.60.0.11");
        announce(old);
        // another service's task, which later has the address of the replaced proxy
        var other =
                new Endpoint(
                        new EndpointKey(Tables.INGRESS, "other"),
                        old.node(),
                        old.host(),
                        old.addresses(),
                        OTHER,
                        List.of(),
                        true,
                        "",
                        null);
        try (KernelNetworks stopped = start(2)) {
            announce(stopped, old, other);
        }
        try (Socket download = Lab.connect(client, "10.9.0.2", 443)) {
            Endpoint next = runProxy(NEW, "10.60.0.12");
            announce(next, other);
            Lab.exchange(download, 100_000);
            assertThat(Lab.ask(client, "10.9.0.2", 80)).endsWith(NEW + " " + TwoNodes.CLIENT);

            Lab.command(
                            client,
                            "nft",
                            "add table ip t; add chain ip t c { type filter hook output priority 0; }; add rule ip t c ip dscp set 0x2b")
                    .output();
            assertThat(Lab.ask(client, "10.9.0.2", 8080))
                    .as("a client that sets the tag")
                    .endsWith(OLD + " " + TwoNodes.CLIENT);

            announce(other);
            assertThat(Lab.ask(client, "10.9.0.2", 80))
                    .as("the node lost its proxy")
                    .startsWith("failed");

            networks.leave(OLD);
            announce(next);
            try (Socket later = Lab.connect(client, "10.9.0.2", 443)) {
                Lab.exchange(later, 100_000);
            }
            assertThat(networks.reconcile()).isZero();
        } finally {
            removeSecondNode();
        }
    }

    @Test
    void aNodeWithoutProxyAndBeltdAvoidsDeadProxyNodes() throws Exception {
        lab.host("n2", "10.9.0.2");
        announce();
        Endpoint alive = runProxy(OLD, "10.60.0.13");
        announce(alive);
        try (KernelNetworks stopped = start(2)) {
            announce(
                    stopped,
                    Tables.endpoint(Tables.INGRESS, "dead1", "10.9.0.3", "10.60.0.11"),
                    Tables.endpoint(Tables.INGRESS, "dead2", "10.9.0.4", "10.60.0.12"),
                    alive);
            assertThat(stopped.reconcile()).isZero();
        }
        try (Socket first =
                Lab.in(
                        client,
                        () -> {
                            var socket = new Socket();
                            socket.connect(new InetSocketAddress("10.9.0.2", 443), 60_000);
                            return socket;
                        })) {
            Lab.exchange(first, 100_000);
            // Later visitors need no second attempt.
            Lab.command(
                            client,
                            "nft",
                            "add table ip t; add chain ip t c { type filter hook output priority 0; }; add rule ip t c ct state new ct status confirmed drop")
                    .output();
            for (int i = 0; i < 6; i++) {
                assertThat(Lab.ask(client, "10.9.0.2", 80)).endsWith(OLD + " " + TwoNodes.CLIENT);
            }
        } finally {
            removeSecondNode();
        }
    }

    private void removeSecondNode() throws Exception {
        try (KernelNetworks restarted = start(2)) {
            announce(restarted);
            restarted.apply(Tables.nothing()).get(30, TimeUnit.SECONDS);
        }
    }

    @Test
    void visitorsKeepTheirAddressAndReachTheLocalProxyWithoutBeltd() throws Exception {
        announce(GONE);
        announce(GONE, runProxy(OLD, "10.60.0.11"));
        assertServedBy(OLD);
        assertThat(Lab.ask(node, MeshEntrance.address(), 80)).as("relayed").endsWith(" 192.0.0.8");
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
