package belt.model;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Locale;
import java.util.Optional;

/// A port that is bound to one address of the task's node, usually the loopback address. It is not part of the routing mesh.
///
/// @param address an IP address without brackets
/// @param published the port on the node; 0 if none is bound
/// @param target the port inside the task
public record PrivatePort(String address, int published, int target, Protocol protocol) {
    /// Parses the host address of a port mapping.
    ///
    /// @return empty if it stands for all addresses
    /// @throws IllegalArgumentException if it is not an IP address
    public static Optional<String> parseAddress(String text) {
        if (text.isEmpty()) {
            return Optional.empty();
        }
        String address =
                text.equals("localhost") ? "127.0.0.1" : text.replaceFirst("^\\[(.*)]$", "$1");
        String problem = "'" + text + "' is not an IP address";
        // InetAddress also accepts a plain number, which is more likely a misplaced port.
        if (!address.matches("(\\d+\\.){3}\\d+|\\p{XDigit}*:[\\p{XDigit}:.]+")) {
            throw new IllegalArgumentException(problem);
        }
        try {
            return InetAddress.ofLiteral(address).isAnyLocalAddress()
                    ? Optional.empty()
                    : Optional.of(address);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(problem, e);
        }
    }

    public static PrivatePort of(String address, PortConfig port) {
        return new PrivatePort(address, port.published(), port.target(), port.protocol());
    }

    public InetSocketAddress socketAddress() {
        return new InetSocketAddress(InetAddress.ofLiteral(address), published);
    }

    /// Whether a public port is this mapping without its address.
    public boolean isWidenedBy(PortConfig port) {
        return equals(of(address, port));
    }

    /// For example `127.0.0.1:5432:5432/tcp`.
    @Override
    public String toString() {
        return "%s:%s:%s/%s"
                .formatted(
                        address.contains(":") ? "[" + address + "]" : address,
                        published == 0 ? "" : published,
                        target,
                        protocol.name().toLowerCase(Locale.ROOT));
    }
}
