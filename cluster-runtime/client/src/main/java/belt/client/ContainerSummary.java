package belt.client;

import belt.core.json.JsonObject;
import java.util.Set;

/// A container of a node's engine.
///
/// @param serviceId empty for a standalone container
/// @param active whether it is running, paused or restarting
public record ContainerSummary(String id, String name, String serviceId, boolean active) {
    static ContainerSummary of(JsonObject json) {
        return new ContainerSummary(
                json.text("Id"),
                json.texts("Names").stream()
                        .findFirst()
                        .orElse(json.text("Id"))
                        .replaceFirst("^/", ""),
                json.text("Labels", "com.docker.swarm.service.id"),
                Set.of("running", "paused", "restarting").contains(json.text("State")));
    }
}
