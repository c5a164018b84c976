package belt.engine;

import belt.core.json.JsonObject;
import belt.model.LogDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The log rotation settings of `daemon.json`. An engine reads them only when it starts, and belt does not restart an engine
/// that was already running. Passing them with each container gives tasks the limits that they would have after a restart.
record LogLimits(Path config) {
    /// @param requested the service's settings, which take precedence
    /// @param runningDefault the default driver of the running engine
    @Nullable LogDriver applyTo(@Nullable LogDriver requested, String runningDefault) {
        LogDriver own = requested == null ? new LogDriver("", Map.of()) : requested;
        JsonObject settings = read();
        String driver = own.name().isEmpty() ? runningDefault : own.name();
        if (!driver.equals(settings.textOr("json-file", "log-driver"))
                || own.options().containsKey("max-size")) {
            return requested;
        }
        var options = new HashMap<>(own.options());
        for (String key : List.of("max-size", "max-file")) {
            if (settings.find("log-opts", key) instanceof String value) {
                options.putIfAbsent(key, value);
            }
        }
        return options.containsKey("max-size") ? new LogDriver(driver, options) : requested;
    }

    private JsonObject read() {
        try {
            return JsonObject.parse(Files.readAllBytes(config));
        } catch (IOException _) {
            return JsonObject.empty(); // the engine's own defaults apply
        }
    }
}
