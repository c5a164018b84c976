package belt.daemon.membership;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Which machines have received a node bundle and can pass it on, so that a manager sends only the first copies of it,
/// however many machines boot. Each manager counts for itself; losing the count costs a few more copies.
final class BundlePeers {
    /// Copies that a manager sends itself.
    static final int OWN_COPIES = 8;

    /// Copies for each site of a multi-site cluster, which may have dozens.
    static final int SITE_COPIES = 3;

    /// A worker serves the bundle for an hour after it joined.
    private static final Duration KEPT = Duration.ofMinutes(50);

    private final InstantSource clock;
    private final Map<String, Copies> byDigest = new HashMap<>();

    BundlePeers(InstantSource clock) {
        this.clock = clock;
    }

    /// Who got copies of a bundle.
    private static final class Copies {
        private final Map<String, Instant> received = new HashMap<>();
        private final List<String> order = new ArrayList<>();
        private int sent;
        private int turn;
    }

    /// Who sends the bundle to a machine.
    sealed interface Sender {}

    /// This manager.
    record Self() implements Sender {}

    /// Another machine.
    record Peer(String host) implements Sender {}

    /// Nobody yet: the machines that have it are still joining.
    record Nobody() implements Sender {}

    /// @param host the machine's address
    /// @param members the addresses of the cluster's nodes
    Sender next(String digest, String host, Set<String> members) {
        return next(digest, OWN_COPIES, host, members);
    }

    /// Names only machines of the same site, because a new machine has no tunnel to the others yet.
    Sender nextInSite(String digest, String site, String host, Set<String> members) {
        return next(digest + "/" + site, SITE_COPIES, host, members);
    }

    private synchronized Sender next(String key, int ownCopies, String host, Set<String> members) {
        Copies copies = byDigest.computeIfAbsent(key, _ -> new Copies());
        expire(copies);
        if (copies.sent < ownCopies) {
            copies.sent++;
            receive(copies, host);
            return new Self();
        }
        Optional<String> peer = peer(copies, host, members);
        if (peer.isEmpty()) {
            return new Nobody();
        }
        receive(copies, host);
        return new Peer(peer.get());
    }

    private void expire(Copies copies) {
        Instant oldest = clock.instant().minus(KEPT);
        if (copies.received.values().removeIf(at -> at.isBefore(oldest))) {
            copies.order.retainAll(copies.received.keySet());
            copies.sent = Math.min(copies.sent, copies.order.size());
        }
    }

    private void receive(Copies copies, String host) {
        if (copies.received.put(host, clock.instant()) == null) {
            copies.order.add(host);
        }
    }

    /// The next one in turn.
    private static Optional<String> peer(Copies copies, String host, Set<String> members) {
        for (int i = 0; i < copies.order.size(); i++) {
            copies.turn = (copies.turn + 1) % copies.order.size();
            String candidate = copies.order.get(copies.turn);
            if (!candidate.equals(host) && members.contains(candidate)) {
                return Optional.of(candidate);
            }
        }
        return Optional.empty();
    }
}
