package belt.spec.json;

import belt.core.json.JsonObject;
import belt.model.NetworkSpec;

/// Reads and writes the spec of a cluster network.
public final class NetworkSpecJson {
    private NetworkSpecJson() {}

    /// Whether a network spans the cluster, instead of belonging to this node's engine.
    public static boolean isForCluster(JsonObject body) {
        return !body.flag("ConfigOnly")
                && (body.text("Driver").equals(NetworkSpec.OVERLAY)
                        || body.text("Scope").equals("swarm")
                        || body.flag("Ingress"));
    }

    /// @throws belt.spec.ApiError 400 for malformed input
    public static NetworkSpec read(JsonObject body) {
        JsonObject ipam = body.object("IPAM");
        String driver = body.text("Driver");
        return new NetworkSpec(
                body.text("Name"),
                body.textMap("Labels"),
                driver.isEmpty() ? NetworkSpec.OVERLAY : driver,
                body.textMap("Options"),
                body.flag("Internal"),
                body.flag("Attachable"),
                body.flag("Ingress"),
                body.flag("EnableIPv6"),
                ipam.text("Driver").isEmpty() ? "default" : ipam.text("Driver"),
                ipam.textMap("Options"),
                ipam.objects("Config").stream()
                        .map(each ->
                                new NetworkSpec.Range(
                                        each.text("Subnet"),
                                        each.text("IPRange"),
                                        each.text("Gateway"),
                                        each.textMap("AuxiliaryAddresses")))
                        .toList(),
                body.object("ConfigFrom").text("Network"));
    }

    /// Writes the members of the request that creates a network.
    public static void members(JsonWriter o, NetworkSpec spec) {
        o.text("Name", spec.name());
        o.text("Driver", spec.driver());
        o.text("Scope", "swarm");
        o.textsIfAny("Options", spec.driverOptions());
        o.textsIfAny("Labels", spec.labels());
        o.flagIfTrue("Internal", spec.internal());
        o.flagIfTrue("Attachable", spec.attachable());
        o.flagIfTrue("Ingress", spec.ingress());
        o.flagIfTrue("EnableIPv6", spec.ipv6());
        o.object(
                "IPAM",
                i -> {
                    i.text("Driver", spec.ipamDriver());
                    i.textsIfAny("Options", spec.ipamOptions());
                    i.arrayIfAny(
                            "Config", spec.ranges(), (w, each) -> w.object(r -> range(r, each)));
                });
        if (!spec.configFrom().isEmpty()) {
            o.object("ConfigFrom", c -> c.text("Network", spec.configFrom()));
        }
    }

    private static void range(JsonWriter o, NetworkSpec.Range range) {
        o.textIfAny("Subnet", range.subnet());
        o.textIfAny("IPRange", range.addresses());
        o.textIfAny("Gateway", range.gateway());
        o.textsIfAny("AuxiliaryAddresses", range.reserved());
    }
}
