package belt.provider.hetzner.testkit;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// An asynchronous action, which is running until `finished`.
///
/// @param server the id of its server; 0 for other resources
/// @param error the code with which it ends; empty for success
record FakeAction(
        long id, String command, long server, Instant started, Instant finished, String error) {
    Map<String, @Nullable Object> json(Instant now) {
        boolean running = now.isBefore(finished);
        return Documents.of(
                "id",
                id,
                "command",
                command,
                "status",
                running ? "running" : error.isEmpty() ? "success" : "error",
                "progress",
                running ? 0L : 100L,
                "started",
                Documents.time(started),
                "finished",
                running ? null : Documents.time(finished),
                "resources",
                server == 0 ? List.of() : List.of(Documents.of("id", server, "type", "server")),
                "error",
                running || error.isEmpty()
                        ? null
                        : Documents.of("code", error, "message", error.replace('_', ' ')));
    }
}
