package belt.overlay.desired;

import java.math.BigInteger;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// MAC addresses that every node derives in the same way, so that none has to be looked up.
public final class MacAddress {
    private MacAddress() {}

    /// `02:42:` and the IPv4 address, as in the engine's own networks.
    public static String ofEndpoint(List<String> addresses) {
        String ipv4 =
                addresses.stream()
                        .filter(address -> address.indexOf(':') < 0)
                        .findFirst()
                        .orElseThrow(() ->
                                new IllegalArgumentException("no IPv4 address in " + addresses));
        return "02:42:" + hex(belt.net.Cidr.parse(ipv4).first().longValue());
    }

    /// `02:62:` and the node's number.
    public static String ofNode(long number) {
        return "02:62:" + hex(number);
    }

    private static String hex(long value) {
        byte[] bytes = BigInteger.valueOf((value & 0xffff_ffffL) | 1L << 32).toByteArray();
        return IntStream.range(bytes.length - 4, bytes.length)
                .mapToObj(i -> "%02x".formatted(bytes[i] & 255))
                .collect(Collectors.joining(":"));
    }
}
