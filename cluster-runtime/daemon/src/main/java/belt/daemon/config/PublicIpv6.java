package belt.daemon.config;

import belt.net.Cidr;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;

/// Finds the IPv6 address to publish in DNS. It reads the kernel's table, because Java does not report which addresses are temporary.
public final class PublicIpv6 {
    /// `IFA_F_TEMPORARY`, `IFA_F_DADFAILED`, `IFA_F_DEPRECATED` and `IFA_F_TENTATIVE`.
    private static final int UNUSABLE = 0x01 | 0x08 | 0x20 | 0x40;

    private PublicIpv6() {}

    /// Empty if the host has none.
    public static String ofThisHost() {
        try {
            return choose(Files.readAllLines(Path.of("/proc/net/if_inet6")));
        } catch (IOException _) {
            return ""; // IPv6 is disabled
        }
    }

    /// @param lines each with address, interface index, prefix length, scope, flags and interface name
    static String choose(List<String> lines) {
        return lines.stream()
                .map(line -> List.of(line.strip().split(" +", -1)))
                .filter(fields -> fields.getFirst().matches("[23].*")) // 2000::/3
                .filter(fields -> (Integer.parseInt(fields.get(4), 16) & UNUSABLE) == 0)
                .filter(fields -> !fields.getLast().matches("lo|docker.*|belt.*|br-[0-9a-f]{12}"))
                .map(List::getFirst)
                .min(Comparator.naturalOrder())
                .map(digits -> Cidr.canonical(digits.replaceAll("(.{4})(?=.)", "$1:")))
                .orElse("");
    }
}
