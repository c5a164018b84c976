package belt.provider.local.relay;

import belt.core.AtomicFile;
import belt.net.ProxyChoice;
import belt.net.ProxyVariables;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/// The proxy variables with which a machine was started. They may contain a password, and never enter the machine.
public record HostProxy(ProxyVariables proxies) {
    /// Empty if the environment names no HTTP proxy. Other kinds, such as SOCKS, are ignored.
    public static Optional<HostProxy> of(Map<String, String> environment) {
        ProxyVariables all = ProxyVariables.of(environment);
        var usable = new HashMap<>(all.variables());
        all.unusable().forEach(usable::remove);
        return usable.keySet().stream().allMatch("no_proxy"::equals)
                ? Optional.empty()
                : Optional.of(new HostProxy(new ProxyVariables(usable)));
    }

    static Optional<HostProxy> find(Path file) throws IOException {
        var stored = new Properties();
        try {
            stored.load(new StringReader(Files.readString(file)));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
        var environment = new HashMap<String, String>();
        stored.forEach((name, value) -> environment.put(name.toString(), value.toString()));
        return of(environment);
    }

    public void write(Path file) throws IOException {
        var stored = new Properties();
        proxies.variables().forEach((name, value) -> stored.setProperty(name, value.reveal()));
        var text = new StringWriter();
        stored.store(text, null);
        AtomicFile.of(file).withMode("rw-------").write(text.toString());
    }

    boolean serves(String host) {
        return choose("https", host, 443).or(() -> choose("http", host, 80)).isPresent();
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
            return proxies.find(new URI(scheme, null, host, port, null, null, null));
        } catch (URISyntaxException _) {
            return Optional.empty();
        }
    }
}
