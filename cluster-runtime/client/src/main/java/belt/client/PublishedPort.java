package belt.client;

import belt.core.json.JsonObject;
import belt.model.PortConfig;
import belt.model.Protocol;
import belt.model.PublishMode;
import belt.model.ServiceSpec;
import java.util.List;
import java.util.Locale;

/// A port that a service publishes.
///
/// @param published port on the nodes; 0 while none is chosen
/// @param target port of the task
/// @param protocol `tcp`, `udp` or `sctp`
/// @param host only on nodes that run a task, instead of on all nodes
public record PublishedPort(int published, int target, String protocol, boolean host) {
    /// Parses the form that {@link #toString} writes: `8080:80`, `80`, `8080:80/udp`, `8080:80/tcp@host`.
    ///
    /// @throws IllegalArgumentException with the reason
    public static PublishedPort parse(String text) {
        String rest = text;
        boolean host = rest.endsWith("@host");
        rest = host ? rest.substring(0, rest.length() - 5) : rest;
        int slash = rest.indexOf('/');
        String protocol = slash < 0 ? "tcp" : rest.substring(slash + 1);
        rest = slash < 0 ? rest : rest.substring(0, slash);
        if (!List.of("tcp", "udp").contains(protocol)) {
            throw new IllegalArgumentException("the protocol must be tcp or udp");
        }
        int colon = rest.indexOf(':');
        int published = colon < 0 ? 0 : port(rest.substring(0, colon));
        return new PublishedPort(published, port(rest.substring(colon + 1)), protocol, host);
    }

    private static int port(String text) {
        try {
            int port = Integer.parseInt(text);
            if (port >= 1 && port <= 65_535) {
                return port;
            }
        } catch (NumberFormatException e) {
            // reported below
        }
        throw new IllegalArgumentException(
                "invalid port '" + text + "': expected PUBLISHED:TARGET, such as 8080:80");
    }

    /// Reads the API's form.
    public static PublishedPort of(JsonObject port) {
        String protocol = port.text("Protocol");
        return new PublishedPort(
                (int) port.number("PublishedPort"),
                (int) port.number("TargetPort"),
                protocol.isEmpty() ? "tcp" : protocol,
                port.text("PublishMode").equals("host"));
    }

    public static PublishedPort of(PortConfig port) {
        return new PublishedPort(
                port.published(),
                port.target(),
                port.protocol().name().toLowerCase(Locale.ROOT),
                port.mode() == PublishMode.HOST);
    }

    /// The published ports of a spec.
    public static List<PublishedPort> in(ServiceSpec spec) {
        return spec.ports().stream().map(PublishedPort::of).toList();
    }

    public PortConfig config() {
        return new PortConfig(
                "",
                Protocol.valueOf(protocol.toUpperCase(Locale.ROOT)),
                target,
                published,
                host ? PublishMode.HOST : PublishMode.INGRESS);
    }

    /// Whether it is published on every node, with a known port number.
    public boolean everywhere() {
        return !host && published > 0;
    }

    /// The key that must be unique among services: `8080/tcp`.
    public String key() {
        return published + "/" + protocol;
    }

    @Override
    public String toString() {
        return (published == 0 ? "" : published + ":")
                + target
                + "/"
                + protocol
                + (host ? "@host" : "");
    }
}
