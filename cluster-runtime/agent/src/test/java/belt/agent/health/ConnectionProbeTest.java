package belt.agent.health;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ConnectionProbeTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final Map<String, IOException> failures = new HashMap<>();
    private final Set<String> peers = new HashSet<>();

    private ConnectionProbe probe(String... managers) {
        return new ConnectionProbe(
                () ->
                        Stream.of(managers)
                                .map(each -> InetSocketAddress.createUnresolved(each, 1))
                                .toList(),
                () -> peers,
                target -> {
                    IOException failure = failures.get(target.getHostString());
                    if (failure != null) {
                        throw failure;
                    }
                });
    }

    private void fail(IOException failure, String... hosts) {
        Stream.of(hosts).forEach(host -> failures.put(host, failure));
    }

    private void drop(String... hosts) {
        fail(new SocketTimeoutException("Connect timed out"), hosts);
    }

    private static void connect(InetSocketAddress... managers) throws IOException {
        new ConnectionProbe(() -> List.of(managers), Set::of, ConnectionProbe::open).run();
    }

    @Test
    void connectionsFailOnlyIfSeveralManagersRefuse() throws IOException {
        try (var listening = new ServerSocket(0, 5, LOOPBACK);
                var closed = new Socket()) {
            closed.bind(new InetSocketAddress(LOOPBACK, 0));
            var refusing = new InetSocketAddress(LOOPBACK, closed.getLocalPort());
            var accepting =
                    InetSocketAddress.createUnresolved(
                            LOOPBACK.getHostAddress(), listening.getLocalPort());

            connect();
            connect(refusing);
            connect(refusing, refusing, accepting);
            assertThatThrownBy(() -> connect(refusing, refusing))
                    .hasMessageContaining(":" + refusing.getPort() + ": Connection refused");
        }
    }

    @Test
    void aManagerWithoutARouteOrAnAddressIsNoFaultOfThisNode() throws IOException {
        fail(new SocketException("Network is unreachable"), "m1", "m2");
        probe("m1").run();
        assertThatThrownBy(probe("m1", "m2")::run).hasMessageContaining("Network is unreachable");

        fail(new UnknownHostException("manager"), "m1", "m2");
        probe("m1", "m2").run();

        fail(new BindException("Cannot assign address"), "m1");
        assertThatThrownBy(probe("m1")::run).hasMessageContaining("Cannot assign address");
    }

    @Test
    void aPeerTellsTheFaultOfAWorkerFromThatOfTheOnlyManager() throws IOException {
        peers.addAll(List.of("m1", "w2"));
        fail(new ConnectException("Connection refused"), "w2");
        ConnectionProbe probe = probe("m1");
        probe.run();

        drop("m1");
        probe.run();

        drop("w2");
        assertThatThrownBy(probe::run).hasMessageContaining("m1:1: Connect timed out");

        peers.remove("w2"); // it no longer answers pings
        probe.run();
    }

    @Test
    void theOnlyManagerNeedsTwoPeers() throws IOException {
        peers.addAll(List.of("w1", "w2"));
        ConnectionProbe probe = probe();
        probe.run();

        drop("w1");
        probe.run();
        failures.clear();
        probe.run();

        drop("w1", "w2");
        assertThatThrownBy(probe::run).hasMessageContaining(":2376: Connect timed out");

        peers.add("w3");
        probe.run();
    }

    @Test
    void aReportOutlastsThePingsThatItEnds() throws IOException {
        peers.add("w2");
        ConnectionProbe probe = probe("m1");
        probe.run();

        drop("m1", "w2");
        for (int i = 0; i < 5; i++) {
            assertThatThrownBy(probe::run).isInstanceOf(IOException.class);
            if (i == 2) {
                peers.clear();
            }
        }

        failures.clear();
        probe.run();
    }

    @Test
    void aPeerThatStopsRespondingAloneIsNoWitnessAnyMore() throws IOException {
        peers.add("w2");
        ConnectionProbe probe = probe("m1");
        probe.run();
        drop("w2");
        probe.run();

        drop("m1");
        assertThatCode(probe::run).doesNotThrowAnyException();
    }

    @Test
    void aPortThatWasAlwaysDroppedProvesNothing() {
        peers.addAll(List.of("w1", "w2"));
        drop("m1", "w1", "w2");

        assertThatCode(probe()::run).doesNotThrowAnyException();
        assertThatCode(probe("m1")::run).doesNotThrowAnyException();
    }
}
