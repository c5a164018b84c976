package belt.http.dto;

import belt.model.Network;
import belt.model.NetworkSpec;
import belt.model.PortConfig;
import belt.net.Cidr;
import belt.spec.json.JsonWriter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Writes networks of the cluster: for `/networks`, together with the engine's, and for tasks.
public final class NetworkJson {
    /// The users of a network.
    ///
    /// @param peers the nodes with tasks or containers there: name and address
    /// @param services by name; empty unless requested
    public record Users(Map<String, String> peers, Map<String, ServiceUse> services) {
        public static final Users NONE = new Users(Map.of(), Map.of());
    }

    /// @param virtualAddress without prefix length; empty if it has none
    public record ServiceUse(String virtualAddress, List<PortConfig> ports, List<TaskUse> tasks) {}

    /// @param host the address of its node
    public record TaskUse(String name, String id, String address, String host) {}

    private NetworkJson() {}

    /// Writes a network as a JSON value, in the form of Docker's `network inspect`.
    public static void write(JsonWriter out, Network network, Users users) {
        NetworkSpec spec = network.spec();
        out.object(o -> {
            o.text("Name", spec.name());
            o.text("Id", network.id());
            o.time("Created", network.meta().createdAt());
            o.text("Scope", "swarm");
            o.text("Driver", spec.driver());
            o.flag("EnableIPv4", true);
            o.flag("EnableIPv6", spec.ipv6());
            o.object(
                    "IPAM",
                    i -> {
                        i.text("Driver", spec.ipamDriver());
                        optional(i, "Options", spec.ipamOptions());
                        ranges(i, "Config", network);
                    });
            o.flag("Internal", spec.internal());
            o.flag("Attachable", spec.attachable());
            o.flag("Ingress", spec.ingress());
            o.object("ConfigFrom", c -> c.text("Network", spec.configFrom()));
            o.flag("ConfigOnly", false);
            o.nothing("Containers");
            optional(o, "Options", options(network));
            optional(o, "Labels", spec.labels());
            o.arrayIfAny("BeltRequestedSubnets", requestedSubnets(spec), JsonWriter::value);
            users(o, users);
        });
    }

    private static List<String> requestedSubnets(NetworkSpec spec) {
        return spec.ranges().stream()
                .flatMap(range -> Cidr.find(range.subnet()).stream())
                .map(Cidr::toString)
                .toList();
    }

    private static void optional(JsonWriter o, String name, Map<String, String> texts) {
        if (texts.isEmpty()) {
            o.nothing(name);
        } else {
            o.texts(name, texts);
        }
    }

    private static Map<String, String> options(Network network) {
        Map<String, String> options = new TreeMap<>(network.spec().driverOptions());
        if (network.vni() != 0) {
            options.put(NetworkSpec.VNI_OPTION, Integer.toString(network.vni()));
        }
        return options;
    }

    private static void ranges(JsonWriter o, String name, Network network) {
        o.array(
                name,
                network.subnets(),
                (w, subnet) ->
                        w.object(s -> {
                            s.text("Subnet", subnet.range());
                            if (!subnet.addresses().equals(subnet.range())) {
                                s.text("IPRange", subnet.addresses());
                            }
                            s.text("Gateway", subnet.gateway());
                            s.textsIfAny("AuxiliaryAddresses", reserved(network, subnet));
                        }));
    }

    /// With the names from the user's spec.
    private static Map<String, String> reserved(Network network, Network.Subnet subnet) {
        Map<String, String> reserved = new TreeMap<>();
        for (NetworkSpec.Range range : network.spec().ranges()) {
            range.reserved()
                    .forEach((name, address) -> {
                        String canonical =
                                Cidr.find(address).map(each -> each.addressAt(0)).orElse(address);
                        if (subnet.reserved().contains(canonical)) {
                            reserved.put(name, address);
                        }
                    });
        }
        return reserved;
    }

    private static void users(JsonWriter o, Users users) {
        if (!users.peers().isEmpty()) {
            o.array(
                    "Peers",
                    users.peers().entrySet(),
                    (w, peer) ->
                            w.object(p -> {
                                p.text("Name", peer.getKey());
                                p.text("IP", peer.getValue());
                            }));
        }
        if (!users.services().isEmpty()) {
            o.object(
                    "Services",
                    s -> users.services().forEach((name, use) -> s.object(name, u -> use(u, use))));
        }
    }

    private static void use(JsonWriter o, ServiceUse use) {
        o.text("VIP", use.virtualAddress());
        o.array(
                "Ports",
                use.ports(),
                (w, port) ->
                        w.value(
                                "Target: %d, Publish: %d"
                                        .formatted(port.target(), port.published())));
        o.number("LocalLBIndex", 0);
        o.array(
                "Tasks",
                use.tasks(),
                (w, task) ->
                        w.object(t -> {
                            t.text("Name", task.name());
                            t.text("EndpointID", task.id());
                            t.text("EndpointIP", task.address());
                            t.texts("Info", Map.of("Host IP", task.host()));
                        }));
    }

    /// Writes a network as a JSON value, in the form used for a task's attachments.
    static void attached(JsonWriter out, Network network) {
        NetworkSpec spec = network.spec();
        out.object(o -> {
            MetaJson.members(o, network.id(), network.meta());
            o.object(
                    "Spec",
                    s -> {
                        s.text("Name", spec.name());
                        s.texts("Labels", spec.labels());
                        s.object(
                                "DriverConfiguration",
                                d -> {
                                    d.text("Name", spec.driver());
                                    d.textsIfAny("Options", spec.driverOptions());
                                });
                        s.flagIfTrue("IPv6Enabled", spec.ipv6());
                        s.flagIfTrue("Internal", spec.internal());
                        s.flagIfTrue("Attachable", spec.attachable());
                        s.flagIfTrue("Ingress", spec.ingress());
                        s.object(
                                "IPAMOptions",
                                i -> i.object("Driver", d -> d.text("Name", spec.ipamDriver())));
                        s.text("Scope", "swarm");
                    });
            o.object(
                    "DriverState",
                    d -> {
                        d.text("Name", spec.driver());
                        d.textsIfAny("Options", options(network));
                    });
            o.object(
                    "IPAMOptions",
                    i -> {
                        i.object("Driver", d -> d.text("Name", spec.ipamDriver()));
                        ranges(i, "Configs", network);
                    });
        });
    }
}
