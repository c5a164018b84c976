package belt.client;

import belt.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Where nodes and services are reached.
///
/// @param nodes by node id; the public address if the node reports one
/// @param ports by service name; a leader of 0.4.0 sends none
public record ClusterAddresses(Map<String, String> nodes, Map<String, List<Port>> ports) {
    public static final ClusterAddresses NONE = new ClusterAddresses(Map.of(), Map.of());

    /// A published port.
    ///
    /// @param address the only address on which it is open; empty for all
    /// @param published 0 if each task's node chooses one
    /// @param host whether it is open only on the nodes of the tasks
    public record Port(String address, long published, long target, String protocol, boolean host) {
        private static Port of(JsonObject port) {
            return new Port(
                    port.text("Address"),
                    port.number("Published"),
                    port.number("Target"),
                    port.text("Protocol"),
                    port.flag("Host"));
        }
    }

    public ClusterAddresses {
        nodes = Map.copyOf(nodes);
        ports = Map.copyOf(ports);
    }

    public String of(ClusterOverview.Node node) {
        return nodes.getOrDefault(node.id(), "");
    }

    public List<Port> of(ClusterOverview.Service service) {
        return ports.getOrDefault(service.name(), List.of());
    }

    static ClusterAddresses decode(JsonObject overview) {
        var nodes = new HashMap<String, String>();
        for (JsonObject node : overview.objects("Nodes")) {
            nodes.put(node.text("ID"), node.text(node.has("PublicAddr") ? "PublicAddr" : "Addr"));
        }
        var ports = new HashMap<String, List<Port>>();
        for (JsonObject service : overview.objects("Services")) {
            ports.put(
                    service.text("Name"),
                    Stream.of("Ports", "PrivatePorts")
                            .flatMap(name -> service.objects(name).stream())
                            .map(Port::of)
                            .toList());
        }
        return new ClusterAddresses(nodes, ports);
    }
}
