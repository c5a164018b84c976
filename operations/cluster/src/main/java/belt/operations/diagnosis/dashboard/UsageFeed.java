package belt.operations.diagnosis.dashboard;

import belt.client.ClusterLoad;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.operations.access.api.Apis;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

/// Has the cluster measured again and again while a dashboard runs, and keeps the last hour. The monitor guards the fields that change.
public final class UsageFeed implements AutoCloseable {
    private static final Duration MIN_PERIOD = Duration.ofSeconds(4);

    /// A larger cluster is measured less often, which also limits the history to 360,000 points.
    private static final Duration PERIOD_PER_SUBJECT = Duration.ofMillis(10);

    /// A measurement that is later than this counts as failed.
    private static final Duration GRACE = Duration.ofSeconds(10);

    /// @param revision changes whenever the rest does
    /// @param problem why the load is empty; empty otherwise
    /// @param period the pause between two measurements
    public record Reading(long revision, ClusterLoad load, String problem, Duration period) {}

    private final InstantSource clock;
    private final UsageHistory history = new UsageHistory();
    private final Thread thread;
    private Reading reading = new Reading(1, ClusterLoad.NONE, "measuring", MIN_PERIOD);
    private Instant at;

    private UsageFeed(Apis apis, InstantSource clock) {
        this.clock = clock;
        this.at = clock.instant();
        this.thread = Thread.ofVirtual().name("dashboard usage").unstarted(() -> follow(apis));
    }

    public static UsageFeed start(Apis apis, InstantSource clock) {
        var feed = new UsageFeed(apis, clock);
        feed.thread.start();
        return feed;
    }

    private void follow(Apis apis) {
        try {
            Duration pause;
            do {
                try {
                    add(apis.manager().client().system().load());
                } catch (BeltException e) {
                    fail(String.valueOf(e.getMessage()));
                }
                pause = reading().period();
            } while (Deadline.in(pause).pause(pause));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt(); // closed
        }
    }

    private synchronized void add(ClusterLoad load) {
        at = clock.instant();
        history.add(load, at);
        Duration period =
                PERIOD_PER_SUBJECT.multipliedBy(
                        load.nodes().size()
                                + load.services().size()
                                + (long) load.volumes().size());
        reading =
                new Reading(
                        reading.revision() + 1,
                        load,
                        "",
                        period.compareTo(MIN_PERIOD) > 0 ? period : MIN_PERIOD);
    }

    private synchronized void fail(String problem) {
        reading = new Reading(reading.revision() + 1, ClusterLoad.NONE, problem, reading.period());
    }

    /// The latest measurement, unless the next one is overdue.
    public synchronized Reading reading() {
        if (reading.problem().isEmpty()
                && clock.instant().isAfter(at.plus(reading.period()).plus(GRACE))) {
            fail("the leader has sent no recent measurement");
        }
        return reading;
    }

    /// The oldest first.
    public synchronized List<UsageHistory.Point> history(UsageHistory.Subject subject) {
        return history.of(subject);
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
