package belt.core.probe;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The addresses and ports of an IPv4 packet.
///
/// @param udp whether it is a VXLAN packet around a request, and not the TCP segment itself
public record Header(boolean udp, String source, int sourcePort, String destination, int port) {
    private static final Pattern TEXT =
            Pattern.compile("(tcp|udp) ([\\d.]{7,15}):(\\d{1,5}) > ([\\d.]{7,15}):(\\d{1,5})");

    /// Parses the result of {@link #text}.
    public static Optional<Header> find(String text) {
        return Optional.of(TEXT.matcher(text))
                .filter(Matcher::matches)
                .map(parts ->
                        new Header(
                                parts.group(1).equals("udp"),
                                parts.group(2),
                                Integer.parseInt(parts.group(3)),
                                parts.group(4),
                                Integer.parseInt(parts.group(5))));
    }

    public String protocol() {
        return udp ? "udp" : "tcp";
    }

    public String text() {
        return "%s %s:%d > %s:%d".formatted(protocol(), source, sourcePort, destination, port);
    }
}
