package belt.provider.local.relay;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// The host's name resolution settings. They are read at each call, because a laptop changes networks.
///
/// @param root the host's root directory
public record HostResolver(Path root) {
    private static final String RESOLV_CONF = "etc/resolv.conf";

    /// As in the C library: the first three servers, or the host itself if none is listed.
    List<InetAddress> servers() {
        List<InetAddress> listed =
                lines(RESOLV_CONF, "nameserver")
                        .filter(words -> words.getFirst().equals("nameserver"))
                        .flatMap(words -> parse(words.get(1)).stream())
                        .limit(3)
                        .toList();
        return listed.isEmpty() ? List.of(InetAddress.getLoopbackAddress()) : listed;
    }

    public List<String> searchDomains() {
        return lines(RESOLV_CONF, "")
                .filter(words -> List.of("search", "domain").contains(words.getFirst()))
                .reduce((_, last) -> last)
                .stream()
                .flatMap(words -> words.stream().skip(1))
                .map(domain -> domain.replaceFirst("\\.$", "").toLowerCase(Locale.ROOT))
                .filter(domain -> !domain.isEmpty())
                .toList();
    }

    /// The IPv4 address of a lowercase name in the hosts file. Loopback entries would name the machine itself.
    Optional<InetAddress> findListed(String name) {
        return lines("etc/hosts", name)
                .filter(words -> words.stream().skip(1).anyMatch(name::equalsIgnoreCase))
                .flatMap(words -> parse(words.getFirst()).stream())
                .filter(address -> address instanceof Inet4Address && !address.isLoopbackAddress())
                .findFirst();
    }

    static Optional<InetAddress> parse(String literal) {
        try {
            return Optional.of(InetAddress.ofLiteral(literal));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private Stream<List<String>> lines(String file, String containing) {
        try (Stream<String> lines = Files.lines(root.resolve(file), StandardCharsets.ISO_8859_1)) {
            List<String> matching =
                    lines.filter(line -> line.toLowerCase(Locale.ROOT).contains(containing))
                            .toList();
            return matching.stream()
                    .map(line -> List.of(line.replaceFirst("[#;].*", "").strip().split("\\s+")))
                    .filter(words -> words.size() > 1);
        } catch (IOException _) {
            return Stream.empty(); // an offline host may have no such file
        }
    }
}
