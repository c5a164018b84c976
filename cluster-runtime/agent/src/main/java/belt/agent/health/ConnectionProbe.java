package belt.agent.health;

import belt.core.ClusterPorts;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/// Opens a connection within the machine, which needs descriptors, a port and room in the connection tracker, and one to another node.
///
/// If one host accepts no connection, the fault may as well be there, so it takes two. With fewer than two other managers, peers stand
/// in. A peer counts only after it has responded once, because a firewall between workers may always have dropped the port.
///
/// One probe runs at a time.
final class ConnectionProbe implements WorkCheck.Probe {
    private static final int CONNECT_MILLIS = 3000;
    private static final int WITNESSES = 2;

    @FunctionalInterface
    interface Opener {
        void open(InetSocketAddress target) throws IOException;
    }

    private final Supplier<List<InetSocketAddress>> managers;
    private final Supplier<Set<String>> peers;
    private final Opener opener;
    private final Set<String> responded = new HashSet<>();

    /// @param managers the other managers while a session shows that one of them is alive; otherwise empty. Need not be resolved
    /// @param peers the addresses of nodes that answer pings
    ConnectionProbe(
            Supplier<List<InetSocketAddress>> managers,
            Supplier<Set<String>> peers,
            Opener opener) {
        this.managers = managers;
        this.peers = peers;
        this.opener = opener;
    }

    @Override
    public void run() throws IOException {
        try (var own = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            open(new InetSocketAddress(own.getInetAddress(), own.getLocalPort()));
        } catch (BindException e) {
            throw new IOException("no local port is free (" + e.getMessage() + ")", e);
        }
        var targets = new ArrayList<>(managers.get());
        Collections.shuffle(targets);
        List<String> witnesses = targets.size() < WITNESSES ? witnesses(targets) : List.of();
        var failures = new ArrayList<String>();
        boolean local = false;
        for (InetSocketAddress target : targets) {
            try {
                opener.open(target);
                return;
            } catch (UnknownHostException _) {
                return; // a fault of the name servers, which leaves traffic alone
            } catch (IOException e) { // also a missing route, which may concern this manager alone
                local |= e instanceof BindException;
                failures.add(
                        target.getHostString() + ":" + target.getPort() + ": " + e.getMessage());
            }
        }
        for (String witness : witnesses) {
            try {
                knock(witness);
                return;
            } catch (IOException e) {
                failures.add(witness + ":" + ClusterPorts.IMAGES + ": " + e.getMessage());
            }
        }
        // The others may have died meanwhile.
        boolean alive =
                (targets.isEmpty() || !managers.get().isEmpty())
                        && peers.get().containsAll(witnesses);
        if (alive && (local || failures.size() >= WITNESSES)) {
            throw new IOException("no other node accepts one, such as " + failures.getFirst());
        }
    }

    /// The peers that have responded before. Tries others until there are enough.
    private List<String> witnesses(List<InetSocketAddress> known) {
        var candidates = new ArrayList<>(peers.get());
        known.forEach(each -> candidates.remove(each.getHostString()));
        responded.retainAll(candidates);
        candidates.removeAll(responded);
        Collections.shuffle(candidates);
        int missing = Math.max(0, WITNESSES - known.size() - responded.size());
        for (String candidate : candidates.subList(0, Math.min(missing, candidates.size()))) {
            try {
                knock(candidate);
                responded.add(candidate);
            } catch (IOException _) {
                // The next probe draws again.
            }
        }
        return List.copyOf(responded);
    }

    private void knock(String peer) throws IOException {
        try {
            opener.open(InetSocketAddress.createUnresolved(peer, ClusterPorts.IMAGES));
        } catch (ConnectException _) {
            // A node listens only while it holds images, and its refusal has made the round trip
            // too.
        }
    }

    static void open(InetSocketAddress target) throws IOException {
        try (var socket = new Socket()) {
            socket.connect(
                    new InetSocketAddress(target.getHostString(), target.getPort()),
                    CONNECT_MILLIS);
        }
    }
}
