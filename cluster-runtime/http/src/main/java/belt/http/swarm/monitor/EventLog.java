package belt.http.swarm.monitor;

import belt.core.Deadline;
import belt.core.Loop;
import belt.core.LoopWork;
import belt.http.swarm.node.InfoApi;
import belt.http.swarm.node.LocalNode;
import belt.model.Cluster;
import belt.model.group.GroupLabels;
import belt.store.Change;
import belt.store.Store;
import belt.store.View;
import belt.store.Watch;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The latest events of the cluster, for clients that ask with `since`. Every manager keeps its own in memory. Tasks are
/// left out: one deployment would push out everything else. The monitor guards entries and watch; it is taken after the store's
/// lock.
public final class EventLog implements LoopWork {
    private static final Logger LOG = LoggerFactory.getLogger(EventLog.class);
    private static final int KEPT = 1_000;
    private static final int KEPT_DECISIONS = 200;

    /// An event that is not in the log is stamped up to this much after it happened.
    static final Duration PERIOD = Duration.ofMillis(250);

    /// How often a cluster member without events checks whether its role has changed.
    private static final Duration IDLE_PERIOD = Duration.ofSeconds(1);

    /// A log that begins so soon after the cluster counts as complete.
    private static final Duration FOUNDING = Duration.ofMinutes(1);

    /// An event and when it happened.
    record Entry(Instant at, ClusterEvent event) {}

    private final Loop loop = new Loop("event log", LOG::warn);
    private final LocalNode local;
    private final InstantSource clock;
    private final Deque<Entry> entries = new ArrayDeque<>();
    private @Nullable Watch watch;
    private @Nullable Store followed;
    private Instant completeSince = Instant.EPOCH;
    private Instant begun = Instant.EPOCH;

    public EventLog(LocalNode local, InstantSource clock) {
        this.local = local;
        this.clock = clock;
    }

    @Override
    public Loop loop() {
        return loop;
    }

    /// Collects events until the thread is interrupted.
    @Override
    public void run() {
        try {
            while (true) {
                boolean done =
                        loop.attempt(() -> {
                            refresh();
                            awaitWork();
                        });
                if (!done) {
                    Deadline.in(IDLE_PERIOD).pause(IDLE_PERIOD);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            replace(null);
        }
    }

    private void awaitWork() throws InterruptedException {
        Watch current;
        synchronized (this) {
            current = watch;
        }
        boolean worker = current == null && local.standing() instanceof LocalNode.Standing.Worker;
        Deadline earliest = Deadline.in(worker ? IDLE_PERIOD : PERIOD);
        if (current != null) {
            current.awaitChanges(IDLE_PERIOD);
        }
        earliest.pause(IDLE_PERIOD);
    }

    /// Takes up what has happened since the last call. For one thread.
    void refresh() {
        LocalNode.Standing standing = local.standing();
        Store store = InfoApi.store(standing).orElse(null);
        if (!Objects.equals(store, followed)) {
            followed = store;
            replace(store == null ? null : store.watch(this::begin, ClusterEvent.kinds(false)));
        }
        if (store != null) {
            store.read(view -> collect(view, standing instanceof LocalNode.Standing.Leading));
        }
    }

    private synchronized void begin(View view) {
        Instant now = clock.instant();
        Cluster cluster = view.cluster();
        boolean founded = cluster == null || cluster.meta().createdAt().plus(FOUNDING).isAfter(now);
        completeSince = founded ? Instant.EPOCH : now;
        begun = now;
    }

    private void replace(@Nullable Watch next) {
        Watch before;
        synchronized (this) {
            before = watch;
            watch = next;
            entries.clear();
        }
        if (before != null) {
            before.close();
        }
    }

    /// @return how many events are kept
    private synchronized int collect(View view, boolean leading) {
        List<Watch.Commit> commits = watch == null ? null : watch.pollCommits();
        for (Watch.Commit commit : commits == null ? List.<Watch.Commit>of() : commits) {
            Instant at = Objects.requireNonNullElseGet(commit.at(), clock::instant);
            for (Change change : commit.changes()) {
                ClusterEvent.of(change, view, leading)
                        .ifPresent(event -> entries.add(new Entry(at, event)));
                if (entries.size() > KEPT) {
                    dropOldest();
                }
            }
        }
        return entries.size();
    }

    /// A decision about thousands of nodes outlasts their events.
    private void dropOldest() {
        Iterator<Entry> oldest = entries.iterator();
        for (int i = 0; i < KEPT_DECISIONS; i++) {
            Entry entry = oldest.next();
            if (!entry.event().type().equals(GroupLabels.EVENT)) {
                oldest.remove();
                forget(entry);
                return;
            }
        }
        forget(entries.remove());
    }

    /// A decision may be older than what was dropped before it.
    private void forget(Entry entry) {
        completeSince = entry.at().isAfter(completeSince) ? entry.at() : completeSince;
    }

    /// Earlier events may be missing: they were pushed out, or this manager has not seen them.
    synchronized Instant completeSince() {
        return completeSince;
    }

    /// When this manager began to follow the cluster. It applies earlier entries only to catch up.
    synchronized Instant begun() {
        return begun.isAfter(clock.instant()) ? Instant.EPOCH : begun; // the clock was set back
    }

    /// All events up to the state of the view, the oldest first.
    synchronized List<Entry> upTo(View view, boolean leading) {
        collect(view, leading);
        return List.copyOf(entries);
    }
}
