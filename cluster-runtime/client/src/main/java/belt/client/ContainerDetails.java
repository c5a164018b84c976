package belt.client;

import belt.core.json.JsonObject;
import java.util.List;

/// What only the engine of its node knows about a container.
public record ContainerDetails(Health health, int exitCode) {
    private static final int DEFAULT_RETRIES = 3;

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
                    case "unhealthy" -> isMarkOfPause(json) ? lastCheck(json) : Health.UNHEALTHY;
                    default -> Health.NONE;
                },
                (int) json.number("State", "ExitCode"));
    }

    /// The engine marks a container unhealthy when a backup or snapshot pauses it, and keeps the mark until the next check succeeds.
    private static boolean isMarkOfPause(JsonObject json) {
        long retries = json.number("Config", "Healthcheck", "Retries");
        return json.text("State", "Status").equals("running")
                && json.object("State", "Health").numberOr(Long.MAX_VALUE, "FailingStreak")
                        < (retries > 0 ? retries : DEFAULT_RETRIES);
    }

    private static Health lastCheck(JsonObject json) {
        List<JsonObject> checks = json.objects("State", "Health", "Log");
        return !checks.isEmpty() && checks.getLast().number("ExitCode") == 0
                ? Health.HEALTHY
                : Health.STARTING;
    }
}
