package belt.client;

import belt.core.json.JsonObject;

/// What only the engine of its node knows about a container.
public record ContainerDetails(Health health, int exitCode) {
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
                (int) json.number("State", "ExitCode"));
    }
}
