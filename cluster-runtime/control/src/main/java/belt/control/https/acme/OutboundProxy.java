package belt.control.https.acme;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The HTTP proxy that provisioning configured for this node.
public final class OutboundProxy {
    public static final Path FILE = Path.of("/etc/belt/proxy.env");

    private OutboundProxy() {}

    /// Empty if the file is missing or invalid, or if `no_proxy` covers the host.
    public static Optional<InetSocketAddress> find(Path file, String host) {
        try {
            String text = Files.readString(file);
            String proxy = value(text, "https_proxy");
            boolean excluded =
                    Stream.of(value(text, "no_proxy").split("[, ]+"))
                            .anyMatch(each ->
                                    each.equals("*")
                                            || ("." + host)
                                                    .endsWith(each.replaceFirst("^[*.]*", ".")));
            if (proxy.isEmpty() || excluded) {
                return Optional.empty();
            }
            URI url = URI.create(proxy.contains("://") ? proxy : "http://" + proxy);
            return Optional.of(
                    InetSocketAddress.createUnresolved(
                            url.getHost(), url.getPort() < 0 ? 80 : url.getPort()));
        } catch (IOException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static String value(String text, String name) {
        Matcher line = Pattern.compile("(?m)^" + name + "=['\"]?([^'\"\\n]*)").matcher(text);
        return line.find() ? line.group(1) : "";
    }
}
