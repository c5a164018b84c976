package belt.transport;

import belt.pki.JoinToken;
import belt.pki.NodeIdentity;
import belt.pki.tls.TokenCheck;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.function.Supplier;

/// Servers and clients of one test, closed together.
final class Wire implements AutoCloseable {
    static final InstantSource CLOCK = InstantSource.system();

    final EventLoops loops = EventLoops.start(EventLoops.DEFAULT_THREADS);
    private final ArrayDeque<Runnable> open = new ArrayDeque<>();
    private final StreamClient client;

    Wire() {
        this.client = new StreamClient(loops, StreamLimits.Buffers.DEFAULT);
    }

    static InetSocketAddress anyPort() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    }

    static InetSocketAddress at(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    StreamServer serve(NodeIdentity identity, StreamListener listener) {
        return serve(StreamServer.Settings.of(anyPort(), () -> identity, CLOCK), listener);
    }

    StreamServer serve(StreamServer.Settings settings, StreamListener listener) {
        var server = StreamServer.bind(loops, settings, listener, Downloads.NONE);
        open.push(server::close);
        return server;
    }

    Stream connect(StreamServer server, NodeIdentity identity, StreamListener listener)
            throws InterruptedException {
        return connect(server.port(), () -> identity, listener);
    }

    Stream connect(int port, Supplier<NodeIdentity> identity, StreamListener listener)
            throws InterruptedException {
        var dialOptions = DialOptions.member(at(port), identity, CLOCK);
        return connect(
                new DialOptions(
                        dialOptions.address(), identity, dialOptions.trust(), Recorder.TIMEOUT),
                listener);
    }

    Stream connect(DialOptions dialOptions, StreamListener listener) throws InterruptedException {
        return client.connect(dialOptions, listener);
    }

    /// Connects without a certificate, as a node that has a token of the cluster.
    Stream join(StreamServer server, TestCluster cluster, StreamListener listener)
            throws InterruptedException {
        var token = JoinToken.create(cluster.ca().rootPem(), new SecureRandom());
        return connect(
                DialOptions.joining(at(server.port()), new TokenCheck(token, CLOCK)), listener);
    }

    void keep(Stream stream, NodeIdentity identity) {
        client.keep(stream, identity);
    }

    @Override
    public void close() {
        while (!open.isEmpty()) {
            open.pop().run();
        }
        loops.close();
    }
}
