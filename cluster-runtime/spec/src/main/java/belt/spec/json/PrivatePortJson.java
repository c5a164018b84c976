package belt.spec.json;

import belt.core.json.JsonObject;
import belt.model.PrivatePort;

/// Reads and writes an element of `ContainerSpec.PrivatePorts`, which extends Docker's API.
final class PrivatePortJson {
    private PrivatePortJson() {}

    static PrivatePort read(JsonObject port) {
        return new PrivatePort(
                port.text("HostIP"),
                ServiceSpecJson.port(port, "PublishedPort"),
                ServiceSpecJson.port(port, "TargetPort"),
                Words.protocol(port, "Protocol"));
    }

    static void write(JsonWriter out, PrivatePort port) {
        out.object(o -> {
            o.text("HostIP", port.address());
            o.text("Protocol", Words.of(port.protocol()));
            o.number("TargetPort", port.target());
            o.numberIfAny("PublishedPort", port.published());
        });
    }
}
