package belt.raft;

import belt.core.Deadline;
import belt.model.NodeId;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Replaces the leader's connections to managers that can be reached again after their link was cut. TCP repeats what
/// was lost at growing intervals: after a cut of 30 s a connection may stay silent for 25 s more, and Ratis keeps it.
/// A manager that has had no leader for a while replaces its own too: gRPC waits ever longer before it dials a peer
/// that was down, and its requests for votes fail meanwhile.
final class StaleConnections implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StaleConnections.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration CONNECT = Duration.ofMillis(800);

    /// A manager that has just got a new connection may need some seconds for its first answer.
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final RaftServer server;
    private final BooleanSupplier leading;
    private final BooleanSupplier leaderless;
    private final Supplier<Iterable<RaftStatus.Peer>> peers;
    private final UnaryOperator<String> reach;
    private final Map<NodeId, Deadline> replaced = new HashMap<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread;

    private StaleConnections(
            RaftServer server,
            BooleanSupplier leading,
            BooleanSupplier leaderless,
            Supplier<Iterable<RaftStatus.Peer>> peers,
            UnaryOperator<String> reach) {
        this.reach = reach;
        this.server = server;
        this.leading = leading;
        this.leaderless = leaderless;
        this.peers = peers;
        this.thread = Thread.ofVirtual().name("raft-connections").unstarted(this::run);
    }

    static StaleConnections watch(
            RaftServer server,
            BooleanSupplier leading,
            BooleanSupplier leaderless,
            Supplier<Iterable<RaftStatus.Peer>> peers,
            UnaryOperator<String> reach) {
        var watch = new StaleConnections(server, leading, leaderless, peers, reach);
        watch.thread.start();
        return watch;
    }

    private void run() {
        try {
            Deadline election = Deadline.in(PATIENCE);
            while (!closed.await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                if (!leaderless.getAsBoolean()) {
                    election = Deadline.in(PATIENCE);
                }
                if (leading.getAsBoolean() || election.passed()) {
                    for (RaftStatus.Peer peer : peers.get()) {
                        check(peer, election.passed() || !peer.reachable());
                    }
                } else {
                    replaced.clear();
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void check(RaftStatus.Peer peer, boolean silent) {
        Deadline patience = replaced.get(peer.id());
        if (silent
                && (patience == null || patience.passed())
                && accepts(reach.apply(peer.address()))) {
            LOG.info(
                    "replacing the connection to manager {}: it is silent, but can be reached",
                    peer.id());
            replaced.put(peer.id(), Deadline.in(PATIENCE));
            server.getServerRpc()
                    .handleException(
                            RaftPeerId.valueOf(peer.id().value()),
                            new IOException("no answer on this connection"),
                            true);
        }
    }

    private static boolean accepts(String address) {
        try (var socket = new Socket()) {
            socket.connect(PeerResolver.resolve(address), (int) CONNECT.toMillis());
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
