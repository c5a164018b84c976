package belt.faults;

import belt.core.json.JsonObject;
import belt.simulator.SimulationFailed;
import belt.simulator.UnixHttp;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/// The cluster's configs through one manager: the smallest objects that clients create, change and remove. A config's
/// value is kept in a label.
final class ConfigApi {
    private static final String CONFIGS = "/v1.45/configs";

    private final UnixHttp http;

    /// @param socket the manager's
    ConfigApi(Path socket) {
        this.http = new UnixHttp(socket);
    }

    void create(String name) throws IOException, SimulationFailed {
        http.send("POST", CONFIGS + "/create", spec(name, 0));
    }

    /// Changes a config if nobody else has since it was read.
    void change(String name, long value) throws IOException, SimulationFailed {
        if (!(http.send("GET", CONFIGS + "/" + name, "").find("Version", "Index")
                instanceof Long index)) {
            throw new SimulationFailed(name + " has no version");
        }
        http.send("POST", CONFIGS + "/" + name + "/update?version=" + index, spec(name, value));
    }

    void remove(String name) throws IOException, SimulationFailed {
        http.send("DELETE", CONFIGS + "/" + name, "");
    }

    /// Values by name.
    Map<String, Long> all() throws IOException, SimulationFailed {
        var values = new HashMap<String, Long>();
        for (JsonObject config : http.list(CONFIGS)) {
            values.put(
                    config.text("Spec", "Name"),
                    Long.valueOf(config.text("Spec", "Labels", "value")));
        }
        return values;
    }

    private static String spec(String name, long value) {
        return "{\"Name\":\"%s\",\"Labels\":{\"value\":\"%d\"},\"Data\":\"eA==\"}"
                .formatted(name, value);
    }
}
