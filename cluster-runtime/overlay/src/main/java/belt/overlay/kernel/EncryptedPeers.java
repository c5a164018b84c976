package belt.overlay.kernel;

import belt.linux.Command;
import belt.overlay.host.Host;
import java.util.Set;
import java.util.stream.Collectors;

/// The nodes with which this one exchanges packets by WireGuard.
///
/// @param place where packets to them leave by WireGuard only
/// @param addresses the same as outside; none if the node is on no encrypted network
public record EncryptedPeers(String place, Set<String> addresses) {
    public EncryptedPeers {
        addresses = Set.copyOf(addresses);
    }

    /// Those that the kernel knows now.
    public static EncryptedPeers of(Host host) throws InterruptedException {
        String place = host.place(Tunnel.PLACE);
        if (!host.namespace(place).exists()) {
            return new EncryptedPeers(place, Set.of());
        }
        // each line: the peer's key, and its address with the length of the prefix
        Command.Result shown =
                host.command(place, "wg", "show", Tunnel.link(host), "allowed-ips").run();
        return new EncryptedPeers(
                place,
                shown.out()
                        .lines()
                        .filter(line -> line.contains("/"))
                        .map(line -> line.substring(line.indexOf('\t') + 1, line.lastIndexOf('/')))
                        .collect(Collectors.toSet()));
    }
}
