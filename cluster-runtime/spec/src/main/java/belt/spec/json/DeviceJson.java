package belt.spec.json;

import belt.core.json.JsonObject;
import belt.model.Device;
import belt.model.DeviceRequest;

/// Reads and writes the devices of a `ContainerSpec`.
final class DeviceJson {
    private DeviceJson() {}

    static Device readDevice(JsonObject device) {
        return new Device(
                device.text("PathOnHost"),
                device.text("PathInContainer"),
                device.text("CgroupPermissions"));
    }

    static void writeDevice(JsonWriter out, Device device) {
        out.object(o -> {
            o.text("PathOnHost", device.source());
            o.text("PathInContainer", device.target());
            o.text("CgroupPermissions", device.permissions());
        });
    }

    static DeviceRequest readDeviceRequest(JsonObject request) {
        return new DeviceRequest(
                request.text("Driver"),
                request.number("Count"),
                request.texts("DeviceIDs"),
                request.texts("Capabilities"),
                request.textMap("Options"));
    }

    static void writeDeviceRequest(JsonWriter out, DeviceRequest request) {
        out.object(o -> {
            o.textIfAny("Driver", request.driver());
            o.numberIfAny("Count", request.count());
            o.textsIfAny("DeviceIDs", request.ids());
            o.textsIfAny("Capabilities", request.capabilities());
            o.textsIfAny("Options", request.options());
        });
    }
}
