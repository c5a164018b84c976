package belt.operations.applications.compose;

import belt.core.json.JsonObject;
import belt.model.Dialect.Rule;
import belt.model.NetworkSpec;
import java.util.Set;

/// Turns a project's bridge network into an overlay network, which connects its services on all nodes.
///
/// @param key the network's name in the file
record NetworkDriver(Compose compose, String key, KeyReport report) {
    private static final String BRIDGE_OPTION = "com.docker.network.bridge.";
    private static final Set<String> OVERLAY_OPTIONS =
            Set.of("com.docker.network.driver.mtu", NetworkSpec.ENCRYPTED);

    void resolve() {
        JsonObject network = compose.content().object("networks", key);
        String driver = network.text("driver");
        boolean project = compose.dialect().has(Rule.BRIDGE_BY_DEFAULT);
        if (driver.equals("bridge")
                || (project && (driver.isEmpty() || driver.equals("default")))) {
            compose.content().remove("networks", key, "driver");
            network.textMap("driver_opts").forEach(this::option);
        } else if (project && !driver.equals(NetworkSpec.OVERLAY)) {
            reject(
                    "driver",
                    driver + " does not connect nodes; remove it, or use an external network");
        }
        if (project
                && !Values.text(network.object("ipam"), "driver", "default").equals("default")) {
            reject(
                    "ipam.driver",
                    network.text("ipam", "driver")
                            + " cannot assign the cluster's addresses; remove it");
        }
    }

    private void option(String name, String value) {
        if (OVERLAY_OPTIONS.contains(name)) {
            return;
        }
        compose.content().remove("networks", key, "driver_opts", name);
        String path = "driver_opts." + name;
        boolean off = value.matches("(?i)false|f|0");
        if (name.equals(BRIDGE_OPTION + "host_binding_ipv4") && !value.equals("0.0.0.0")) {
            reject(path, "put the address in each port, as in " + value + ":8080:80");
        } else if (name.equals(BRIDGE_OPTION + "enable_icc") && off) {
            reject(path, "isolate services by giving them separate networks");
        } else if (name.equals(BRIDGE_OPTION + "enable_ip_masquerade") && off) {
            reject(path, "set internal: true to block outbound traffic");
        } else {
            report.ignore(
                    place(path), "networks." + key, path, "the network is an overlay network");
        }
    }

    private void reject(String path, String reason) {
        report.reject(place(path), "networks." + key, path, reason);
    }

    private String place(String path) {
        return compose.place("networks", key + "/" + path);
    }
}
