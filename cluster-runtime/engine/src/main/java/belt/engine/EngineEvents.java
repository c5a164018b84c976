package belt.engine;

import belt.core.Backoff;
import belt.core.BeltException;
import belt.core.Loop;
import belt.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One event stream for a whole node, on one virtual thread, reopened whenever it breaks: so there is no connection per
/// container. The listener has to inspect the containers for events missed meanwhile.
public final class EngineEvents implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EngineEvents.class);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(50);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(2);

    /// Receives events on the stream's own thread: it must not wait for the engine.
    public interface Listener {
        /// The stream is open (again): new events arrive, earlier ones are lost.
        void connected();

        void event(EngineEvent event);

        /// The stream broke; the engine may be restarting.
        void disconnected(BeltException why);
    }

    private final EngineApi api;
    private final Listener listener;
    private final Thread thread;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition ended = lock.newCondition();
    private boolean closed;

    EngineEvents(EngineApi api, String filter, String value, Listener listener) {
        this.api = api;
        this.listener = listener;
        this.thread =
                Thread.ofVirtual()
                        .name("engine-events")
                        .start(Loop.vital(() -> run(path(filter, value))));
    }

    private static String path(String filter, String value) {
        JsonObject filters =
                JsonObject.of(Map.of("type", List.of("container"), filter, List.of(value)));
        return "/events?filters=" + EngineApi.encode(filters.toString());
    }

    private void run(String path) {
        var backoff = new Backoff(FIRST_PAUSE, MAX_PAUSE);
        try {
            while (!isClosed()) {
                try (EngineApi.Stream stream = api.stream("GET", path, Map.of())) {
                    backoff.reset();
                    listener.connected();
                    read(stream);
                    listener.disconnected(lost("the engine closed its event stream"));
                } catch (BeltException e) {
                    listener.disconnected(e);
                } catch (IOException | RuntimeException | OutOfMemoryError e) {
                    listener.disconnected(lost(String.valueOf(e.getMessage())));
                }
                waitFor(backoff.next());
            }
        } catch (InterruptedException e) {
            LOG.debug("closed the stream of engine events");
        }
    }

    private static BeltException lost(String why) {
        return new BeltException.Unreachable(
                EngineProblem.UNREACHABLE, "the engine's events stopped: " + why);
    }

    private void read(EngineApi.Stream stream) throws IOException {
        var lines =
                new BufferedReader(new InputStreamReader(stream.body(), StandardCharsets.UTF_8));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.isBlank()) {
                continue;
            }
            listener.event(EngineReplies.event(JsonObject.parse(line)));
        }
    }

    private boolean isClosed() {
        lock.lock();
        try {
            return closed;
        } finally {
            lock.unlock();
        }
    }

    private void waitFor(Duration pause) throws InterruptedException {
        lock.lock();
        try {
            long left = pause.toNanos();
            while (!closed && left > 0) {
                left = ended.awaitNanos(left);
            }
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
            ended.signalAll();
        } finally {
            lock.unlock();
        }
        thread.interrupt();
    }
}
