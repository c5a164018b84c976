package belt.operations.diagnosis.dashboard;

import belt.client.ClusterOverview;
import belt.client.EventStream;
import belt.client.EventStream.Event;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.operations.access.api.Apis;
import belt.operations.diagnosis.doctor.Diagnosis;
import belt.operations.diagnosis.doctor.Examination;
import belt.operations.workspace.invocation.Limits;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Keeps a {@link Board} up to date: reads the overview again and again, follows the events, and has the paths between
/// nodes probed. Another manager is asked when one does not answer. The lock guards the fields below it.
public final class BoardFeed implements AutoCloseable {
    private static final Duration PERIOD = Duration.ofSeconds(2);
    private static final Duration PERIOD_OF_MANY = Duration.ofSeconds(5);
    private static final int MANY = 1_000;

    /// A manager that hangs or is cut off sends no error, so the board is stale once an overview is this late.
    private static final Duration OVERDUE = Duration.ofSeconds(4);

    private static final Duration BETWEEN_EXAMINATIONS = Duration.ofSeconds(20);

    /// So many nodes are examined at once; in a larger cluster always others.
    private static final int EXAMINED = 30;

    private static final int EVENTS = 200;

    /// Managers date an event that is not in their log a little differently.
    private static final Duration SAME_EVENT = Duration.ofSeconds(1);

    private static final Map<String, List<String>> FILTERS =
            Map.of(
                    "type", List.of("node", "service", "task", "network", "secret", "config"),
                    "event",
                            List.of(
                                    "create",
                                    "update",
                                    "remove",
                                    "failed",
                                    "rejected",
                                    "orphaned"));

    private final ClusterState cluster;
    private final Apis apis;
    private final Examination examination;
    private final InstantSource clock;
    private final Limits limits;

    private final List<Thread> threads = new ArrayList<>();

    private final CountDownLatch examinedOnce = new CountDownLatch(1);
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final List<Event> events = new ArrayList<>();
    private ClusterOverview overview;
    private Instant at;
    private @Nullable Diagnosis diagnosis;
    private String outage = "";
    private long revision = 1;

    private BoardFeed(
            ClusterState cluster,
            Apis apis,
            Examination examination,
            InstantSource clock,
            Limits limits,
            ClusterOverview overview) {
        this.cluster = cluster;
        this.apis = apis;
        this.examination = examination;
        this.clock = clock;
        this.limits = limits;

        this.overview = overview;
        this.at = clock.instant();
    }

    /// Keeps the board up to date, starting from the given overview.
    public static BoardFeed start(
            ClusterState cluster,
            Apis apis,
            Examination examination,
            InstantSource clock,
            Limits limits,
            ClusterOverview first) {
        var feed = new BoardFeed(cluster, apis, examination, clock, limits, first);
        feed.begin("overview", feed::readOverviews);
        feed.begin("events", feed::followEvents);
        feed.begin("paths", feed::examinePaths);
        return feed;
    }

    private interface Work {
        void run() throws InterruptedException;
    }

    private void begin(String name, Work work) {
        threads.add(
                Thread.ofVirtual()
                        .name("dashboard " + name)
                        .start(() -> {
                            try {
                                work.run();
                            } catch (InterruptedException _) {
                                Thread.currentThread().interrupt(); // closed
                            }
                        }));
    }

    /// What is known now.
    public Board board() {
        lock.lock();
        try {
            if (outage.isEmpty()
                    && clock.instant().isAfter(at.plus(period(overview)).plus(OVERDUE))) {
                change(() -> outage = Board.LATE);
            }
            return new Board(
                    cluster.name(), revision, at, overview, List.copyOf(events), diagnosis, outage);
        } finally {
            lock.unlock();
        }
    }

    /// What is known once the paths have been probed, for those who look only once.
    public Board examinedBoard() throws InterruptedException {
        var _ = examinedOnce.await(limits.timeout().toSeconds(), TimeUnit.SECONDS);
        return board();
    }

    /// Waits until there is something new.
    ///
    /// @param known the revision that the caller has
    /// @param limit how long to wait
    /// @return what is known then
    public Board newerThan(long known, Duration limit) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            long left = limit.toNanos();
            while (revision <= known && left > 0) {
                left = changed.awaitNanos(left);
            }
        } finally {
            lock.unlock();
        }
        return board();
    }

    private void change(Runnable change) {
        lock.lock();
        try {
            change.run();
            revision++;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private static Duration period(ClusterOverview overview) {
        return overview.nodes().size() > MANY ? PERIOD_OF_MANY : PERIOD;
    }

    private void readOverviews() throws InterruptedException {
        Duration pause = PERIOD;
        while (Deadline.in(pause).pause(pause)) {
            try {
                ClusterOverview read = apis.manager().client().system().overview();
                pause = period(read);
                change(() -> {
                    overview = read;
                    at = clock.instant();
                    outage = "";
                });
            } catch (BeltException e) {
                change(() -> outage = String.valueOf(e.getMessage()));
            }
        }
    }

    /// An interrupt closes the socket from which a virtual thread reads.
    private void followEvents() throws InterruptedException {
        do {
            List<Event> known = board().events();
            Instant since =
                    known.isEmpty()
                            ? clock.instant().minus(Duration.ofHours(1))
                            : known.getFirst().at().minus(SAME_EVENT);
            try {
                new EventFeed(apis)
                        .follow(FILTERS, new EventStream.Span(since, null), _ -> {}, this::add);
            } catch (BeltException _) {
                // another manager is asked next; the overview tells if none answers
            }
        } while (Deadline.in(PERIOD).pause(PERIOD));
    }

    private void add(Event event) {
        if (!EventText.tells(event)) {
            return;
        }
        change(() -> {
            if (events.stream().noneMatch(each -> isSame(each, event))) {
                events.addFirst(event);
                events.sort(Comparator.comparing(Event::at).reversed());
            }
            if (events.size() > EVENTS) {
                events.removeLast();
            }
        });
    }

    private static boolean isSame(Event one, Event other) {
        return one.id().equals(other.id())
                && one.action().equals(other.action())
                && one.attributes().equals(other.attributes())
                && Duration.between(one.at(), other.at()).abs().compareTo(SAME_EVENT) < 0;
    }

    private void examinePaths() throws InterruptedException {
        do {
            List<Machine> machines = examined();
            if (machines.size() > 1) {
                try {
                    Diagnosis now = examination.ofPaths().run(machines);
                    change(() -> diagnosis = now);
                } catch (BeltException.Unreachable _) {
                    change(() -> diagnosis = null); // what was found before may be over
                } catch (BeltException _) {
                    // somebody else examines them now
                }
            }
            examinedOnce.countDown();
        } while (Deadline.in(BETWEEN_EXAMINATIONS).pause(BETWEEN_EXAMINATIONS));
    }

    private List<Machine> examined() {
        List<Machine> all =
                new ArrayList<>(
                        cluster.inventory().machines().stream()
                                .filter(each -> !each.addresses().isEmpty())
                                .toList());
        if (all.size() > EXAMINED) {
            Collections.shuffle(all);
            return all.subList(0, EXAMINED);
        }
        return all;
    }

    @Override
    public void close() {
        threads.forEach(Thread::interrupt);
    }
}
