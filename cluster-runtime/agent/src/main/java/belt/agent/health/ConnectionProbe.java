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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// Opens a connection within the machine, which needs descriptors, a port and room in the connection tracker, and one to another node.
///
/// If one host accepts no connection, the fault may as well be there, so it takes two. With fewer than two other managers, peers stand
/// in as witnesses. A peer counts only if it has responded before, because a firewall between workers may always have dropped the port.
///
/// One probe runs at a time.
final class ConnectionProbe implements WorkCheck.Probe {
    private static final int CONNECT_MILLIS = 3000;
    private static final int WITNESSES = 2;

    /// After so many failures in a row, witnesses count without their pings, which may end when the node is taken out of service.
    private static final int ESTABLISHED = 3;

    @FunctionalInterface
    interface Opener {
        void open(InetSocketAddress target) throws IOException;

        /// A refusal counts as a response: a node listens for images only while it holds some.
        ///
        /// @return the failure if there is no response
        default Optional<String> knock(InetSocketAddress target) {
            try {
                open(target);
                return Optional.empty();
            } catch (ConnectException _) {
                return Optional.empty();
            } catch (IOException e) {
                return Optional.of(describe(target, e));
            }
        }
    }

    private final Supplier<List<InetSocketAddress>> managers;
    private final Supplier<Set<String>> peers;
    private final Opener opener;
    private final List<String> witnesses = new ArrayList<>();
    private int failed;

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
        Optional<String> failure = reachOthers();
        failed = failure.isPresent() ? failed + 1 : 0;
        if (failure.isPresent()) {
            throw new IOException("none reaches another node, such as " + failure.get());
        }
    }

    /// @return a failure, if the failures together show that the fault is here
    private Optional<String> reachOthers() {
        var targets = new ArrayList<>(managers.get());
        Collections.shuffle(targets);
        var failures = new ArrayList<String>();
        boolean local = false;
        boolean reached = false;
        for (InetSocketAddress target : targets) {
            try {
                opener.open(target);
                reached = true;
                break;
            } catch (UnknownHostException _) {
                return Optional.empty(); // a fault of the name servers, which leaves traffic alone
            } catch (IOException e) { // also a missing route, which may concern this manager alone
                local |= e instanceof BindException;
                failures.add(describe(target, e));
            }
        }
        if (targets.size() >= WITNESSES) {
            witnesses.clear();
        } else {
            reached = askPeers(targets, reached, failures);
        }
        boolean inSession = targets.isEmpty() || !managers.get().isEmpty();
        return !reached && inSession && (local || failures.size() >= WITNESSES)
                ? Optional.of(failures.getFirst())
                : Optional.empty();
    }

    /// Tries the witnesses, and another peer if they are too few or silent. Adds the failures of those that are alive.
    ///
    /// @return whether any node has been reached
    private boolean askPeers(
            List<InetSocketAddress> targets, boolean reached, List<String> failures) {
        // Managers must reach the API of all nodes, and workers only each other's images.
        int port = targets.isEmpty() ? ClusterPorts.API : ClusterPorts.IMAGES;
        var silent = new LinkedHashMap<String, String>();
        witnesses.forEach(
                witness -> knock(witness, port).ifPresent(why -> silent.put(witness, why)));
        boolean any = reached || silent.size() < witnesses.size();

        var others = new ArrayList<>(peers.get());
        others.removeAll(witnesses);
        targets.forEach(each -> others.remove(each.getHostString()));
        Collections.shuffle(others);
        int missing = WITNESSES - targets.size() - witnesses.size();
        for (String other : others.stream().limit(Math.max(missing, any ? 0 : 1)).toList()) {
            if (knock(other, port).isEmpty()) {
                witnesses.add(other);
                any = true;
            }
        }

        if (any) {
            witnesses.removeAll(silent.keySet());
        } else if (failed < ESTABLISHED) {
            silent.keySet().retainAll(peers.get());
        }
        failures.addAll(silent.values());
        return any;
    }

    private Optional<String> knock(String peer, int port) {
        return opener.knock(InetSocketAddress.createUnresolved(peer, port));
    }

    private static String describe(InetSocketAddress target, IOException failure) {
        return target.getHostString() + ":" + target.getPort() + ": " + failure.getMessage();
    }

    static void open(InetSocketAddress target) throws IOException {
        try (var socket = new Socket()) {
            socket.connect(
                    new InetSocketAddress(target.getHostString(), target.getPort()),
                    CONNECT_MILLIS);
        }
    }
}
