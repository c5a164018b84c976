package belt.overlay.peers;

import belt.linux.PingSocket;
import belt.overlay.table.Peer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Decides whom to ping, and who is silent. It counts rounds and not time, so a node that was stopped or starved
/// itself suspects nobody for that. Not thread-safe.
final class FailureDetector {
    /// A peer is pinged in one of this many rounds, and in each while its reply is missing.
    static final int PERIOD_ROUNDS = 4;

    /// Rounds with pings and without a reply until a peer is silent.
    static final int MAX_SILENT_ROUNDS = 5;

    /// How many peers have their turn in a round, and how many more are asked again.
    static final int PEERS_PER_ROUND = 64;

    /// Replies to this many of a peer's latest pings count.
    private static final int REMEMBERED = 16;

    /// @param id ICMP's identifier
    record Ping(String network, String source, String target, short id) {}

    private record Address(String network, String address) {}

    private static final class Watched {
        final Peer peer;
        final Deque<Ping> sent = new ArrayDeque<>();
        PingTargets addresses;

        /// The ping that was answered last. Without one silence means nothing: a task may ignore pings.
        @Nullable Ping answered;

        int misses;
        int nextTarget;
        long due;

        Watched(Peer peer, PingTargets addresses) {
            this.peer = peer;
            this.addresses = addresses;
        }
    }

    private final RandomGenerator random;
    private final Map<Peer, Watched> peers = new HashMap<>();
    private final Map<Address, Watched> byTarget = new HashMap<>();
    private final Deque<Watched> turns = new ArrayDeque<>();
    private final Set<Watched> awaited = new LinkedHashSet<>();
    private final Set<Peer> silent = new HashSet<>();
    private long round;

    FailureDetector(RandomGenerator random) {
        this.random = random;
    }

    /// Replaces the peers; what is known of those that stay is kept.
    void watch(Map<Peer, PingTargets> wanted) {
        peers.keySet().retainAll(wanted.keySet());
        silent.retainAll(wanted.keySet());
        turns.removeIf(each -> !wanted.containsKey(each.peer));
        awaited.removeIf(each -> !wanted.containsKey(each.peer));
        byTarget.clear();
        wanted.forEach(this::watch);
    }

    private void watch(Peer peer, PingTargets addresses) {
        Watched watched = peers.get(peer);
        if (watched == null) {
            watched = new Watched(peer, addresses);
            peers.put(peer, watched);
            turns.addFirst(watched);
        }
        watched.addresses = addresses;
        watched.sent.removeIf(ping -> !fits(ping, addresses));
        for (String target : addresses.targets()) {
            byTarget.put(new Address(peer.network(), target), watched);
        }
        Ping answered = watched.answered;
        if (answered == null || fits(answered, addresses)) {
            return;
        }
        if (silent.contains(peer) && addresses.targets().contains(answered.target())) {
            // only the own endpoint is gone, which revives nobody
            watched.answered =
                    new Ping(
                            peer.network(),
                            addresses.sources().getFirst(),
                            answered.target(),
                            answered.id());
        } else {
            trust(watched, null);
        }
    }

    private static boolean fits(Ping ping, PingTargets addresses) {
        return addresses.sources().contains(ping.source())
                && addresses.targets().contains(ping.target());
    }

    private void trust(Watched watched, @Nullable Ping answered) {
        watched.answered = answered;
        watched.misses = 0;
        awaited.remove(watched);
        silent.remove(watched.peer);
    }

    void received(String network, PingSocket.Reply reply) {
        Watched watched = byTarget.get(new Address(network, reply.from()));
        if (watched != null) {
            watched.sent.stream()
                    .filter(ping -> ping.id() == reply.id() && ping.target().equals(reply.from()))
                    .findFirst()
                    .ifPresent(ping -> trust(watched, ping));
        }
    }

    /// Whether there are more peers than can have their turn in every period.
    boolean isBehind() {
        return peers.size() > PERIOD_ROUNDS * PEERS_PER_ROUND;
    }

    /// A connection to this address got no answer: its peer is pinged out of turn.
    void doubt(String network, String address) {
        Watched watched = byTarget.get(new Address(network, address));
        if (watched != null) {
            await(watched);
        }
    }

    private void await(Watched watched) {
        if (watched.answered != null && !silent.contains(watched.peer)) {
            awaited.add(watched);
        }
    }

    /// Begins a round, after all replies so far were received.
    ///
    /// @return the pings to send
    List<Ping> nextRound() {
        round++;
        var pings = new ArrayList<Ping>();
        for (Watched each : awaited.stream().limit(PEERS_PER_ROUND).toList()) {
            if (each.misses < MAX_SILENT_ROUNDS) {
                ping(each, pings);
            } else {
                awaited.remove(each);
                silent.add(each.peer);
            }
        }
        for (int i = 0;
                i < PEERS_PER_ROUND && !turns.isEmpty() && turns.getFirst().due <= round;
                i++) {
            Watched each = turns.removeFirst();
            each.due = round + PERIOD_ROUNDS;
            turns.addLast(each);
            if (!awaited.contains(each)) {
                ping(each, pings);
                await(each);
            }
        }
        return pings;
    }

    /// Passes over the next rounds as long as no ping is due and no reply could change a verdict.
    ///
    /// @return how many rounds were passed over
    int skipIdleRounds(int atMost) {
        if (!awaited.isEmpty() || !silent.isEmpty() || isBehind()) {
            return 0;
        }
        int idle =
                turns.isEmpty() ? atMost : Math.clamp(turns.getFirst().due - round - 1, 0, atMost);
        round += idle;
        return idle;
    }

    /// Repeats the ping that worked, which keeps one entry of connection tracking. After a miss it tries another too:
    /// the task may have ended, or another node uses the identifier.
    private void ping(Watched watched, List<Ping> pings) {
        if (watched.answered != null) {
            pings.add(remember(watched, watched.answered));
        }
        if (watched.answered == null || watched.misses > 0) {
            List<String> sources = watched.addresses.sources();
            List<String> targets = watched.addresses.targets();
            watched.nextTarget = (watched.nextTarget + 1) % targets.size();
            var other =
                    new Ping(
                            watched.peer.network(),
                            sources.get(random.nextInt(sources.size())),
                            targets.get(watched.nextTarget),
                            (short) random.nextInt());
            pings.add(remember(watched, other));
        }
        watched.misses++;
    }

    private static Ping remember(Watched watched, Ping ping) {
        watched.sent.addFirst(ping);
        if (watched.sent.size() > REMEMBERED) {
            watched.sent.removeLast();
        }
        return ping;
    }

    Set<Peer> answering() {
        return peers.values().stream()
                .filter(each -> each.answered != null && !silent.contains(each.peer))
                .map(each -> each.peer)
                .collect(Collectors.toSet());
    }

    Set<Peer> silent() {
        return Set.copyOf(silent);
    }
}
