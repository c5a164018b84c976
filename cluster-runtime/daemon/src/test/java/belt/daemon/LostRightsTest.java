package belt.daemon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.api.ImageMessage;
import belt.api.Message;
import belt.api.RoleMessage;
import belt.api.SessionMessage;
import belt.core.AtomicFile;
import belt.core.BeltException;
import belt.core.Bytes;
import belt.core.ClusterPorts;
import belt.core.Sha256;
import belt.daemon.image.MadeImage;
import belt.daemon.stream.Exchange;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.TestCluster;
import belt.daemon.testkit.TestNode;
import belt.model.Role;
import belt.pki.CertificateRejected;
import belt.pki.Credentials;
import belt.pki.NodeIdentity;
import belt.pki.OperatorCa;
import belt.pki.tls.CheckingTrustManager;
import belt.pki.tls.CurrentKeyManager;
import belt.pki.tls.MemberCheck;
import belt.pki.tls.TlsContexts;
import belt.transport.DialOptions;
import belt.transport.EventLoops;
import belt.transport.StreamClient;
import belt.transport.StreamLimits;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Certificates that are still valid, but whose owners no longer belong.
@Tag("slow")
class LostRightsTest {
    private static final String ACCEPTED = "HTTP/1.1 200";
    private static final String REFUSED = "HTTP/1.1 403";

    @Test
    void aDemotedManagerLosesTheApiAndRaftAndARemovedNodeTheImages() throws Exception {
        try (var aging = new AgingCluster(2, 1);
                var loops = EventLoops.start(1)) {
            var client = new StreamClient(loops, StreamLimits.Buffers.DEFAULT);
            TestCluster cluster = aging.cluster;
            TestNode leader = cluster.node("node1");
            TestNode former = cluster.node("node2");
            TestNode worker = cluster.node("node3");
            NodeIdentity copy = former.membership().identity().get();
            byte[] layer = MadeImage.layer(1, 10);
            MadeImage.fetch(cluster, worker, new MadeImage(List.of(layer)).load(leader, "shop"));
            var read = new ImageMessage.ReadBlob("sha256:" + Sha256.ofBytes(layer), 0);
            var clusterPort =
                    new InetSocketAddress(leader.address(), leader.config().clusterPort());
            var imagePort = new InetSocketAddress(worker.address(), ClusterPorts.IMAGES);
            assertThat(aging.ping(worker, copy.credentials())).startsWith(ACCEPTED);
            assertThat(raftAccepts(leader, copy)).isTrue();

            try (Socket open = aging.connect(leader, copy.credentials())) {
                assertThat(AgingCluster.ping(open)).startsWith(ACCEPTED);
                cluster.api().nodes().change(former.id(), spec -> spec.withRole(Role.WORKER));
                cluster.awaitReady();
                for (TestNode node : List.of(leader, worker)) {
                    Await.until(
                            node + " refuses",
                            () -> aging.ping(node, copy.credentials()),
                            head -> head.startsWith(REFUSED));
                }
                assertThat(AgingCluster.ping(open)).startsWith(REFUSED);
            }
            try (Socket forwarding = aging.connect(leader, copy.credentials())) {
                String request =
                        "GET /nodes HTTP/1.1\r\nHost: localhost\r\nX-Belt-Forwarded: 1\r\nConnection: close\r\n\r\n";
                forwarding.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
                assertThat(forwarding.getInputStream().readAllBytes())
                        .asString(StandardCharsets.UTF_8)
                        .startsWith("HTTP/1.1 503")
                        .contains("This node is not a swarm manager");
            }
            assertThat(raftAccepts(leader, copy)).isFalse();

            for (var port : List.of(clusterPort, imagePort)) {
                assertThat(ask(client, port, copy, read))
                        .as("a worker without a task that uses the image")
                        .contains(new ImageMessage.BlobPart(0, -1, Bytes.empty()));
            }

            cluster.api().nodes().remove(former.id(), true);
            for (var port : List.of(clusterPort, imagePort)) {
                assertThat(ask(client, port, worker.membership().identity().get(), read))
                        .containsInstanceOf(ImageMessage.BlobPart.class);
                Await.until(
                        port + " refuses", () -> ask(client, port, copy, read), Optional::isEmpty);
            }
            assertThat(ask(client, clusterPort, copy, new RoleMessage.RaftLeave()))
                    .containsInstanceOf(SessionMessage.Removed.class);
        }
    }

    @Test
    void theApiFollowsItsTrustedRootsWithoutARestart() throws IOException {
        try (var aging = new AgingCluster(1, 0)) {
            TestNode node = aging.cluster.leader();
            OperatorCa old = aging.cluster.operatorCa();
            OperatorCa next = OperatorCa.create(aging.clock);
            Credentials newcomer = aging.issue(next, "ada", Duration.ofDays(1));
            var roots = AtomicFile.of(node.config().tlsDir().resolve("ca.pem"));
            assertThat(aging.ping(node, newcomer)).doesNotStartWith(ACCEPTED);
            try (Socket open = aging.connect(node, aging.issue(old, "ada", Duration.ofDays(1)))) {
                roots.write(old.rootPem() + next.rootPem());
                assertThat(aging.ping(node, newcomer)).startsWith(ACCEPTED);
                roots.write("damaged");
                assertThat(AgingCluster.ping(open)).startsWith(ACCEPTED);
                roots.write(next.rootPem());
                assertThat(AgingCluster.ping(open)).startsWith(REFUSED);
            }
            assertThatThrownBy(() ->
                            next.renewServer(
                                    node.membership()
                                            .apiTls()
                                            .current()
                                            .credentials()
                                            .certificate()))
                    .isInstanceOf(CertificateRejected.class);
            assertThatThrownBy(() -> next.renewServer(newcomer.certificate()))
                    .isInstanceOf(CertificateRejected.class);
        }
    }

    /// gRPC sends its settings to every peer that it accepts.
    private static boolean raftAccepts(TestNode manager, NodeIdentity peer) {
        var context =
                TlsContexts.of(
                        CurrentKeyManager.of(() -> peer),
                        new CheckingTrustManager(
                                MemberCheck.managersOnly(() -> peer, InstantSource.system())));
        try (var socket =
                (SSLSocket)
                        context.getSocketFactory()
                                .createSocket(manager.address(), manager.config().raftPort())) {
            var parameters = socket.getSSLParameters();
            parameters.setApplicationProtocols(new String[] {"h2"});
            socket.setSSLParameters(parameters);
            socket.setSoTimeout(30_000);
            return socket.getInputStream().read() >= 0;
        } catch (IOException _) {
            return false;
        }
    }

    private static Optional<Message> ask(
            StreamClient client, InetSocketAddress port, NodeIdentity peer, Message request) {
        var options =
                new DialOptions(
                        port,
                        () -> peer,
                        MemberCheck.anyMember(() -> peer, InstantSource.system()),
                        DialOptions.DEADLINE);
        try (var exchange = Exchange.open(client, options)) {
            return Optional.of(exchange.ask(request, Duration.ofSeconds(30)));
        } catch (BeltException.Unreachable _) {
            return Optional.empty();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
