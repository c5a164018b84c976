package belt.provider.sshconfig;

import java.net.Inet4Address;
import java.net.Inet6Address;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The spelling that ssh gives a host before it connects. No name is resolved.
final class HostName {
    private static final int GROUPS = 8;

    private HostName() {}

    /// A name in lower case, or an address in its usual form: `010.9` is `8.0.0.9`. An IPv6 address keeps its capitals
    /// if nothing else changes.
    static String canonical(String text) {
        try {
            if (!text.contains(":")) {
                return text.matches("[0-9][0-9a-fA-FxX.]*")
                        ? Inet4Address.ofPosixLiteral(text).getHostAddress()
                        : lower(text);
            }
            int zone = text.contains("%") ? text.indexOf('%') : text.length();
            byte[] address = Inet6Address.ofLiteral(text.substring(0, zone)).getAddress();
            String usual = ipv6(address) + text.substring(zone);
            return usual.equalsIgnoreCase(text) ? text : usual;
        } catch (IllegalArgumentException _) {
            return lower(text);
        }
    }

    /// Changes A to Z only, as ssh does.
    static String lower(String text) {
        var lower = new StringBuilder();
        text.chars().forEach(c -> lower.append((char) (c >= 'A' && c <= 'Z' ? c + 'a' - 'A' : c)));
        return lower.toString();
    }

    /// RFC 5952: the first of the longest runs of zeros becomes `::`.
    private static String ipv6(byte[] address) {
        if (address.length == 4) { // Java has unpacked a mapped IPv4 address
            return IntStream.range(0, address.length)
                    .mapToObj(i -> Integer.toString(Byte.toUnsignedInt(address[i])))
                    .collect(Collectors.joining(".", "::ffff:", ""));
        }
        var groups = new String[GROUPS];
        Arrays.setAll(groups, i -> Integer.toHexString(ByteBuffer.wrap(address).getChar(2 * i)));
        String all = ":" + String.join(":", groups) + ":";
        for (int zeros = GROUPS; zeros >= 2; zeros--) {
            String run = ":0".repeat(zeros) + ":";
            int at = all.indexOf(run);
            if (at >= 0) {
                all = all.substring(0, at) + "::" + all.substring(at + run.length());
                break;
            }
        }
        return all.replaceAll("^:(?!:)|(?<!:):$", "");
    }
}
