package belt.operations.access.api;

import belt.client.link.Patience;
import belt.core.Deadline;
import belt.core.StopRequest;
import belt.operations.workspace.invocation.Reporter;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/// How long a command waits for nodes that are there but silent, and what it says meanwhile. Thread-safe.
public final class ApiWaits {
    /// A machine that accepts no connection in this time is off, or cut off.
    static final Duration CONNECT = Duration.ofSeconds(5);

    /// For a node that the command can do without: one that hangs must not hide the others.
    static final Duration STANDSTILL = Duration.ofMinutes(1);

    /// A shorter `--timeout` is meant for the cluster's work, not for one answer.
    private static final Duration MIN_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration BETWEEN_MESSAGES = Duration.ofSeconds(30);

    private final Duration timeout;
    private final Reporter out;
    private final StopRequest stop;
    private final Map<String, Deadline> said = new ConcurrentHashMap<>();

    public ApiWaits(Duration timeout, Reporter out, StopRequest stop) {
        this.timeout = timeout;
        this.out = out;
        this.stop = stop;
    }

    /// How long one of many nodes may take for a trivial request: 10 s with the default `--timeout`, and more with a longer one.
    Duration prompt() {
        return prompt(timeout);
    }

    static Duration prompt(Duration timeout) {
        return Duration.ofSeconds(
                Math.clamp(timeout.toMinutes(), MIN_TIMEOUT.toSeconds(), STANDSTILL.toSeconds()));
    }

    /// @param needed whether the command depends on this node
    /// @param wanted whether anybody still waits for the answer
    Patience of(String node, boolean needed, BooleanSupplier wanted) {
        return new Patience(
                CONNECT,
                silence -> wanted.getAsBoolean() && goesOn(node, needed, silence),
                timeout);
    }

    private boolean goesOn(String node, boolean needed, Duration silence) {
        if (silence.compareTo(MIN_TIMEOUT) < 0) {
            return true;
        }
        // an interrupted command still has to put things back
        boolean brief = !needed || stop.requested();
        if (silence.compareTo(timeout) >= 0 || (brief && silence.compareTo(STANDSTILL) >= 0)) {
            return false;
        }
        Deadline quiet = said.get(node);
        if (quiet == null || quiet.passed()) {
            said.put(node, Deadline.in(BETWEEN_MESSAGES));
            out.say(
                    "waiting for "
                            + node
                            + ": the node is up but has not responded for "
                            + silence.toSeconds()
                            + " s");
        }
        return true;
    }
}
