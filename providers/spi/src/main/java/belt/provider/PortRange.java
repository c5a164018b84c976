package belt.provider;

import belt.provider.FirewallRule.Protocol;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// One port, or ports that follow each other.
///
/// @param protocol TCP or UDP
/// @param first the first port
/// @param last the last port
public record PortRange(Protocol protocol, int first, int last) {
    private static final Pattern TEXT =
            Pattern.compile("(\\d{1,5})(?:-(\\d{1,5}))?(?:/(tcp|udp))?");
    private static final int LAST = 65_535;

    /// Fewer neighbours than this keep a rule each, so that one of them can go without touching the others.
    private static final int MIN_RANGE = 5;

    public static PortRange of(Protocol protocol, int port) {
        return new PortRange(protocol, port, port);
    }

    /// Reads `80`, `53/udp` or `8000-8099/tcp`; empty if the text is none of these.
    public static Optional<PortRange> find(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        int first = Integer.parseInt(parts.group(1));
        int last = parts.group(2) == null ? first : Integer.parseInt(parts.group(2));
        Protocol protocol = "udp".equals(parts.group(3)) ? Protocol.UDP : Protocol.TCP;
        return first >= 1 && first <= last && last <= LAST
                ? Optional.of(new PortRange(protocol, first, last))
                : Optional.empty();
    }

    /// Single ports in order, with long runs as one range each: a firewall holds only some dozens of rules.
    public static List<PortRange> joined(Collection<PortRange> ports) {
        List<PortRange> sorted =
                ports.stream()
                        .distinct()
                        .sorted(
                                Comparator.comparing(PortRange::protocol)
                                        .thenComparingInt(PortRange::first))
                        .toList();
        var joined = new ArrayList<PortRange>();
        int start = 0;
        for (int end = 1; end <= sorted.size(); end++) {
            PortRange before = sorted.get(end - 1);
            if (end < sorted.size() && sorted.get(end).covers(before.protocol, before.last + 1)) {
                continue;
            }
            if (end - start < MIN_RANGE) {
                joined.addAll(sorted.subList(start, end));
            } else {
                joined.add(new PortRange(before.protocol, sorted.get(start).first, before.last));
            }
            start = end;
        }
        return List.copyOf(joined);
    }

    public boolean covers(Protocol other, int port) {
        return protocol == other && first <= port && port <= last;
    }

    /// `80/tcp`, `8000-8099/udp`.
    @Override
    public String toString() {
        return first
                + (first == last ? "" : "-" + last)
                + "/"
                + protocol.name().toLowerCase(Locale.ROOT);
    }
}
