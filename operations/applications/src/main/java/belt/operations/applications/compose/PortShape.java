package belt.operations.applications.compose;

import belt.core.yaml.YamlNode;
import belt.core.yaml.YamlProblem;
import belt.model.PrivatePort;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// Published ports: `80`, `8080:80`, `8080-8082:80-82/udp`, `127.0.0.1:8080:80`, or keys and values. A range becomes a port
/// each, in the long form.
final class PortShape {
    /// The host address, as written.
    static final String ADDRESS = "host_ip";

    private static final int LAST = 65_535;

    private static final Shape LONG =
            Shape.keys(
                    Map.of(
                            "mode",
                            Shape.oneOf("ingress", "host"),
                            "target",
                            part -> part.read(PortShape::port),
                            "published",
                            part -> part.read(PortShape::published),
                            "protocol",
                            Shape.oneOf("tcp", "udp", "sctp"),
                            ADDRESS,
                            part -> part.read(PortShape::address),
                            "name",
                            Shape.IGNORED,
                            "app_protocol",
                            Shape.IGNORED));

    private PortShape() {}

    /// All ports of a service.
    static Object read(YamlNode part) {
        var ports = new ArrayList<Object>();
        var published = new HashSet<String>();
        for (YamlNode each : part.elements()) {
            for (Object port :
                    each.isMapping() ? longForm(each) : each.read(PortShape::shortForm)) {
                String name = name((Map<?, ?>) port);
                if (!name.isEmpty()
                        && !published.add(((Map<?, ?>) port).get(ADDRESS) + " " + name)) {
                    throw each.bad(YamlProblem.BAD_VALUE, "port " + name + " is published twice");
                }
                ports.add(port);
            }
        }
        return ports;
    }

    /// `8080/tcp`; empty where the cluster chooses a port.
    private static String name(Map<?, ?> port) {
        Object protocol = port.get("protocol");
        return port.containsKey("published")
                ? port.get("published") + "/" + (protocol == null ? "tcp" : protocol)
                : "";
    }

    private static List<Object> longForm(YamlNode part) {
        Map<?, ?> keys = (Map<?, ?>) LONG.read(part);
        if (!keys.containsKey("target")) {
            throw part.bad(YamlProblem.MISSING_KEY, "the key target is missing");
        }
        if (!(keys.get("published") instanceof List<?> range)) {
            return List.of(keys);
        }
        if (range.isEmpty()) {
            var port = new LinkedHashMap<>(keys);
            port.remove("published");
            return List.of(port);
        }
        var ports = new ArrayList<Object>();
        for (Object published : range) {
            var port = new LinkedHashMap<String, Object>();
            keys.forEach((key, value) -> port.put(key.toString(), value));
            port.put("published", published);
            ports.add(port);
        }
        return ports;
    }

    static List<Object> shortForm(String text) {
        int slash = text.indexOf('/');
        String protocol = slash < 0 ? "tcp" : text.substring(slash + 1).toLowerCase(Locale.ROOT);
        if (!Set.of("tcp", "udp", "sctp").contains(protocol)) {
            throw new IllegalArgumentException("the protocol must be tcp, udp or sctp");
        }
        String rest = slash < 0 ? text : text.substring(0, slash);
        int colon = rest.lastIndexOf(':');
        List<Object> targets = range(rest.substring(colon + 1));
        String before = colon < 0 ? "" : rest.substring(0, colon);
        int address = before.lastIndexOf(':');
        String outside = before.substring(address + 1);
        List<Object> published = published(outside);
        boolean one = targets.size() == 1;
        if (!published.isEmpty() && !one && published.size() != targets.size()) {
            throw new IllegalArgumentException("the two port ranges must have the same length");
        }
        var ports = new ArrayList<Object>();
        for (int i = 0; i < Math.max(published.size(), targets.size()); i++) {
            var port = new LinkedHashMap<String, Object>();
            port.put("mode", "ingress");
            port.put("target", targets.get(one ? 0 : i));
            if (!published.isEmpty()) {
                port.put("published", published.get(i));
            }
            port.put("protocol", protocol);
            if (address >= 0) {
                port.put(ADDRESS, address(before.substring(0, address)));
            }
            ports.add(port);
        }
        return ports;
    }

    private static String address(String text) {
        PrivatePort.parseAddress(text);
        return text;
    }

    /// Empty if the cluster is to choose the port.
    private static List<Object> published(String text) {
        return text.isEmpty() || text.equals("0") ? List.of() : range(text);
    }

    private static List<Object> range(String text) {
        int hyphen = text.indexOf('-');
        long first = port(hyphen < 0 ? text : text.substring(0, hyphen));
        long last = hyphen < 0 ? first : port(text.substring(hyphen + 1));
        if (last < first) {
            throw new IllegalArgumentException("the port range ends before it starts");
        }
        var ports = new ArrayList<Object>();
        for (long port = first; port <= last; port++) {
            ports.add(port);
        }
        return ports;
    }

    private static long port(String text) {
        try {
            long port = Long.parseLong(text);
            if (port >= 1 && port <= LAST) {
                return port;
            }
        } catch (NumberFormatException _) {
            // reported below
        }
        throw new IllegalArgumentException(
                "'" + text + "' is not a valid port: use PUBLISHED:TARGET, such as 8080:80");
    }
}
