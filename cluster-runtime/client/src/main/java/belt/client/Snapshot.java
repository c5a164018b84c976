package belt.client;

import belt.client.link.Patience;
import belt.core.Deadline;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The state that a command reads once, in one round trip. Between {@link #begin} and {@link #end}, the named reads are sent together with
/// the ping that finds a manager, and their responses serve every identical request to that manager. The reads are consecutive, not atomic.
///
/// All clients of a command share one, and a change through any of them ends it. Thread-safe: the object's lock guards all state, and is held
/// while the responses are received.
public final class Snapshot implements AutoCloseable {
    static final String PING = "/_ping";

    /// Limits how long a loop that nobody has told the snapshot about can see the same state.
    private static final Duration MAX_AGE = Duration.ofSeconds(15);

    /// One period between a beginning and an end.
    private static final class Period {
        final List<String> targets;
        final Map<String, Wire.Reply> replies = new HashMap<>();
        final Deadline expiry = Deadline.in(MAX_AGE);

        /// The manager's; empty until one is found.
        String place = "";

        /// Has the responses that follow the ping's, until they are needed.
        @Nullable Pipeline unread;

        Period(List<String> targets) {
            this.targets = targets;
        }
    }

    private @Nullable Period period;

    /// Discards earlier responses. Nothing is sent yet.
    public synchronized void begin(List<Read> reads) {
        end();
        period =
                new Period(
                        Stream.concat(Stream.of(PING), reads.stream().map(Read::target))
                                .distinct()
                                .toList());
    }

    /// From now on, every request is sent.
    public synchronized void end() {
        if (period != null && period.unread != null) {
            period.unread.close();
        }
        period = null;
    }

    /// Returns as soon as the ping itself is answered, so that the reads do not delay the search for a manager.
    ///
    /// @param decides whether the response is that of a manager with a leader
    /// @return empty if the caller has to send the ping
    Optional<Wire.Reply> ping(Wire wire, Patience patience, Predicate<Wire.Reply> decides) {
        Period begun;
        synchronized (this) {
            begun = current();
            if (begun == null) {
                return Optional.empty();
            }
            if (!begun.place.isEmpty()) {
                return Optional.ofNullable(begun.replies.get(PING))
                        .filter(_ -> begun.place.equals(wire.place()));
            }
        }
        var pipeline = new Pipeline(wire, begun.targets, Wire.COMPRESSED);
        boolean kept = false;
        try {
            Wire.Reply reply = pipeline.next(patience).orThrow(wire.place());
            kept = decides.test(reply) && keep(begun, wire.place(), reply, pipeline);
            return Optional.of(reply);
        } finally {
            if (!kept) {
                pipeline.close();
            }
        }
    }

    private synchronized boolean keep(Period begun, String place, Wire.Reply ping, Pipeline rest) {
        if (period != begun || !begun.place.isEmpty()) {
            return false;
        }
        begun.place = place;
        begun.replies.put(PING, ping);
        begun.unread = rest;
        return true;
    }

    /// The response to a `GET`, which may be an error; empty if the caller has to send the request.
    synchronized Optional<Wire.Reply> find(Wire wire, String target) {
        Period now = current();
        if (now == null || !now.place.equals(wire.place())) {
            return Optional.empty();
        }
        if (now.unread != null) {
            receive(now, now.unread, wire);
        }
        return Optional.ofNullable(now.replies.get(target));
    }

    private void receive(Period now, Pipeline unread, Wire wire) {
        boolean complete = false;
        try (unread) {
            now.unread = null;
            for (String target : now.targets.subList(1, now.targets.size())) {
                Wire.Reply reply = unread.next(wire.patience());
                if (reply.status() < 500) {
                    now.replies.put(target, reply);
                } else if (ApiFailure.cannotDecide(reply.status(), reply.body())) {
                    return; // Ordinary requests find another manager, or report the cause.
                }
            }
            complete = true;
            wire.noteResponse();
        } finally {
            if (!complete) {
                end();
            }
        }
    }

    private @Nullable Period current() {
        if (period != null && period.expiry.passed()) {
            end();
        }
        return period;
    }

    @Override
    public void close() {
        end();
    }
}
