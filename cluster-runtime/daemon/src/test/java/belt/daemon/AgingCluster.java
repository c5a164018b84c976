package belt.daemon;

import belt.core.Bytes;
import belt.core.RandomId;
import belt.core.json.JsonObject;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.FakeMachine;
import belt.daemon.testkit.TestCluster;
import belt.daemon.testkit.TestNode;
import belt.pki.Credentials;
import belt.pki.Operator;
import belt.pki.OperatorCa;
import belt.pki.OperatorRole;
import belt.pki.Pem;
import belt.pki.SignedPath;
import belt.pki.tls.CheckingTrustManager;
import belt.pki.tls.CurrentKeyManager;
import belt.pki.tls.TlsContexts;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.DeflaterOutputStream;

/// A cluster whose clock a test moves, with TLS clients that follow that clock.
final class AgingCluster implements AutoCloseable {
    private final AtomicLong days = new AtomicLong();
    final InstantSource clock = () -> Instant.now().plus(Duration.ofDays(days.get()));
    final TestCluster cluster;

    AgingCluster(int managers, int workers) {
        cluster =
                TestCluster.builder()
                        .managers(managers)
                        .workers(workers)
                        .machines(FakeMachine::keepingImages)
                        .clock(clock)
                        .start();
    }

    /// Stores the operator CA as `belt up` does.
    void mirrorOperatorCa() throws IOException {
        var part = new ByteArrayOutputStream();
        try (var out = new DeflaterOutputStream(part)) {
            out.write(
                    JsonObject.of(
                                    Map.of(
                                            "pki/ca.pem",
                                            cluster.operatorCa().rootPem(),
                                            "pki/ca-key.pem",
                                            cluster.operatorCa().keyPem().reveal()))
                            .bytes());
        }
        String holder = RandomId.next();
        cluster.api().mirror().lease(holder, "", "test", "up", Duration.ofMinutes(1));
        cluster.api()
                .mirror()
                .write(holder, Duration.ZERO, Map.of("keys-0", Bytes.of(part.toByteArray())));
    }

    long day() {
        return days.get();
    }

    void advance(int count) {
        days.addAndGet(count);
    }

    void powerOffFor(int count) {
        CompletableFuture.allOf(
                        cluster.nodes().stream()
                                .map(node ->
                                        CompletableFuture.runAsync(
                                                node::powerOff, Thread.ofPlatform()::start))
                                .toArray(CompletableFuture<?>[]::new))
                .join();
        advance(count);
    }

    /// Waits until all running nodes are ready, and none has a node certificate in the last third of its life.
    void awaitRenewed() {
        Await.until(
                "the node certificates are renewed on day " + day(),
                () ->
                        cluster.nodes().stream()
                                .filter(TestNode::isRunning)
                                .flatMap(node -> node.membership().identity().find().stream())
                                .filter(own ->
                                        !own.period().contains(clock.instant())
                                                || own.expiredAt(
                                                        clock.instant().plus(Duration.ofDays(30))))
                                .toList(),
                List::isEmpty);
        cluster.awaitReady();
    }

    /// An operator's certificate, issued at the cluster's time.
    Credentials issue(OperatorCa ca, String name, Duration validity) {
        var pair = OperatorCa.newKeyPair();
        return Credentials.of(
                OperatorCa.of(ca.rootPem(), ca.keyPem(), clock)
                        .client(pair.getPublic(), new Operator(name, OperatorRole.DEPLOY), validity)
                        .pem(),
                Pem.of(pair.getPrivate()));
    }

    /// Connects to a node's API, whose certificate must be valid at the cluster's time.
    Socket connect(TestNode node, Credentials client) throws IOException {
        var trust =
                new CheckingTrustManager(chain -> {
                    SignedPath.require(
                            chain, List.of(cluster.operatorCa().root()), clock.instant());
                    return true;
                });
        return TlsContexts.of(new CurrentKeyManager(() -> client), trust)
                .getSocketFactory()
                .createSocket(node.address(), cluster.apiPort());
    }

    /// The head of the response, or the failure.
    String ping(TestNode node, Credentials client) {
        try (Socket socket = connect(node, client)) {
            return ping(socket);
        } catch (IOException e) {
            return e.toString();
        }
    }

    static String ping(Socket socket) throws IOException {
        socket.getOutputStream()
                .write(
                        "HEAD /_ping HTTP/1.1\r\nHost: localhost\r\n\r\n"
                                .getBytes(StandardCharsets.US_ASCII));
        var in =
                new BufferedReader(
                        new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
        var head = new StringBuilder();
        for (String line = in.readLine(); line != null && !line.isEmpty(); line = in.readLine()) {
            head.append(line).append('\n');
        }
        return head.toString();
    }

    @Override
    public void close() {
        cluster.close();
    }
}
