package belt.http.swarm.node;

import belt.http.relay.LeaderForwarder;
import belt.http.server.Exchange;
import belt.http.server.PeerIdentity;
import belt.model.Deployment;
import belt.store.ChangeAuthor;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Finds out who asked for a change, and with which command, for the cluster's history.
final class Requester {
    private static final String MANAGER = "swarm-manager";
    private static final int MAX_LENGTH = 200;

    private Requester() {}

    /// @param hostname this node's name
    static ChangeAuthor of(Exchange exchange, String hostname) {
        return new ChangeAuthor(
                name(exchange, hostname),
                command(exchange),
                Optional.ofNullable(exchange.header(Deployment.HEADER))
                        .flatMap(Deployment::find)
                        .orElse(null));
    }

    private static String name(Exchange exchange, String hostname) {
        return switch (exchange.peer()) {
            case PeerIdentity.Certificate client when client.unit().equals(MANAGER) -> {
                String forwarded = decoded(exchange.header(LeaderForwarder.AUTHOR));
                yield forwarded.isEmpty() ? "a manager" : forwarded;
            }
            case PeerIdentity.Certificate client -> client.commonName();
            case PeerIdentity.LocalUser local -> local.user() + " on " + hostname;
            case PeerIdentity.Unknown _ -> "somebody on " + hostname;
        };
    }

    private static String command(Exchange exchange) {
        String command = decoded(exchange.header(LeaderForwarder.COMMAND));
        if (!command.isEmpty()) {
            return command;
        }
        String agent = exchange.header("User-Agent");
        String program = agent == null ? "" : agent.replaceFirst("[/ ].*", "") + ": ";
        return cut(program + exchange.method() + " " + exchange.path());
    }

    private static String decoded(@Nullable String header) {
        if (header == null) {
            return "";
        }
        try {
            return cut(URLDecoder.decode(header, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException _) {
            return "";
        }
    }

    private static String cut(String text) {
        return text.length() <= MAX_LENGTH ? text : text.substring(0, MAX_LENGTH) + "…";
    }
}
