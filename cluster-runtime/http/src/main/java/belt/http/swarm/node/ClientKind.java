package belt.http.swarm.node;

import belt.http.server.Exchange;
import java.util.Objects;

/// The program that sent a request. Followers and gateways forward the `User-Agent` header unchanged. It shows the intent of an update and
/// grants no rights.
public enum ClientKind {
    BELT,
    /// A version of belt from before default claims, which sends no version.
    OLDER_BELT,
    DOCKER_CLI,
    OTHER;

    public static ClientKind of(Exchange exchange) {
        String agent = Objects.requireNonNullElse(exchange.header("User-Agent"), "");
        return switch (agent.replaceFirst("[/ ].*", "")) {
            case "belt" -> agent.equals("belt") ? OLDER_BELT : BELT;
            case "Docker-Client" -> DOCKER_CLI;
            default -> OTHER;
        };
    }

    public boolean isBelt() {
        return this == BELT || this == OLDER_BELT;
    }
}
