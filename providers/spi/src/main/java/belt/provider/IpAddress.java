package belt.provider;

import belt.core.AddressScope;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Tells what an address's text means.
public final class IpAddress {
    /// Four numbers, or something with colons: `InetAddress` takes `10.1` for an address too.
    private static final String LITERAL = "\\d+(\\.\\d+){3}|[0-9a-fA-F.]*:[0-9a-fA-F:.]*";

    private IpAddress() {}

    /// The address that a text spells; empty for a name. Nothing is looked up.
    public static Optional<InetAddress> find(String text) {
        try {
            return text.matches(LITERAL)
                    ? Optional.of(InetAddress.ofLiteral(text))
                    : Optional.empty();
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /// Whether two texts spell one address.
    public static boolean same(String one, String other) {
        return find(one).filter(address -> find(other).equals(Optional.of(address))).isPresent();
    }

    /// The addresses of a host name on this host, IPv4 first; none if it is unknown. An address stays as it is.
    public static List<String> resolve(String host) {
        if (host.isEmpty() || find(host).isPresent()) {
            return host.isEmpty() ? List.of() : List.of(host);
        }
        try {
            return Arrays.stream(InetAddress.getAllByName(host))
                    .sorted(Comparator.comparing(each -> !(each instanceof Inet4Address)))
                    .map(each -> each.getHostAddress().replaceFirst("%.*", ""))
                    .toList();
        } catch (UnknownHostException _) {
            return List.of();
        }
    }

    /// Whether a text is an address that the internet routes.
    public static boolean isPublic(String text) {
        return find(text).map(AddressScope::of).equals(Optional.of(AddressScope.PUBLIC));
    }

    /// `10.0.0.1:2377`, `[fd00::1]:2377`.
    public static String withPort(String host, int port) {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
