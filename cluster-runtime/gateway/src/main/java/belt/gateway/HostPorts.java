package belt.gateway;

import belt.core.json.JsonObject;
import belt.gateway.placement.Port;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/// Which ports of its node a container takes, from the documents of the Docker API. Those that the engine chooses, and
/// ranges, are left to it.
final class HostPorts {
    private HostPorts() {}

    /// Those that a configuration asks for.
    ///
    /// @param exposed such as `80/tcp`; they count on the host's own network
    static List<Port> asked(JsonObject hostConfig, Collection<String> exposed) {
        if (hostConfig.text("NetworkMode").equals("host")) {
            return exposed.stream().flatMap(each -> port(each, each, "").stream()).toList();
        }
        return bound(hostConfig.object("PortBindings"));
    }

    /// Those in a map of a container's ports to ports of the node.
    static List<Port> bound(JsonObject bindings) {
        var ports = new ArrayList<Port>();
        for (String inside : bindings.members().keySet()) {
            for (JsonObject each : bindings.objects(inside)) {
                ports.addAll(port(each.text("HostPort"), inside, each.text("HostIp")));
            }
        }
        return ports;
    }

    private static List<Port> port(String number, String inside, String address) {
        String digits = number.replaceFirst("/.*", "");
        if (!digits.matches("\\d{1,5}") || Integer.parseInt(digits) == 0) {
            return List.of();
        }
        int slash = inside.indexOf('/');
        String protocol = slash < 0 ? "tcp" : inside.substring(slash + 1);
        return List.of(new Port(Integer.parseInt(digits), protocol, address));
    }
}
