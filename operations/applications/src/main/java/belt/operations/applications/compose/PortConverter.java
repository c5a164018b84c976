package belt.operations.applications.compose;

import belt.core.json.JsonObject;
import belt.model.PortConfig;
import belt.model.PrivatePort;
import belt.model.Protocol;
import belt.model.PublishMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Divides the `ports` of a service into public and private ones.
record PortConverter(JsonObject service) {
    /// A port that is listed for both `0.0.0.0` and `::` counts once.
    List<PortConfig> publicPorts() {
        var ports = new ArrayList<PortConfig>();
        for (JsonObject given : service.objects("ports")) {
            PortConfig port = port(given);
            if (address(given).isEmpty() && (port.published() == 0 || !ports.contains(port))) {
                ports.add(port);
            }
        }
        ports.sort(Comparator.comparingInt(PortConfig::published));
        return ports;
    }

    List<PrivatePort> privatePorts() {
        return service.objects("ports").stream()
                .flatMap(given ->
                        address(given)
                                .map(address -> PrivatePort.of(address, port(given)))
                                .stream())
                .toList();
    }

    private static Optional<String> address(JsonObject given) {
        return PrivatePort.parseAddress(given.text(PortShape.ADDRESS));
    }

    private static PortConfig port(JsonObject given) {
        return new PortConfig(
                "",
                Values.constant(given, "protocol", Protocol.TCP),
                (int) given.number("target"),
                (int) given.number("published"),
                Values.constant(given, "mode", PublishMode.INGRESS));
    }
}
