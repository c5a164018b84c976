package belt.operations.workspace.cluster;

import belt.net.Cidr;
import belt.operations.workspace.plan.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;

/// Where the subnets of a cluster's networks shall come from: Docker's `--default-addr-pool` and its mask length.
///
/// @param ranges in the order to use them; empty leaves the choice to belt
/// @param maskLength the prefix length of a new network; empty for the usual one
public record PoolRequest(List<Cidr> ranges, OptionalInt maskLength) {
    /// Nothing is asked for.
    public static final PoolRequest NONE = new PoolRequest(List.of(), OptionalInt.empty());

    /// The option's name, and the key in a cluster's file.
    public static final String KEY = "default-addr-pool";

    public static final String MASK_KEY = KEY + "-mask-length";

    public static final int DEFAULT_MASK = 24;
    public static final int MIN_MASK = 9;
    public static final int MAX_MASK = 29;

    private static final List<Cidr> RESERVED =
            Stream.of("0.0.0.0/8", "127.0.0.0/8", "169.254.0.0/16", "224.0.0.0/4")
                    .map(Cidr::parse)
                    .toList();

    /// @throws IllegalArgumentException if ranges overlap, or one is reserved or smaller than a network
    public PoolRequest {
        ranges = List.copyOf(ranges);
        int mask = maskLength.orElse(DEFAULT_MASK);
        var seen = new ArrayList<Cidr>();
        for (Cidr range : ranges) {
            if (RESERVED.stream().anyMatch(range::overlaps)) {
                throw new IllegalArgumentException(
                        range
                                + " contains loopback, link-local, multicast or reserved addresses, which tasks cannot use");
            }
            if (range.prefix() > mask) {
                throw new IllegalArgumentException(
                        range + " is smaller than one network with mask length " + mask);
            }
            for (Cidr other : seen) {
                if (other.overlaps(range)) {
                    throw new IllegalArgumentException(range + " overlaps " + other);
                }
            }
            seen.add(range);
        }
    }

    /// @throws IllegalArgumentException if it is no IPv4 range
    public static Cidr range(String text) {
        return Cidr.find(text)
                .filter(range -> text.contains("/") && !range.isIpv6())
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "'" + text + "' is not an IPv4 range such as 10.200.0.0/16"));
    }

    /// @throws IllegalArgumentException if no network can have it
    public static int mask(String text) {
        int mask = text.matches("\\d{1,2}") ? Integer.parseInt(text) : 0;
        if (mask < MIN_MASK || mask > MAX_MASK) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a mask length from " + MIN_MASK + " to " + MAX_MASK);
        }
        return mask;
    }

    public int mask() {
        return maskLength.orElse(DEFAULT_MASK);
    }

    /// `10.200.0.0/16, mask length 26`: what is asked for.
    /// The end of the plan's line that creates a cluster.
    public Phrase planned() {
        Phrase mask =
                Phrase.of("pool.mask", "mask length {0}", maskLength.orElse(0))
                        .when(maskLength.isPresent());
        return Phrase.of("pool", ", address pool {0}", Phrase.list(ranges, mask))
                .when(!equals(NONE));
    }

    @Override
    public String toString() {
        var words = new ArrayList<>(ranges.stream().map(Cidr::toString).toList());
        maskLength.ifPresent(mask -> words.add("mask length " + mask));
        return String.join(", ", words);
    }
}
