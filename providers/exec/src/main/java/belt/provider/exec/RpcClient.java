package belt.provider.exec;

import belt.core.Deadline;
import belt.core.json.Json;
import belt.core.json.JsonObject;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A connection to one running provider. Any number of threads may send requests at once; responses may come in any
/// order. The first error ends it for all of them.
///
/// It has three threads: one writes, so that a provider that does not read delays no time-out, one reads, one reads
/// stderr. They are platform threads because a blocking read of a pipe would pin a virtual thread's carrier.
final class RpcClient implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RpcClient.class);

    private final String provider;
    private final Link link;
    private final Limits limits;
    private final StderrTail stderr;
    private final AtomicLong ids = new AtomicLong();
    private final Map<Long, PendingRequest> pendingRequest = new ConcurrentHashMap<>();
    private final Set<Long> givenUp = ConcurrentHashMap.newKeySet();
    private final BlockingQueue<Optional<PendingRequest>> outgoing = new LinkedBlockingQueue<>();
    private volatile @Nullable Gone gone;
    private volatile boolean closing;

    RpcClient(String provider, Link link, Limits limits, StderrTail stderr) {
        this.provider = provider;
        this.link = link;
        this.limits = limits;
        this.stderr = stderr;
    }

    /// Starts the threads.
    RpcClient begin() {
        start("in", this::writeAll);
        start("out", this::readAll);
        start("err", () -> stderr.readAll(link.err()));
        return this;
    }

    private void start(String stream, Runnable work) {
        Thread.ofPlatform().daemon().name("provider-" + provider + "-" + stream).start(work);
    }

    /// Whether it is closed for new requests.
    boolean isOver() {
        return closing || gone != null;
    }

    Link link() {
        return link;
    }

    StderrTail stderr() {
        return stderr;
    }

    /// Sends a request and waits for the response.
    ///
    /// @param silence the longest time without a response or event for this request
    /// @throws Gone if the provider exits, hangs or violates the protocol
    Answer ask(Request request, Duration silence) throws InterruptedException, Gone {
        long id = ids.incrementAndGet();
        String line =
                Json.compact(
                        Map.of("id", id, "method", request.method(), "params", request.params()));
        var mine = new PendingRequest(request, line.getBytes(StandardCharsets.UTF_8));
        pendingRequest.put(id, mine);
        Gone before = gone;
        if (before != null || closing) {
            pendingRequest.remove(id);
            throw before != null ? before : new Gone("was closed", false, false);
        }
        outgoing.add(Optional.of(mine));
        try {
            return mine.await(
                    silence, () -> breakOff("was silent for " + silence.toSeconds() + " s", false));
        } catch (InterruptedException e) {
            givenUp.add(id);
            throw e;
        } finally {
            pendingRequest.remove(id);
        }
    }

    private void writeAll() {
        try (OutputStream in = link.in()) {
            for (Optional<PendingRequest> next = outgoing.take();
                    next.isPresent();
                    next = outgoing.take()) {
                next.get().sendTo(in);
            }
        } catch (IOException e) {
            LOG.debug(
                    "provider {} closed stdin: {}", provider, e.toString()); // the reader logs why
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void readAll() {
        try {
            var lines = new LineReader(link.out(), limits.lineBytes());
            for (byte[] line = lines.next(); line != null; line = lines.next()) {
                if (line.length > 0) {
                    take(Messages.parse("line", line));
                }
            }
            breakOff(howItEnded(), false);
        } catch (ProtocolException e) {
            breakOff(e.what(), true);
        } catch (IOException e) {
            breakOff("cannot be read: " + e.getMessage(), false);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            breakOff("was interrupted", false);
        } catch (
                RuntimeException
                        e) { // the thread's outermost frame: the receiver of the event failed
            LOG.error("an event of provider {} could not be processed", provider, e);
            breakOff("sent an event that could not be processed: " + e, false);
        }
    }

    private void take(JsonObject line) {
        if (!line.has("id")) {
            if (line.text("event").equals("log")) {
                LOG.info("provider {}: {}", provider, line.text("message"));
                return;
            }
            throw new ProtocolException("sent a line without an id that is not a log event");
        }
        long id = line.number("id");
        if (givenUp.contains(id)) {
            return; // the requesting thread was interrupted
        }
        PendingRequest asked = pendingRequest.get(id);
        if (asked == null) {
            throw new ProtocolException(
                    "answered request " + id + ", which was never sent or was already answered");
        }
        if (line.has("event")) {
            asked.hear(line);
        } else {
            Answer answer = Answer.of(line);
            pendingRequest.remove(id);
            asked.settle(answer, null);
        }
    }

    private String howItEnded() throws InterruptedException {
        if (!link.awaitEnd(Duration.ofSeconds(2))) {
            return "closed its output without exiting";
        }
        stderr.settle(); // ending the link closes the stream that its last lines are read from
        int code = link.exit().orElse(0);
        return code > 128 && code < 160
                ? "was killed by signal " + (code - 128)
                : "exited with code " + code;
    }

    private synchronized void breakOff(String what, boolean violation) {
        if (gone == null) {
            gone = new Gone(closing && !violation ? "was closed" : what, violation, false);
            if (!closing) {
                LOG.warn("provider {} {}", provider, what);
                link.end(true);
            }
            outgoing.add(Optional.empty());
        }
        Gone reason = gone;
        pendingRequest.values().forEach(each -> each.settle(null, reason));
    }

    /// Closes its input, which tells it to exit, once all requests are written.
    void closeInput() {
        closing = true;
        outgoing.add(Optional.empty());
    }

    /// Closes its input, and ends the process if it does not exit.
    @Override
    public void close() {
        boolean alreadyOver = isOver();
        closing = true;
        outgoing.add(Optional.empty());
        try {
            Deadline deadline = Deadline.in(limits.end());
            if (!alreadyOver && !link.awaitEnd(deadline.left())) {
                LOG.warn("provider {} did not end when its input was closed", provider);
                link.end(false);
                link.awaitEnd(Duration.ofSeconds(2));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            link.end(true);
        }
    }

    /// The connection ended before a response came.
    static final class Gone extends Exception {
        private static final long serialVersionUID = 1;
        private final boolean violation;
        private final boolean sent;

        Gone(String what, boolean violation, boolean sent) {
            super(what);
            this.violation = violation;
            this.sent = sent;
        }

        /// The same for one request.
        Gone of(boolean requestWasSent) {
            return new Gone(what(), violation, requestWasSent);
        }

        /// Whether the provider may have read the request.
        boolean wasSent() {
            return sent;
        }

        String what() {
            return String.valueOf(getMessage());
        }

        /// Whether it violated the protocol.
        boolean isProtocolError() {
            return violation;
        }
    }
}
