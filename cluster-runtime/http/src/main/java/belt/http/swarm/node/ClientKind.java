package belt.http.swarm.node;

import belt.http.server.Exchange;
import java.util.Objects;

/// The program that sent a request. Followers and gateways forward the `User-Agent` header unchanged. It shows the intent of an update and
/// grants no rights.
public enum ClientKind {
    BELT,
    DOCKER_CLI,
    OTHER;

    public static ClientKind of(Exchange exchange) {
        String agent = Objects.requireNonNullElse(exchange.header("User-Agent"), "");
        return switch (agent.replaceFirst("[/ ].*", "")) {
            case "belt" -> BELT;
            case "Docker-Client" -> DOCKER_CLI;
            default -> OTHER;
        };
    }
}
