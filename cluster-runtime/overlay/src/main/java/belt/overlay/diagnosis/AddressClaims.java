package belt.overlay.diagnosis;

import belt.core.Deadline;
import belt.linux.ArpSocket;
import belt.net.Cidr;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Who answers for addresses on this node's own segments.
final class AddressClaims {
    private static final int ROUNDS = 3;
    private static final Duration PAUSE = Duration.ofMillis(200);

    private AddressClaims() {}

    /// Runs in the calling thread's namespace.
    ///
    /// @return the MAC addresses by address
    static Map<String, Set<String>> of(List<String> addresses)
            throws IOException, InterruptedException {
        var claims = new TreeMap<String, Set<String>>();
        try (var socket = new ArpSocket()) {
            for (int round = 0; round < ROUNDS; round++) {
                for (NetworkInterface device : NetworkInterface.networkInterfaces().toList()) {
                    ask(socket, device, addresses);
                }
                Deadline.in(PAUSE).pause(PAUSE);
            }
            socket.receive().stream()
                    .filter(each -> addresses.contains(each.address()))
                    .forEach(each ->
                            claims.computeIfAbsent(each.address(), _ -> new TreeSet<>())
                                    .add(each.mac()));
        }
        return claims;
    }

    private static void ask(ArpSocket socket, NetworkInterface device, List<String> addresses) {
        Optional<byte[]> mac = findMac(device);
        for (InterfaceAddress own : device.getInterfaceAddresses()) {
            if (mac.isPresent() && own.getAddress() instanceof Inet4Address four) {
                Cidr range = Cidr.parse(four.getHostAddress() + "/" + own.getNetworkPrefixLength());
                addresses.stream()
                        .filter(each -> range.contains(Cidr.parse(each)))
                        .forEach(each ->
                                socket.ask(
                                        device.getIndex(),
                                        mac.get(),
                                        four,
                                        InetAddress.ofLiteral(each)));
            }
        }
    }

    /// Those of this node, which answers on each interface for the addresses of all.
    static List<String> ownMacs() throws SocketException {
        return NetworkInterface.networkInterfaces()
                .flatMap(each -> findMac(each).stream())
                .map(HexFormat.ofDelimiter(":")::formatHex)
                .toList();
    }

    private static Optional<byte[]> findMac(NetworkInterface device) {
        try {
            return Optional.ofNullable(device.getHardwareAddress()).filter(mac -> mac.length == 6);
        } catch (SocketException _) { // the interface has just been removed
            return Optional.empty();
        }
    }
}
