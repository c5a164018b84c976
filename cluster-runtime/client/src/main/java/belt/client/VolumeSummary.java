package belt.client;

import belt.core.json.JsonObject;
import java.util.Map;

/// A volume of a node's engine.
public record VolumeSummary(
        String driver, String mountpoint, Map<String, String> labels, Map<String, String> options) {
    static VolumeSummary of(JsonObject json) {
        return new VolumeSummary(
                json.text("Driver"),
                json.text("Mountpoint"),
                json.textMap("Labels"),
                json.textMap("Options"));
    }
}
