package belt.control.dispatcher;

import belt.api.NetworkMessage.Endpoint;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The endpoints of a large service on one network, by their hosts, and the {@link Subsets} of the nodes. Used only by the
/// dispatcher's thread.
final class ServiceHosts {
    /// How long the first subsets wait for half of the hosts. Those that start first would get all nodes' connections.
    private static final Duration FIRST_SUBSETS = Duration.ofSeconds(1);

    /// The least time between two changes of a subset that still serves. Each costs the endpoints of its new hosts, and
    /// many hosts come and go within seconds.
    private static final Duration REBALANCE = Duration.ofSeconds(5);

    private static final long[] NO_HOSTS = {};

    interface SubsetChange {
        /// A node begins or ceases to send connections to a host.
        void between(long node, long host);
    }

    private static final class Host {
        final Map<String, Endpoint> endpoints = new HashMap<>();
        int serving;
        boolean hasServed;

        /// Not if it is down, or if all of its tasks are stopping.
        boolean isInRing() {
            return serving > 0 || !hasServed;
        }
    }

    private final TreeMap<Long, Host> hosts = new TreeMap<>();
    private Map<Long, long[]> subsets = new HashMap<>();
    private int size;
    private int servingHosts;
    private boolean changed;
    private boolean balanced;
    private LargeServices.@Nullable Size balancedFor;
    private OptionalLong balancedAtNanos = OptionalLong.empty();
    private OptionalLong servingSinceNanos = OptionalLong.empty();

    int size() {
        return size;
    }

    boolean serves() {
        return servingHosts > 0;
    }

    Collection<Endpoint> on(long host) {
        Host known = hosts.get(host);
        return known == null ? List.of() : known.endpoints.values();
    }

    boolean isUsed(long host, long byNode) {
        return Arrays.binarySearch(subsets.getOrDefault(byNode, NO_HOSTS), host) >= 0;
    }

    void put(Endpoint endpoint) {
        Host host = hosts.computeIfAbsent(endpoint.node(), _ -> new Host());
        changed |= host.endpoints.isEmpty();
        count(host, endpoint, 1);
        count(host, host.endpoints.put(endpoint.key().id(), endpoint), -1);
    }

    void remove(Endpoint endpoint) {
        Host host = hosts.get(endpoint.node());
        if (host != null) {
            count(host, host.endpoints.remove(endpoint.key().id()), -1);
            if (host.endpoints.isEmpty()) {
                hosts.remove(endpoint.node());
                changed = true;
            }
        }
    }

    private void count(Host host, @Nullable Endpoint endpoint, int step) {
        if (endpoint == null) {
            return;
        }
        size += step;
        if (endpoint.serving()) {
            boolean served = host.serving > 0;
            host.serving += step;
            host.hasServed = true;
            if (served != (host.serving > 0)) {
                servingHosts += step;
                changed = true;
            }
        }
    }

    /// A node has joined the network.
    void joined() {
        changed = true;
    }

    /// A node has left the network.
    ///
    /// @param others those that may have it in their subsets
    void left(long node, Collection<Long> others) {
        changed = true;
        subsets.remove(node);
        for (Long other : others) {
            subsets.computeIfPresent(
                    other,
                    (_, subset) -> Arrays.stream(subset).filter(host -> host != node).toArray());
        }
    }

    /// Whether the subsets are to be made anew.
    boolean isDue(long nowNanos, LargeServices.Size wanted) {
        changed |= !wanted.equals(balancedFor);
        if (!serves() || (!changed && (balanced || !mayRebalance(nowNanos)))) {
            return false;
        }
        long since = servingSinceNanos.orElse(nowNanos);
        servingSinceNanos = OptionalLong.of(since);
        return balancedAtNanos.isPresent()
                || 2 * servingHosts >= hosts.size()
                || nowNanos - since >= FIRST_SUBSETS.toNanos();
    }

    private boolean mayRebalance(long nowNanos) {
        return balancedAtNanos.isEmpty()
                || nowNanos - balancedAtNanos.getAsLong() >= REBALANCE.toNanos();
    }

    /// Makes the subsets anew; soon after the last time only those that have no serving task.
    ///
    /// @param nodes on the network, sorted
    void balance(
            long nowNanos, Collection<Long> nodes, LargeServices.Size wanted, SubsetChange change) {
        long[] ring =
                hosts.entrySet().stream()
                        .filter(each -> each.getValue().isInRing())
                        .mapToLong(Map.Entry::getKey)
                        .toArray();
        int width = Subsets.width(ring.length, Math.max(wanted.tasks(), size), wanted.subset());
        Map<Long, long[]> former = subsets;
        subsets = Subsets.of(nodes, ring, width, this::serves);
        changed = false;
        balancedFor = wanted;
        balanced = mayRebalance(nowNanos);
        if (balanced) {
            balancedAtNanos = OptionalLong.of(nowNanos);
        } else {
            subsets.replaceAll((node, now) -> {
                long[] before = former.getOrDefault(node, NO_HOSTS);
                return Arrays.stream(before).anyMatch(this::serves) ? before : now;
            });
        }
        subsets.forEach((node, now) -> {
            long[] before = former.getOrDefault(node, NO_HOSTS);
            if (!Arrays.equals(before, now)) {
                report(node, now, before, change);
                report(node, before, now, change);
            }
        });
    }

    private boolean serves(long host) {
        Host known = hosts.get(host);
        return known != null && known.serving > 0;
    }

    private static void report(long node, long[] these, long[] unlessIn, SubsetChange change) {
        for (long host : these) {
            if (Arrays.binarySearch(unlessIn, host) < 0) {
                change.between(node, host);
            }
        }
    }
}
