package belt.provider.local.relay;

import belt.core.AtomicFile;
import belt.core.BeltException;
import belt.net.Cidr;
import belt.provider.net.ProxyChoice;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/// The proxy variables with which a machine was started. They may contain a password, and never enter the machine.
public final class HostProxy {
    private static final List<String> PROXIES = List.of("http_proxy", "https_proxy", "all_proxy");
    private static final String EXCEPTIONS = "no_proxy";

    private final Properties variables = new Properties();

    private HostProxy() {}

    /// Empty if the environment names no HTTP proxy. Other kinds, such as SOCKS, are ignored.
    public static Optional<HostProxy> of(Map<String, String> environment) {
        var proxy = new HostProxy();
        for (String name : PROXIES) {
            findValue(environment, name)
                    .filter(HostProxy::isSupported)
                    .ifPresent(value -> proxy.variables.setProperty(name, value));
        }
        if (proxy.variables.isEmpty()) {
            return Optional.empty();
        }
        proxy.variables.setProperty(EXCEPTIONS, findValue(environment, EXCEPTIONS).orElse(""));
        return Optional.of(proxy);
    }

    /// The names of the variables that {@link #of} ignores.
    public static List<String> unsupported(Map<String, String> environment) {
        return PROXIES.stream()
                .filter(name ->
                        findValue(environment, name)
                                .filter(value -> !isSupported(value))
                                .isPresent())
                .toList();
    }

    private static Optional<String> findValue(Map<String, String> environment, String name) {
        return Stream.of(name, name.toUpperCase(Locale.ROOT))
                .map(each -> environment.getOrDefault(each, ""))
                .filter(value -> !value.isEmpty())
                .findFirst();
    }

    private static boolean isSupported(String url) {
        try {
            ProxyChoice.parse("", url);
            return true;
        } catch (BeltException.InvalidInput _) {
            return false;
        }
    }

    static Optional<HostProxy> find(Path file) throws IOException {
        try {
            var proxy = new HostProxy();
            proxy.variables.load(new StringReader(Files.readString(file)));
            return Optional.of(proxy);
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }

    public void write(Path file) throws IOException {
        var text = new StringWriter();
        variables.store(text, null);
        AtomicFile.of(file).withMode("rw-------").write(text.toString());
    }

    boolean serves(String host) {
        return choose("https", host, 443).or(() -> choose("http", host, 80)).isPresent();
    }

    /// Whether `no_proxy` lists the address or a range that contains it.
    boolean excludes(InetAddress address) {
        Cidr single = Cidr.parse(address.getHostAddress());
        return Stream.of(variables.getProperty(EXCEPTIONS, "").split("[,\\s]+"))
                .flatMap(entry -> Cidr.find(entry).stream())
                .anyMatch(range -> range.contains(single));
    }

    /// Empty for a direct connection. A proxy on the host is never asked for the host's loopback addresses.
    Optional<ProxyChoice> choose(String scheme, String host, int port) {
        if (host.matches("(?i)(.*\\.)?localhost\\.?")
                || HostResolver.parse(host)
                        .filter(each -> each.isLoopbackAddress() || each.isAnyLocalAddress())
                        .isPresent()) {
            return Optional.empty();
        }
        try {
            return ProxyChoice.of(
                    name -> Optional.ofNullable(variables.getProperty(name)),
                    new URI(scheme, null, host, port, null, null, null));
        } catch (URISyntaxException _) {
            return Optional.empty();
        }
    }
}
