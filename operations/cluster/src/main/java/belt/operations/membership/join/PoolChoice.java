package belt.operations.membership.join;

import belt.core.BeltException;
import belt.net.Cidr;
import belt.net.FreeRanges;
import belt.operations.access.api.SwarmProblem;
import belt.operations.workspace.cluster.PoolRequest;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Decides the address pool of a new cluster.
///
/// @param known what the first manager's beltd avoids by itself: its routes, addresses and name servers
/// @param others what only belt knows of
public record PoolChoice(List<UsedRange> known, List<UsedRange> others) {
    private static final Cidr DEFAULT_POOL = Cidr.parse("10.0.0.0/8");

    /// People and clouds number from below, and later sites should fit too. The engine begins at 172.17.0.0; the last
    /// range is reserved for tests of networks.
    private static final List<Cidr> CANDIDATES =
            Stream.of("10.192.0.0/10", "10.0.0.0/8", "172.16.0.0/16", "198.18.0.0/15")
                    .map(Cidr::parse)
                    .toList();

    /// Prefix lengths, the best first: the first has room for an ingress network of the usual size.
    private static final List<Integer> SIZES = List.of(12, 14, 16);

    public PoolChoice {
        known = List.copyOf(known);
        others = List.copyOf(others);
    }

    /// The pool to ask beltd for: the named one, none if beltd's own will do, else a narrower one.
    ///
    /// @param remedy the command to try with a pool that is free
    /// @throws BeltException.Conflict if the named one is in use, or none is free
    public PoolRequest choose(PoolRequest wanted, Function<String, String> remedy) {
        for (Cidr range : wanted.ranges()) {
            Optional<UsedRange> used =
                    all().filter(each -> each.range().overlaps(range)).findFirst();
            if (used.isPresent()) {
                Optional<Cidr> free = free(wanted);
                throw new BeltException.Conflict(
                                SwarmProblem.POOL_IN_USE,
                                "the address pool " + range + " overlaps " + used.get())
                        .withDetail(
                                free.map(pool ->
                                                pool
                                                        + " is free; without "
                                                        + PoolRequest.KEY
                                                        + " a free pool is chosen")
                                        .orElse("tasks would be unable to reach these addresses"))
                        .withRemedy(remedy.apply(free.map(Cidr::toString).orElse("RANGE")));
            }
        }
        Optional<UsedRange> obstacle = obstacle();
        if (!wanted.ranges().isEmpty() || obstacle.isEmpty()) {
            return wanted;
        }
        Cidr pool =
                free(wanted)
                        .orElseThrow(() ->
                                new BeltException.Conflict(
                                                SwarmProblem.POOL_IN_USE,
                                                "no default address pool is free: "
                                                        + DEFAULT_POOL
                                                        + " overlaps "
                                                        + obstacle.get())
                                        .withRemedy(remedy.apply("RANGE")));
        return new PoolRequest(List.of(pool), wanted.maskLength());
    }

    /// Why beltd's own pool will not do: it has a range that beltd does not know of, or no room beside those that it knows.
    public Optional<UsedRange> obstacle() {
        List<Cidr> avoided = known.stream().map(UsedRange::range).toList();
        boolean room =
                FreeRanges.first(List.of(DEFAULT_POOL), SIZES.getFirst(), avoided).isPresent();
        return (room
                        ? others.stream()
                                .filter(each ->
                                        avoided.stream()
                                                .noneMatch(range -> range.contains(each.range())))
                        : all())
                .filter(each -> each.range().overlaps(DEFAULT_POOL))
                .findFirst();
    }

    private Optional<Cidr> free(PoolRequest wanted) {
        List<Cidr> taken = all().map(UsedRange::range).toList();
        return SIZES.stream()
                .flatMap(size ->
                        FreeRanges.first(CANDIDATES, Math.min(size, wanted.mask()), taken).stream())
                .findFirst();
    }

    private Stream<UsedRange> all() {
        return Stream.concat(others.stream(), known.stream());
    }
}
