package belt.operations.applications.compose;

import belt.core.json.JsonObject;
import belt.core.yaml.YamlNode;
import belt.model.Device;
import belt.model.DeviceRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Reads and converts `devices`, `gpus` and `deploy.resources.reservations.devices`.
final class DeviceKeys {
    static final Shape REQUESTS =
            Shape.list(
                    Shape.keys(
                            Map.of(
                                    "driver",
                                    Shape.TEXT,
                                    "count",
                                    DeviceKeys::readCount,
                                    "device_ids",
                                    Shape.TEXTS,
                                    "capabilities",
                                    Shape.TEXTS,
                                    "options",
                                    Shape.LABELS)));

    private static final Shape DEVICE =
            Shape.keys(
                    Map.of("source", Shape.TEXT, "target", Shape.TEXT, "permissions", Shape.TEXT));

    private DeviceKeys() {}

    static String[] reservations() {
        return new String[] {"deploy", "resources", "reservations", "devices"};
    }

    static Object readDevice(YamlNode part) {
        if (part.isMapping()) {
            part.require(part.entries(List.of()), "source");
            return DEVICE.read(part);
        }
        if (isCdi(part.text())) {
            return Map.of("source", part.text());
        }
        Device device = part.read(Device::parse);
        return new TreeMap<>(
                Map.of(
                        "source",
                        device.source(),
                        "target",
                        device.target(),
                        "permissions",
                        device.permissions()));
    }

    static Object readGpus(YamlNode part) {
        return part.isList() ? REQUESTS.read(part) : List.of(Map.of("count", readCount(part)));
    }

    private static Object readCount(YamlNode part) {
        return part.text().equals("all") ? DeviceRequest.ALL : Shape.NUMBER.read(part);
    }

    /// Whether it is a name of the Container Device Interface, such as `nvidia.com/gpu=all`.
    private static boolean isCdi(String source) {
        return source.matches("[^/]+/[^/=]+=.+");
    }

    /// A later device replaces an earlier one with the same target.
    static List<Device> devices(JsonObject service) {
        var devices = new TreeMap<String, Device>();
        for (JsonObject given : service.objects("devices")) {
            String source = given.text("source");
            if (!isCdi(source)) {
                String target = Values.text(given, "target", source);
                devices.put(
                        target,
                        new Device(
                                source,
                                target,
                                Values.text(given, "permissions", Device.ALL_PERMISSIONS)));
            }
        }
        return List.copyOf(devices.values());
    }

    static List<DeviceRequest> requests(JsonObject service) {
        var requests = new ArrayList<DeviceRequest>();
        service.objects(reservations())
                .forEach(given -> requests.add(request(given, Stream.empty())));
        service.objects("gpus").forEach(given -> requests.add(request(given, Stream.of("gpu"))));
        List<String> cdi =
                service.objects("devices").stream()
                        .map(given -> given.text("source"))
                        .filter(DeviceKeys::isCdi)
                        .toList();
        if (!cdi.isEmpty()) {
            requests.add(new DeviceRequest("cdi", 0, cdi, List.of(), Map.of()));
        }
        return requests;
    }

    private static DeviceRequest request(JsonObject given, Stream<String> impliedCapabilities) {
        List<String> ids = given.texts("device_ids");
        return new DeviceRequest(
                given.text("driver"),
                Values.number(given, "count", ids.isEmpty() ? DeviceRequest.ALL : 0),
                ids,
                Stream.concat(given.texts("capabilities").stream(), impliedCapabilities)
                        .distinct()
                        .toList(),
                given.textMap("options"));
    }
}
