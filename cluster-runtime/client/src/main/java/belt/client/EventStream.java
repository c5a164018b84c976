package belt.client;

import belt.client.link.Connection;
import belt.core.BeltException;
import belt.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The cluster's events as they happen. Close it to stop.
public final class EventStream implements AutoCloseable {
    /// An event.
    ///
    /// @param type `node`, `service`, `task`, `network`, `secret`, `config`
    /// @param action `create`, `update`, `remove`; for tasks `start` or the state in which they ended
    /// @param attributes `name`, and changes as `x.old` and `x.new`
    /// @param document the API's whole object
    public record Event(
            Instant at,
            String type,
            String action,
            String id,
            Map<String, String> attributes,
            JsonObject document) {
        public Event {
            attributes = Map.copyOf(attributes);
        }

        /// Whether it is an event of one engine rather than of the cluster.
        public boolean local() {
            return document.text("scope").equals("local");
        }

        public String name() {
            return attributes.getOrDefault("name", id);
        }
    }

    /// Which events are asked for.
    ///
    /// @param since the time of the first past one; null for none
    /// @param until when the stream ends; null for never
    public record Span(@Nullable Instant since, @Nullable Instant until) {
        public static final Span FROM_NOW = new Span(null, null);

        /// As parts of a query, each with `&` in front.
        String query() {
            return part("since", since) + part("until", until);
        }

        private static String part(String name, @Nullable Instant at) {
            return at == null
                    ? ""
                    : String.format(
                            Locale.ROOT, "&%s=%d.%09d", name, at.getEpochSecond(), at.getNano());
        }
    }

    private final InputStream in;
    private final BufferedReader lines;
    private final String place;
    private final String completeSince;
    private volatile boolean closed;

    EventStream(Connection.Answer answer, String place) {
        this.in = answer.body();
        this.completeSince = answer.header("belt-events-since");
        this.lines = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
        this.place = place;
    }

    /// The time from which the manager has all events, if that is later than the one that was asked for.
    public Optional<Instant> findCompleteSince() {
        return completeSince.isEmpty()
                ? Optional.empty()
                : Optional.of(Instant.parse(completeSince));
    }

    /// The next event; empty at the end.
    ///
    /// @throws BeltException.Unreachable if the connection breaks
    public Optional<Event> next() {
        try {
            String line = lines.readLine();
            return line == null
                    ? Optional.empty()
                    : Optional.of(event(JsonObject.parse(line.getBytes(StandardCharsets.UTF_8))));
        } catch (IOException e) {
            if (closed) {
                return Optional.empty();
            }
            throw new BeltException.Unreachable(
                    ClientProblem.CONNECTION_LOST,
                    place + ": the connection was lost: " + e.getMessage(),
                    e);
        }
    }

    private static Event event(JsonObject event) {
        return new Event(
                Instant.EPOCH.plus(Duration.ofNanos(event.number("timeNano"))),
                event.text("Type"),
                event.text("Action"),
                event.text("Actor", "ID"),
                event.textMap("Actor", "Attributes"),
                event);
    }

    @Override
    public void close() {
        closed = true;
        try {
            in.close(); // closing the reader would wait for a thread that reads
        } catch (IOException _) {
            // the stream was about to end anyway
        }
    }
}
