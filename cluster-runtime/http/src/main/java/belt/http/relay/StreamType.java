package belt.http.relay;

import belt.http.server.ApiVersion;
import belt.http.server.Exchange;
import java.io.IOException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The Content-Type of a container's output. Since API 1.42 it tells whether stdout and stderr are framed or a
/// terminal's raw bytes; an older engine does not tell, so the container is inspected for a terminal.
final class StreamType {
    private static final String RAW = "application/vnd.docker.raw-stream";
    private static final String MULTIPLEXED = "application/vnd.docker.multiplexed-stream";
    private static final int SINCE = 42;

    private static final Pattern LOGS = Pattern.compile("(/containers/[^/]+)/logs");
    private static final Pattern ATTACH = Pattern.compile("(/containers/[^/]+)/attach");
    private static final Pattern EXEC = Pattern.compile("(/exec/[^/]+)/start");

    private StreamType() {}

    /// The type that the client expects and the engine does not send; empty if the engine's type is right.
    static Optional<String> of(Exchange exchange, Engine engine, ApiVersion known)
            throws IOException {
        if (!known.before(SINCE) || exchange.version().before(SINCE)) {
            return Optional.empty();
        }
        if (exchange.method().equals("GET")) {
            return terminal(LOGS, exchange, engine, "Config", "Tty");
        }
        if (!exchange.method().equals("POST") || exchange.header("Upgrade") == null) {
            return Optional.empty(); // without an upgrade every engine sends the raw type
        }
        Optional<String> attached = terminal(ATTACH, exchange, engine, "Config", "Tty");
        return attached.isPresent()
                ? attached
                : terminal(EXEC, exchange, engine, "ProcessConfig", "tty");
    }

    /// Determines the type by inspecting the path's container for a terminal.
    private static Optional<String> terminal(
            Pattern path, Exchange exchange, Engine engine, String part, String member)
            throws IOException {
        Matcher match = path.matcher(exchange.path());
        if (!match.matches()) {
            return Optional.empty();
        }
        Engine.Answer answer = engine.get(match.group(1) + "/json");
        if (answer.status() != 200
                || !(answer.json().find(part, member) instanceof Boolean terminal)) {
            return Optional.empty(); // the engine reports the error itself
        }
        return Optional.of(terminal ? RAW : MULTIPLEXED);
    }
}
