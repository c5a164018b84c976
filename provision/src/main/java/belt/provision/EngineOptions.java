package belt.provision;

import belt.provision.system.Proxy;
import java.util.LinkedHashMap;
import java.util.Map;

/// What the operator wants of a new node's engine. The machine keeps it, so later runs need not repeat it.
///
/// @param settings entries for `daemon.json`
/// @param proxy for its images, and for the machine's packages
public record EngineOptions(Map<String, Object> settings, Proxy proxy) {
    public static final EngineOptions NONE = new EngineOptions(Map.of(), Proxy.NONE);

    public EngineOptions {
        settings = new LinkedHashMap<>(settings);
    }
}
