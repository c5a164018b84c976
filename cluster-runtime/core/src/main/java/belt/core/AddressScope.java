package belt.core;

import java.math.BigInteger;
import java.net.InetAddress;
import java.util.List;

/// From how far an IP address can be reached.
public enum AddressScope {
    /// Loopback, or no address in particular.
    HOST,
    /// Link-local.
    LINK,
    /// In a range that anybody may use and the internet does not route.
    PRIVATE,
    PUBLIC;

    private static final List<Range> RANGES =
            List.of(
                    new Range("0.0.0.0", 32, HOST),
                    new Range("127.0.0.0", 8, HOST),
                    new Range("::", 127, HOST),
                    new Range("169.254.0.0", 16, LINK),
                    new Range("fe80::", 10, LINK),
                    new Range("10.0.0.0", 8, PRIVATE), // these three: RFC 1918
                    new Range("172.16.0.0", 12, PRIVATE),
                    new Range("192.168.0.0", 16, PRIVATE),
                    new Range("100.64.0.0", 10, PRIVATE), // behind a carrier's NAT, RFC 6598
                    new Range("198.18.0.0", 15, PRIVATE), // for benchmarks, RFC 2544
                    new Range("fc00::", 7, PRIVATE), // unique local, RFC 4193
                    new Range("fec0::", 10, PRIVATE)); // site-local, RFC 3879

    private record Range(BigInteger first, int bits, int prefix, AddressScope scope) {
        Range(String first, int prefix, AddressScope scope) {
            byte[] address = InetAddress.ofLiteral(first).getAddress();
            this(new BigInteger(1, address), 8 * address.length, prefix, scope);
        }

        boolean contains(byte[] address, int length) {
            return bits == 8 * address.length
                    && prefix <= length
                    && first.xor(new BigInteger(1, address)).bitLength() <= bits - prefix;
        }
    }

    public static AddressScope of(InetAddress address) {
        return of(address, 8 * address.getAddress().length);
    }

    /// That of a range of addresses: public if any of them is.
    ///
    /// @param prefix its length in bits
    public static AddressScope of(InetAddress first, int prefix) {
        return RANGES.stream()
                .filter(range -> range.contains(first.getAddress(), prefix))
                .map(Range::scope)
                .findFirst()
                .orElse(PUBLIC);
    }
}
