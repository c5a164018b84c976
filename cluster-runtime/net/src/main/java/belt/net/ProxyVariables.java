package belt.net;

import belt.core.Secret;
import java.io.IOException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The usual proxy variables, which the JDK does not read. `https_proxy` or `http_proxy` applies by the scheme of the
/// URL, and `all_proxy` to both. `no_proxy` lists what is reached directly: `*`, CIDR ranges, and addresses and names
/// with or without a port. A name includes its subdomains, and is never resolved.
///
/// @param variables those that are set, by their lowercase names; a URL may hold a password
public record ProxyVariables(Map<String, Secret> variables) {
    public static final ProxyVariables NONE = new ProxyVariables(Map.of());

    /// Where a node keeps them.
    public static final String FILE = "/etc/belt/proxy.env";

    /// Where the machine's owner may have set them. Neither sudo nor systemd can be relied on to pass them on.
    public static final String SYSTEM_FILE = "/etc/environment";

    private static final String EXCEPTIONS = "no_proxy";
    private static final List<String> PROXIES = List.of("http_proxy", "https_proxy", "all_proxy");
    private static final Pattern LINE =
            Pattern.compile("(?im)^(?:export )?((?:https?|no)_proxy)=(.*)$");

    public ProxyVariables {
        variables = Map.copyOf(variables);
    }

    /// Takes them from an environment, the lowercase name before the uppercase one. An empty variable is not set.
    public static ProxyVariables of(Map<String, String> environment) {
        var variables = new HashMap<String, Secret>();
        for (String name : Stream.concat(PROXIES.stream(), Stream.of(EXCEPTIONS)).toList()) {
            Stream.of(name, name.toUpperCase(Locale.ROOT))
                    .map(each -> environment.getOrDefault(each, ""))
                    .filter(value -> !value.isEmpty())
                    .findFirst()
                    .ifPresent(value -> variables.put(name, Secret.of(value)));
        }
        return new ProxyVariables(variables);
    }

    /// Reads the variables that Docker Engine knows from lines of `NAME=VALUE`.
    public static ProxyVariables parse(String text) {
        var variables = new HashMap<String, Secret>();
        LINE.matcher(text)
                .results()
                .forEach(line ->
                        variables.put(
                                line.group(1).toLowerCase(Locale.ROOT),
                                Secret.of(line.group(2).replaceAll("[\"']", ""))));
        return new ProxyVariables(variables);
    }

    /// What provisioning has configured for this node.
    public static ProxyVariables ofNode() {
        try {
            return parse(Files.readString(Path.of(FILE)));
        } catch (IOException _) {
            return NONE; // most nodes have no such file
        }
    }

    public boolean isSet() {
        return !variables.isEmpty();
    }

    /// The text of {@link #FILE}, for a shell and for systemd. Programs differ in the case that they read.
    public Secret text() {
        var text = new StringBuilder();
        new TreeMap<>(variables)
                .forEach((name, value) -> {
                    String rest = "='" + value.reveal().replace("'", "%27") + "'\n";
                    text.append(name)
                            .append(rest)
                            .append(name.toUpperCase(Locale.ROOT))
                            .append(rest);
                });
        return Secret.of(text.toString());
    }

    /// The names of the variables that are set to something other than an HTTP proxy.
    public List<String> unusable() {
        return PROXIES.stream()
                .filter(name -> !value(name).isEmpty() && ProxyChoice.find(value(name)).isEmpty())
                .toList();
    }

    /// The name of the variable that applies to a URL; empty for a direct connection.
    public Optional<String> findName(URI target) {
        String scheme = target.getScheme().toLowerCase(Locale.ROOT);
        int usualPort = scheme.equals("https") ? 443 : 80;
        int port = target.getPort() < 0 ? usualPort : target.getPort();
        return Stream.of(scheme + "_proxy", "all_proxy")
                .filter(name -> !value(name).isEmpty())
                .findFirst()
                .filter(_ -> target.getHost() != null && !excludes(target.getHost(), port));
    }

    /// The proxy for a URL; empty for a direct connection, and if the variable is {@link #unusable}.
    public Optional<ProxyChoice> find(URI target) {
        return findName(target).map(this::value).flatMap(ProxyChoice::find);
    }

    /// {@link #find} for the JDK's clients.
    public ProxySelector selector() {
        return new ProxySelector() {
            @Override
            public List<Proxy> select(URI target) {
                return List.of(
                        find(target)
                                .map(choice -> new Proxy(Proxy.Type.HTTP, choice.address()))
                                .orElse(Proxy.NO_PROXY));
            }

            @Override
            public void connectFailed(URI target, SocketAddress proxy, IOException failure) {}
        };
    }

    /// Whether `no_proxy` covers a name or an address.
    public boolean excludes(String host, int port) {
        String plain = host.toLowerCase(Locale.ROOT).replaceAll("^\\[|]$", "");
        return Stream.of(value(EXCEPTIONS).toLowerCase(Locale.ROOT).split("[,\\s]+"))
                .filter(entry -> !entry.isEmpty())
                .anyMatch(entry -> covers(entry, plain, port));
    }

    private static boolean covers(String entry, String host, int port) {
        int colon = entry.lastIndexOf(':');
        boolean hasPort = colon > 0 && (entry.indexOf(':') == colon || entry.contains("]:"));
        if (hasPort && !entry.substring(colon + 1).equals(Integer.toString(port))) {
            return false;
        }
        String name =
                (hasPort ? entry.substring(0, colon) : entry).replaceAll("^\\*?\\.|^\\[|]$", "");
        Optional<Cidr> range = Cidr.find(name);
        if (range.isPresent()) {
            return Cidr.find(host).filter(range.get()::contains).isPresent();
        }
        return name.equals("*") || host.equals(name) || host.endsWith("." + name);
    }

    private String value(String name) {
        return variables.getOrDefault(name, Secret.of("")).reveal();
    }
}
