package belt.net;

import java.math.BigInteger;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Allocates the addresses of a subnet. Never allocated are the subnet's first address, the last one of IPv4 subnets,
/// the gateway and reserved addresses. The search starts after the address allocated last and wraps around, so that a
/// released address stays unused for as long as possible. Each call costs O(log n). Not thread-safe.
public final class AddressPool {
    private final Cidr subnet;
    private final BigInteger highest;
    private final BigInteger from;
    private final BigInteger to;
    private final Set<BigInteger> reserved;
    // maximal runs of addresses that are not free: the first and the last address of each
    private final TreeMap<BigInteger, BigInteger> runs = new TreeMap<>();
    private @Nullable BigInteger last;

    /// @param subnet all of its addresses
    /// @param given the part that {@link #next} chooses from
    /// @param reserved the gateway and all other addresses that are never allocated
    /// @param last the address allocated last; null if none was allocated yet
    public AddressPool(
            Cidr subnet, Cidr given, Collection<BigInteger> reserved, @Nullable BigInteger last) {
        this.subnet = subnet;
        this.highest = subnet.last();
        this.from = given.first().max(subnet.first());
        this.to = given.last().min(subnet.last());
        var all = new HashSet<>(reserved);
        all.add(subnet.first());
        if (!subnet.isIpv6()) {
            all.add(subnet.last());
        }
        this.reserved = Set.copyOf(all);
        this.last = last;
        all.forEach(this::add);
    }

    public Cidr subnet() {
        return subnet;
    }

    /// The address allocated last.
    public Optional<BigInteger> last() {
        return Optional.ofNullable(last);
    }

    /// The next free address, which then counts as the one allocated last. It stays free until {@link #take}.
    public Optional<BigInteger> next() {
        Optional<BigInteger> found = find();
        found.ifPresent(address -> last = address);
        return found;
    }

    /// Whether {@link #next} can find an address.
    public boolean hasFree() {
        return find().isPresent();
    }

    /// How many addresses {@link #next} can still find. Unlike the other calls, this costs O(n).
    public BigInteger countFree() {
        BigInteger free = overlap(from, to);
        for (Map.Entry<BigInteger, BigInteger> run : runs.entrySet()) {
            free = free.subtract(overlap(run.getKey(), run.getValue()));
        }
        return free;
    }

    private BigInteger overlap(BigInteger start, BigInteger end) {
        return end.min(to).subtract(start.max(from)).add(BigInteger.ONE).max(BigInteger.ZERO);
    }

    private Optional<BigInteger> find() {
        BigInteger start = last == null ? from : last.add(BigInteger.ONE).max(from);
        return freeFrom(start).or(() -> freeFrom(from));
    }

    private Optional<BigInteger> freeFrom(BigInteger start) {
        Map.Entry<BigInteger, BigInteger> run = runs.floorEntry(start);
        BigInteger free =
                run == null || run.getValue().compareTo(start) < 0
                        ? start
                        : run.getValue().add(BigInteger.ONE);
        return free.compareTo(to) <= 0 ? Optional.of(free) : Optional.empty();
    }

    /// Whether an address of the subnet is free; it may lie outside the part that {@link #next} chooses from.
    public boolean isFree(BigInteger address) {
        return address.compareTo(subnet.first()) >= 0
                && address.compareTo(highest) <= 0
                && !inRun(address);
    }

    private boolean inRun(BigInteger address) {
        Map.Entry<BigInteger, BigInteger> run = runs.floorEntry(address);
        return run != null && run.getValue().compareTo(address) >= 0;
    }

    /// Marks an address as taken.
    ///
    /// @return false if it was not free
    public boolean take(BigInteger address) {
        return isFree(address) && add(address);
    }

    private boolean add(BigInteger address) {
        if (inRun(address)) {
            return false;
        }
        BigInteger start = address;
        Map.Entry<BigInteger, BigInteger> before = runs.lowerEntry(address);
        if (before != null && before.getValue().add(BigInteger.ONE).equals(address)) {
            start = before.getKey();
        }
        BigInteger end = runs.remove(address.add(BigInteger.ONE));
        runs.put(start, end == null ? address : end);
        return true;
    }

    /// Marks an address as free again.
    public void release(BigInteger address) {
        Map.Entry<BigInteger, BigInteger> run = runs.floorEntry(address);
        if (run == null || run.getValue().compareTo(address) < 0 || reserved.contains(address)) {
            return;
        }
        runs.remove(run.getKey());
        if (run.getKey().compareTo(address) < 0) {
            runs.put(run.getKey(), address.subtract(BigInteger.ONE));
        }
        if (run.getValue().compareTo(address) > 0) {
            runs.put(address.add(BigInteger.ONE), run.getValue());
        }
    }
}
