package belt.spec.check;

import belt.model.NetworkAttachmentConfig;
import belt.model.PrivatePort;
import belt.model.Protocol;
import belt.model.ServiceSpec;
import belt.spec.Rpc;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Validates the ports that have a host address.
final class PrivatePortCheck {
    private record Binding(InetSocketAddress address, Protocol protocol) {}

    private PrivatePortCheck() {}

    static void check(ServiceSpec spec) {
        var seen = new HashSet<Binding>();
        for (PrivatePort port : spec.privatePorts()) {
            require(
                    hasSpecificAddress(port),
                    port,
                    "the host address must be a specific IP address");
            require(port.target() != 0, port, "the target port must be 1 to 65535");
            require(port.protocol() != Protocol.SCTP, port, "a host address needs tcp or udp");
            require(
                    !usesNodeNetwork(spec),
                    port,
                    "the service uses its node's network, where the program chooses the address; attach it to another network");
            if (port.published() != 0) {
                require(
                        seen.add(new Binding(port.socketAddress(), port.protocol())),
                        port,
                        "it is published twice");
                require(
                        spec.ports().stream()
                                .noneMatch(other ->
                                        other.published() == port.published()
                                                && other.protocol() == port.protocol()),
                        port,
                        "it is also published on all addresses");
            }
        }
    }

    private static boolean hasSpecificAddress(PrivatePort port) {
        try {
            return PrivatePort.parseAddress(port.address())
                    .filter(port.address()::equals)
                    .isPresent();
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    private static boolean usesNodeNetwork(ServiceSpec spec) {
        List<String> networks =
                spec.task().networks().stream().map(NetworkAttachmentConfig::target).toList();
        return networks.contains("host")
                || (spec.exec() && Set.of("bridge", "none").containsAll(networks));
    }

    private static void require(boolean valid, PrivatePort port, String reason) {
        if (!valid) {
            throw Rpc.invalidArgument("port " + port + ": " + reason);
        }
    }
}
