package belt.client;

import java.util.List;

/// What only the engine of its node knows about a container.
///
/// @param anonymousVolumes the paths at which it has volumes that are deleted with it
public record ContainerDetails(Health health, List<String> anonymousVolumes) {
    public enum Health {
        NONE,
        STARTING,
        HEALTHY,
        UNHEALTHY
    }

    static ContainerDetails of(JsonObject json) {
        return new ContainerDetails(
                switch (json.text("State", "Health", "Status")) {
                    case "starting" -> Health.STARTING;
                    case "healthy" -> Health.HEALTHY;
                    case "unhealthy" -> Health.UNHEALTHY;
                    default -> Health.NONE;
                },
                json.objects("Mounts").stream()
                        .filter(mount -> mount.text("Name").matches("[0-9a-f]{64}"))
                        .map(mount -> mount.text("Destination"))
                        .sorted()
                        .toList());
    }
}
