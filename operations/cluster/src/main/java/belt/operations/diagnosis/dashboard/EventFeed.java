package belt.operations.diagnosis.dashboard;

import belt.client.ClusterClient;
import belt.client.EventStream;
import belt.client.EventStream.Event;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.operations.access.api.Apis;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// The events of one manager. One that is cut off would only be silent, so it is asked again and again meanwhile.
public final class EventFeed {
    private static final Duration PERIOD = Duration.ofSeconds(3);

    private final Apis apis;
    private final Apis.Reached manager;
    private volatile boolean lost;

    /// @param apis one that skips a node that hangs
    /// @throws BeltException if no manager answers
    public EventFeed(Apis apis) throws InterruptedException {
        this.apis = apis;
        this.manager = apis.manager();
    }

    public String manager() {
        return manager.machine().name();
    }

    /// Passes events on until the manager ends them.
    ///
    /// @param gap is told from when on the manager has all events, if earlier ones were asked for
    /// @return false if the manager was lost instead
    public boolean follow(
            Map<String, List<String>> filters,
            EventStream.Span span,
            Consumer<Instant> gap,
            Consumer<Event> each) {
        try (EventStream stream = manager.client().system().events(filters, span)) {
            stream.findCompleteSince().ifPresent(gap);
            Thread watchdog = Thread.ofVirtual().name("events watchdog").start(() -> watch(stream));
            try {
                for (var event = stream.next(); event.isPresent(); event = stream.next()) {
                    event.filter(EventFeed::isNews).ifPresent(each);
                }
                return !lost;
            } catch (BeltException.Unreachable _) {
                return false;
            } finally {
                watchdog.interrupt();
            }
        }
    }

    /// The manager's own engine makes and removes its part of a network as tasks come and go.
    private static boolean isNews(Event event) {
        return !(event.type().equals("network") && event.local());
    }

    private void watch(EventStream stream) {
        try {
            while (!lost) {
                Deadline.in(PERIOD).pause(PERIOD);
                lost = isCutOff();
            }
            stream.close();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt(); // the events have ended
        }
    }

    private boolean isCutOff() throws InterruptedException {
        try {
            ClusterClient.Standing now = manager.client().ping();
            return !now.manager() || now.leaderless() && !apis.manager().standing().leaderless();
        } catch (BeltException _) {
            return true;
        }
    }
}
