package belt.overlay.peers;

import belt.core.Deadline;
import belt.core.Loop;
import belt.linux.AddressSet;
import belt.linux.NetNamespace;
import belt.linux.PingSocket;
import belt.overlay.desired.PingRules;
import belt.overlay.host.Host;
import belt.overlay.table.Peer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Pings the tasks of other nodes through the cluster's networks, and reports the peers that have gone silent. The
/// replies come from the peers' kernels, so they do not depend on a beltd there. One thread owns the sockets and the
/// detector.
public final class PeerWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PeerWatch.class);

    static final Duration ROUND = Duration.ofMillis(250);

    /// More than a socket holds; ends a round also while replies are flooding in.
    private static final int REPLIES_PER_ROUND = 1024;

    private final Loop loop = new Loop("peers", LOG::warn);
    private final Host host;
    private final Supplier<Map<Peer, PingTargets>> peers;
    private final Consumer<Set<Peer>> listener;
    private final AtomicBoolean changed = new AtomicBoolean(true);
    private final Set<String> replaced = ConcurrentHashMap.newKeySet();

    /// A platform thread, because each timed wait of a virtual one wakes three threads.
    private final Thread thread = Thread.ofPlatform().daemon().name("peers").unstarted(this::run);

    private final FailureDetector detector = new FailureDetector(new SplittableRandom());
    private final Map<String, PingSocket> sockets = new HashMap<>();
    private final Map<String, AddressSet> unanswered = new HashMap<>();
    private Set<String> networks = Set.of();
    private Set<Peer> reported = Set.of();
    private volatile Set<String> answering = Set.of();
    private volatile Set<String> cutOff = Set.of();

    /// @param peers is asked after {@link #changed}, at most once a second
    /// @param listener gets all silent peers whenever they change
    public PeerWatch(
            Host host, Supplier<Map<Peer, PingTargets>> peers, Consumer<Set<Peer>> listener) {
        this.host = host;
        this.peers = peers;
        this.listener = listener;
    }

    public void start() {
        thread.start();
    }

    /// The peers or their addresses may have changed.
    public void changed() {
        changed.set(true);
    }

    /// A network's namespace was made, perhaps in place of another.
    public void opened(String network) {
        replaced.add(network);
    }

    /// The addresses of the nodes whose tasks answered a few seconds ago.
    public Set<String> answering() {
        return answering;
    }

    /// The addresses of the nodes whose tasks have gone silent on overlay networks, if no task answers there; otherwise empty.
    public Set<String> cutOff() {
        return cutOff;
    }

    private void run() {
        try {
            for (long round = 0; ; round++) {
                long number = round;
                loop.attempt(() -> round(number));
                int idle =
                        detector.skipIdleRounds(
                                Math.floorMod(-round - 1, FailureDetector.PERIOD_ROUNDS));
                round += idle;
                Duration pause = ROUND.multipliedBy(1L + idle);
                Deadline.in(pause).pause(pause);
            }
        } catch (InterruptedException e) {
            LOG.debug("stopped pinging other nodes");
        } finally {
            List.copyOf(sockets.keySet()).forEach(this::closeSockets);
        }
    }

    private void round(long number) throws InterruptedException {
        sockets.forEach((network, socket) ->
                socket.receive(REPLIES_PER_ROUND)
                        .forEach(reply -> detector.received(network, reply)));
        if (number % FailureDetector.PERIOD_ROUNDS == 0) {
            follow();
        }
        if (detector.isBehind()) {
            unanswered.forEach((network, set) ->
                    set.read().forEach(address -> detector.doubt(network, address)));
        }
        for (FailureDetector.Ping ping : detector.nextRound()) {
            PingSocket socket = sockets.get(ping.network());
            if (socket != null) {
                socket.send(ping.source(), ping.target(), ping.id());
            }
        }
        report(detector.silent());
        if (number % (4 * FailureDetector.PERIOD_ROUNDS) == 0) {
            Set<Peer> heard = detector.answering();
            answering = onlyIn(heard, Set.of());
            cutOff =
                    heard.stream().anyMatch(PeerWatch::isOnOverlay)
                            ? Set.of()
                            : reported.stream()
                                    .filter(PeerWatch::isOnOverlay)
                                    .map(Peer::host)
                                    .collect(Collectors.toSet());
        }
    }

    private static boolean isOnOverlay(Peer peer) {
        return !peer.network().equals(Peer.DIRECT);
    }

    private void follow() throws InterruptedException {
        if (changed.getAndSet(false)) {
            Map<Peer, PingTargets> now = peers.get();
            detector.watch(now);

            networks = now.keySet().stream().map(Peer::network).collect(Collectors.toSet());
        }
        for (String network : List.copyOf(replaced)) {
            replaced.remove(network);
            closeSockets(network);
        }
        sockets.keySet().stream()
                .filter(each -> !networks.contains(each))
                .toList()
                .forEach(this::closeSockets);
        for (String network : networks) {
            if (!sockets.containsKey(network)) {
                openSockets(network);
            }
        }
    }

    private void openSockets(String network) throws InterruptedException {
        String place = host.place(network);
        if (network.equals(Peer.DIRECT)) {
            sockets.put(network, host.in(Host.NODE, PingSocket::new));
        } else if (NetNamespace.named(place).exists()) {
            sockets.put(network, host.in(place, PingSocket::new));
            unanswered.put(network, host.in(place, PingRules::openUnanswered));
        }
    }

    private void closeSockets(String network) {
        Optional.ofNullable(sockets.remove(network)).ifPresent(PingSocket::close);
        Optional.ofNullable(unanswered.remove(network)).ifPresent(AddressSet::close);
    }

    private void report(Set<Peer> silent) {
        if (!silent.equals(reported)) {
            listener.accept(silent);
            onlyIn(silent, reported)
                    .forEach(node ->
                            LOG.warn("avoiding tasks on node {}: they do not answer pings", node));
            onlyIn(reported, silent)
                    .forEach(node ->
                            LOG.info(
                                    "no longer avoiding node {}: its tasks answer, or are gone",
                                    node));
            reported = silent;
        }
    }

    private static Set<String> onlyIn(Set<Peer> these, Set<Peer> others) {
        Set<String> hosts =
                these.stream().map(Peer::host).collect(Collectors.toCollection(TreeSet::new));
        others.forEach(peer -> hosts.remove(peer.host()));
        return hosts;
    }

    public Loop loop() {
        return loop;
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
