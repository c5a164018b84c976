package belt.model;

import java.util.List;
import java.util.Map;

/// Devices that a driver of the engine selects, as with `docker run --gpus`. The scheduler does not count them.
///
/// @param driver empty = any driver that has the capabilities
/// @param count {@link #ALL} for all devices; 0 if `ids` selects them
/// @param capabilities the driver must have all of these, such as `gpu`
public record DeviceRequest(
        String driver,
        long count,
        List<String> ids,
        List<String> capabilities,
        Map<String, String> options) {
    public static final long ALL = -1;

    public DeviceRequest {
        ids = List.copyOf(ids);
        capabilities = List.copyOf(capabilities);
        options = Map.copyOf(options);
    }

    public static DeviceRequest gpus(long count) {
        return new DeviceRequest("", count, List.of(), List.of("gpu"), Map.of());
    }
}
