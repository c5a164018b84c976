package belt.net;

import java.util.List;
import java.util.Optional;

/// Chooses the size of a new network's IPv4 subnet. A subnet cannot be resized, so it must have room for the whole cluster.
///
/// @param pools the cluster's IPv4 address pool
/// @param maskLength the cluster's prefix length for new networks; only the default grows with the cluster
/// @param nodes the number of nodes that the cluster has or is expected to have
public record SubnetSizes(List<Cidr> pools, int maskLength, long nodes) {
    public static final int DEFAULT_MASK_LENGTH = 24;

    /// Clusters up to this size use the configured prefix length, as Docker Swarm does.
    public static final int SMALL_CLUSTER = 50;

    /// The network address, the gateway and the broadcast address.
    public static final int RESERVED_ADDRESSES = 3;

    private static final int PREFERRED_PER_NODE = 16;

    /// Enough for a global service during a start-first update.
    private static final int REQUIRED_PER_NODE = 2;

    /// The first free subnet of the best size; empty if not even one of the configured size is free.
    public Optional<Cidr> findFree(boolean ingress, List<Cidr> taken) {
        Optional<Cidr> usual =
                (ingress ? findIngress(taken) : Optional.<Cidr>empty())
                        .or(() -> FreeRanges.first(pools, maskLength, taken));
        if (usual.isPresent()
                && nodes > SMALL_CLUSTER
                && (ingress || maskLength == DEFAULT_MASK_LENGTH)) {
            for (int prefix = prefixForCluster(ingress, taken);
                    prefix < usual.get().prefix();
                    prefix++) {
                Optional<Cidr> larger = FreeRanges.first(pools, prefix, taken);
                if (larger.isPresent()) {
                    return larger;
                }
            }
        }
        return usual;
    }

    /// The ingress network has an address for every task with published ports, so it is 256 times as large as others, or
    /// as large as a sixteenth of the pool.
    private Optional<Cidr> findIngress(List<Cidr> taken) {
        return pools.stream()
                .flatMap(pool -> {
                    int prefix = Math.min(maskLength, Math.max(maskLength - 8, pool.prefix() + 4));
                    return FreeRanges.first(List.of(pool), prefix, taken).stream();
                })
                .findFirst();
    }

    /// Later networks need room too: the preferred size may take only a small share of the free addresses, and the required size half.
    private int prefixForCluster(boolean ingress, List<Cidr> taken) {
        long free = freeAddresses(taken);
        long size =
                Math.max(
                        Math.min(sizeFor(PREFERRED_PER_NODE), free / (ingress ? 16 : 128)),
                        Math.min(sizeFor(REQUIRED_PER_NODE), free / 2));
        return Integer.SIZE - Long.numberOfTrailingZeros(Long.highestOneBit(Math.max(1, size)));
    }

    /// A power of two, with room for a virtual IP.
    private long sizeFor(int addressesPerNode) {
        return Long.highestOneBit(nodes * addressesPerNode + RESERVED_ADDRESSES) * 2;
    }

    private long freeAddresses(List<Cidr> taken) {
        long free = 0;
        List<Cidr> sorted = taken.stream().distinct().sorted().toList();
        for (Cidr pool : pools) {
            long next = pool.first().longValue();
            for (Cidr range : sorted) {
                if (range.overlaps(pool)) {
                    free += Math.max(0, range.first().longValue() - next);
                    next = Math.max(next, range.last().longValue() + 1);
                }
            }
            free += Math.max(0, pool.last().longValue() + 1 - next);
        }
        return free;
    }
}
