package belt.agent.describe;

import belt.core.FileFailure;
import belt.net.Cidr;
import java.io.IOException;
import java.math.BigInteger;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The addresses that a host needs to reach: the ranges to which it has routes, from the kernel's tables, and its name
/// servers.
///
/// @param ipv4 `/proc/net/route`
/// @param ipv6 `/proc/net/ipv6_route`
/// @param resolvers files in the form of `resolv.conf`
record RoutedRanges(Path ipv4, Path ipv6, List<Path> resolvers) {
    static final RoutedRanges OWN =
            new RoutedRanges(
                    Path.of("/proc/net/route"),
                    Path.of("/proc/net/ipv6_route"),
                    // the second has the servers behind the stub of systemd-resolved
                    List.of(
                            Path.of("/etc/resolv.conf"),
                            Path.of("/run/systemd/resolve/resolv.conf")));

    private static final Logger LOG = LoggerFactory.getLogger(RoutedRanges.class);

    /// Name prefix of the cluster networks' own interfaces, which are ignored.
    private static final String OURS = "belt";

    /// In CIDR form and sorted; without default routes, link-local, multicast and loopback addresses.
    ///
    /// @param addresses the host's own, which may lie on no route
    List<String> read(List<String> addresses) {
        var found = new ArrayList<Cidr>();
        for (String line : lines(ipv4)) {
            String[] words = line.split("\\s+");
            if (words.length > 7 && words[1].matches("[0-9A-F]{8}") && !words[0].startsWith(OURS)) {
                int prefix = Integer.bitCount(Integer.parseUnsignedInt(words[7], 16));
                int address = Integer.reverseBytes(Integer.parseUnsignedInt(words[1], 16));
                found.add(
                        new Cidr(BigInteger.valueOf(Integer.toUnsignedLong(address)), prefix, 32));
            }
        }
        for (String line : lines(ipv6)) {
            String[] words = line.split("\\s+");
            if (words.length > 9 && !words[9].startsWith(OURS) && !words[9].equals("lo")) {
                var address = new BigInteger(1, HexFormat.of().parseHex(words[0]));
                found.add(new Cidr(address, Integer.parseInt(words[1], 16), 128));
            }
        }
        List<Cidr> routes = found.stream().filter(RoutedRanges::counts).toList();
        Stream<Cidr> single =
                Stream.concat(addresses.stream(), nameServers())
                        .flatMap(address -> Cidr.find(address).stream())
                        .filter(each ->
                                counts(each)
                                        && routes.stream()
                                                .noneMatch(route -> route.contains(each)));
        return Stream.concat(routes.stream(), single)
                .sorted()
                .distinct()
                .map(Cidr::toString)
                .toList();
    }

    private static boolean counts(Cidr range) {
        return range.prefix() > 0 && NOT_FOR_NETWORKS.stream().noneMatch(range::overlaps);
    }

    private Stream<String> nameServers() {
        return resolvers.stream()
                .flatMap(file -> lines(file).stream())
                .map(line -> line.strip().split("\\s+"))
                .filter(words -> words.length > 1 && words[0].equals("nameserver"))
                .map(words -> words[1]);
    }

    /// The IPv4 addresses of this host's interfaces.
    static List<String> ownAddresses() {
        try {
            return NetworkInterface.networkInterfaces()
                    .filter(link -> !link.getName().startsWith(OURS))
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(Inet4Address.class::isInstance)
                    .map(InetAddress::getHostAddress)
                    .toList();
        } catch (SocketException e) {
            LOG.warn("cannot list the addresses of this host: {}", e.getMessage());
            return List.of();
        }
    }

    private static final List<Cidr> NOT_FOR_NETWORKS =
            List.of(
                    Cidr.parse("169.254.0.0/16"),
                    Cidr.parse("127.0.0.0/8"),
                    Cidr.parse("::1/128"),
                    Cidr.parse("fe80::/10"),
                    Cidr.parse("ff00::/8"));

    private static List<String> lines(Path file) {
        try {
            return Files.exists(file) ? Files.readAllLines(file) : List.of();
        } catch (IOException e) {
            LOG.warn("cannot read {}: {}", file, FileFailure.reason(e));
            return List.of();
        }
    }
}
