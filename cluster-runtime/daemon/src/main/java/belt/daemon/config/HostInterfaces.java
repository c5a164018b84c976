package belt.daemon.config;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The interfaces of the host that this process runs on.
final class HostInterfaces implements OwnAddresses.Interfaces {
    @Override
    public Optional<List<String>> find(String name) {
        try {
            return Optional.ofNullable(NetworkInterface.getByName(name))
                    .map(found -> texts(found.inetAddresses()));
        } catch (SocketException _) {
            return Optional.empty();
        }
    }

    @Override
    public boolean have(String address) {
        // all of 127.0.0.0/8 is the host's, although its interface lists one address
        return findWith(address).isPresent() || InetAddress.ofLiteral(address).isLoopbackAddress();
    }

    @Override
    public int mtu(String address) {
        try {
            Optional<NetworkInterface> found = findWith(address);
            return found.isPresent() ? found.get().getMTU() : 0;
        } catch (SocketException _) {
            return 0; // the interface has just been removed
        }
    }

    @Override
    public List<String> resolve(String name) {
        try {
            return texts(Stream.of(InetAddress.getAllByName(name)));
        } catch (UnknownHostException _) {
            return List.of();
        }
    }

    @Override
    public List<OwnAddresses.Device> devices() {
        try {
            return NetworkInterface.networkInterfaces()
                    .flatMap(each -> describe(each).stream())
                    .toList();
        } catch (SocketException _) {
            return List.of();
        }
    }

    private static Optional<OwnAddresses.Device> describe(NetworkInterface link) {
        List<String> addresses = texts(link.inetAddresses());
        try {
            if (addresses.isEmpty() || link.isLoopback()) {
                return Optional.empty();
            }
            byte[] mac = link.getHardwareAddress();
            return Optional.of(
                    new OwnAddresses.Device(
                            link.getName(),
                            mac == null ? "" : HexFormat.of().formatHex(mac),
                            addresses));
        } catch (SocketException _) {
            return Optional.empty(); // the interface has just been removed
        }
    }

    private static Optional<NetworkInterface> findWith(String address) {
        try {
            return Optional.ofNullable(
                    NetworkInterface.getByInetAddress(InetAddress.ofLiteral(address)));
        } catch (SocketException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static List<String> texts(Stream<InetAddress> addresses) {
        return addresses
                .filter(each -> !each.isLinkLocalAddress())
                .map(each -> each.getHostAddress().replaceFirst("%.*", ""))
                .toList();
    }
}
