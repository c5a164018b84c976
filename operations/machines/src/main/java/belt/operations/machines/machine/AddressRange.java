package belt.operations.machines.machine;

import belt.core.BeltException;
import belt.net.Cidr;
import belt.operations.workspace.invocation.RequestProblem;
import java.math.BigInteger;
import java.net.InetAddress;
import java.util.Optional;

/// Address ranges in words: `203.0.113.7/32`.
public final class AddressRange {
    private static final int MAX_LENGTH = 64;

    /// How many bits of an IPv6 address name its network.
    private static final int NETWORK = 64;

    /// Four numbers, or something with colons: `InetAddress` takes `10.1` for an address too.
    private static final String LITERAL = "\\d+(\\.\\d+){3}|[0-9a-fA-F.]*:[0-9a-fA-F:.]*(%.*)?";

    private AddressRange() {}

    /// A reported address as a range. For an IPv6 address the network: hosts change theirs daily in it, just as hosts
    /// behind one IPv4 address share that.
    static Optional<String> told(String text) {
        if (text.length() > MAX_LENGTH || !text.matches(LITERAL)) {
            return Optional.empty();
        }
        try {
            byte[] address = InetAddress.ofLiteral(text.replaceAll("%.*", "")).getAddress();
            int bits = 8 * address.length;
            var range = new Cidr(new BigInteger(1, address), Math.min(bits, NETWORK), bits);
            return Optional.of(range.toString());
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /// What the operator wrote, `203.0.113.7` or a range.
    ///
    /// @throws BeltException.InvalidInput if it is neither
    public static String written(String text) {
        return written(OperatorAddress.OPTION, text);
    }

    /// The same, as the value of another option.
    public static String written(String option, String text) {
        Optional<Cidr> range = Cidr.find(text);
        if (range.isPresent()) {
            return range.get().toString();
        }
        throw new BeltException.InvalidInput(
                        RequestProblem.BAD_VALUE,
                        option + ": '" + text + "' is not a valid address or range")
                .withDetail("examples: 203.0.113.7, 203.0.113.0/24 or 2001:db8::/64");
    }
}
