package belt.raft.pace;

import belt.core.BeltException;
import belt.core.Loop;
import belt.model.NodeId;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Ends the term of a leader that gets no further, because its heartbeats keep the others from a new election, and lets
/// the others go first until it works again. It also finds the followers that answer but store nothing.
/// docs/design/raft.md has the rules.
///
/// Time is counted in checks, so a process that was frozen or starved does not find itself late. Its own thread changes
/// the state.
public final class StalledLeader implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StalledLeader.class);

    /// Longer than a follower needs for its first answer on a busy machine.
    static final int TIMEOUT_SECONDS = 15;

    /// Shorter, because the followers prove that the entry can be stored.
    static final int DISK_SECONDS = 8;

    /// An idle leader writes an empty entry this often, which tests every manager's disk.
    static final int PROBE_SECONDS = 15;

    /// A stall is over after this time without a long wait, which includes a probe.
    static final int CALM_SECONDS = 20;

    private static final int STEP_DOWN_ATTEMPTS = 3;

    public enum Role {
        FOLLOWER,
        /// Its first entry is not applied yet, or its listener has not been told.
        ELECTED,
        LEADER
    }

    /// Indexes of this manager's log.
    ///
    /// @param appended the last entry in memory
    /// @param flushed the last entry on the disk
    public record Log(long appended, long flushed, long committed, long applied) {}

    /// @param snapshotting whether a snapshot is being written or loaded, during which nothing is applied
    /// @param voters the size of the group
    /// @param followers the voters that answer this leader, each with the last entry on its disk
    public record Position(
            long term,
            Role role,
            Log log,
            boolean snapshotting,
            int voters,
            Map<NodeId, Long> followers) {}

    /// The manager that is watched.
    public interface Manager {
        Position position();

        /// Appends an empty entry. Does not block.
        void probe();

        /// Whether this manager waits longer than the others before it starts an election.
        void holdBack(boolean unfit);

        /// @throws BeltException if that failed or took too long
        void stepDown();

        /// Fails the manager, which ends its process.
        void abandon(String why);
    }

    /// How long one thing has been waited for.
    private static final class Wait {
        private long mark = Long.MIN_VALUE;
        private int seconds;
        private int calmLeft;
        private boolean overdue;

        void count(boolean waiting, int limit) {
            seconds = waiting ? seconds + 1 : 0;
            overdue = seconds >= limit;
            boolean lasts = overdue || (calmLeft > 0 && seconds > limit / 2);
            calmLeft = lasts ? CALM_SECONDS : Math.max(0, calmLeft - 1);
        }

        /// Counts while an index that should move stands still.
        void count(long index, boolean behind, int limit) {
            count(behind && index == mark, limit);
            mark = index;
        }

        boolean isStalled() {
            return calmLeft > 0;
        }
    }

    private final Manager manager;
    private final Slowness slowness;
    private final Loop loop = new Loop("Raft progress", LOG::warn);
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Wait disk = new Wait();
    private final Wait outrun = new Wait(); // by a quorum of the others
    private final Wait apply = new Wait();
    private final Wait start = new Wait();
    private final Wait idle = new Wait();
    private final Map<NodeId, Wait> followers = new HashMap<>();
    private long term = -1;
    private int attempts;
    private boolean afterSnapshot;
    private volatile String stall = "";
    private volatile String hindrance = "";
    private volatile Set<NodeId> stalledFollowers = Set.of();

    public StalledLeader(Manager manager, Slowness slowness) {
        this.manager = manager;
        this.slowness = slowness;
    }

    /// Checks every second until it is closed. Virtual threads may have no carrier while a disk hangs.
    public void start() {
        Thread.ofPlatform().daemon().name("raft-progress").start(this::run);
    }

    private void run() {
        try {
            while (!closed.await(1, TimeUnit.SECONDS)) {
                loop.attempt(this::check);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    public Loop loop() {
        return loop;
    }

    /// What is wrong with this manager's own log.
    public Optional<String> findStall() {
        return Optional.of(stall).filter(text -> !text.isEmpty());
    }

    /// The followers that answer this leader but store no entries.
    public Set<NodeId> stalledFollowers() {
        return stalledFollowers;
    }

    /// @param why what keeps this manager from leading although its log works; empty if nothing does
    public void hinder(String why) {
        hindrance = why;
    }

    @Override
    public void close() {
        closed.countDown();
    }

    void check() {
        Position now = manager.position();
        if (now.term() != term || now.role() == Role.FOLLOWER) {
            term = now.term();
            attempts = 0;
            start.count(false, TIMEOUT_SECONDS);
            followers.clear();
        }
        count(now);
        String before = stall;
        stall =
                disk.isStalled()
                        ? "writing an entry takes longer than " + DISK_SECONDS + " s"
                        : apply.isStalled() ? "stored entries are not being applied" : "";
        manager.holdBack(!stall.isEmpty() || !hindrance.isEmpty());
        Optional<String> reason = now.role() == Role.FOLLOWER ? Optional.empty() : findReason(now);
        if (reason.isPresent()) {
            stepDown(reason.get(), now);
        } else if (idle.overdue) {
            idle.count(false, PROBE_SECONDS);
            manager.probe();
        }
        if (!stall.equals(before)) {
            LOG.warn("the Raft log {}", stall.isEmpty() ? "works again" : "is stalled: " + stall);
        }
    }

    private void count(Position now) {
        Log log = now.log();
        int timeout = TIMEOUT_SECONDS * slowness.factor();

        // the age of one entry: a disk that finishes a write now and then is too slow as well
        boolean unwritten = log.flushed() < Math.min(disk.mark, log.appended());
        int limit = DISK_SECONDS * Math.min(2, slowness.factor());
        disk.count(unwritten, limit);
        if (!unwritten) {
            disk.mark = log.appended();
        }
        long ahead = now.followers().values().stream().filter(each -> each >= disk.mark).count();
        outrun.count(unwritten && ahead > now.voters() / 2, limit / 2);

        boolean leads = now.role() == Role.LEADER;
        long due = leads ? Math.max(log.committed(), committable(now)) : log.committed();
        // Ratis purges the log between a snapshot and the next entry
        afterSnapshot =
                now.snapshotting()
                        || (afterSnapshot && log.applied() == apply.mark && log.applied() < due);
        apply.count(log.applied(), log.applied() < due, afterSnapshot ? 4 * timeout : timeout);
        start.count(log.committed() + log.applied(), now.role() == Role.ELECTED, timeout);
        idle.count(log.appended(), leads && now.voters() > 1, PROBE_SECONDS);

        followers.keySet().retainAll(now.followers().keySet());
        now.followers()
                .forEach((id, stored) ->
                        followers
                                .computeIfAbsent(id, _ -> new Wait())
                                .count(stored, stored < log.flushed(), timeout));
        stalledFollowers =
                followers.entrySet().stream()
                        .filter(each -> each.getValue().isStalled())
                        .map(Map.Entry::getKey)
                        .collect(Collectors.toUnmodifiableSet());
    }

    /// The last entry that a majority has, including this leader.
    private static long committable(Position now) {
        long own = now.log().flushed();
        return Stream.concat(Stream.of(own), now.followers().values().stream())
                .sorted(Comparator.reverseOrder())
                .skip(now.voters() / 2)
                .findFirst()
                .map(index -> Math.min(index, own))
                .orElse(-1L);
    }

    /// Why another manager would do better.
    private Optional<String> findReason(Position now) {
        if (disk.overdue && outrun.overdue) {
            return Optional.of("the other managers have stored what this disk has not");
        }
        boolean successor = now.followers().size() > stalledFollowers.size();
        if (successor && apply.overdue) {
            return Optional.of("stored entries are not being applied");
        }
        if (successor && !hindrance.isEmpty()) {
            return Optional.of(hindrance);
        }
        return start.overdue ? Optional.of("elected, but no progress") : Optional.empty();
    }

    /// Logs last, because that may need the disk that hangs.
    private void stepDown(String why, Position now) {
        if (++attempts > STEP_DOWN_ATTEMPTS) {
            manager.abandon("this leader cannot step down: " + why);
            return;
        }
        try {
            manager.stepDown();
            LOG.warn("stepped down in term {} at {}: {}", now.term(), now.log(), why);
        } catch (BeltException e) {
            LOG.warn("stepping down at {} failed ({}): {}", now.log(), why, e.getMessage());
        }
        logThreads();
    }

    /// Where the threads wait on which a leader depends.
    private static void logThreads() {
        Thread.getAllStackTraces()
                .forEach((thread, frames) -> {
                    if (thread.getName()
                            .matches(
                                    "raft-events|.*(StateMachineUpdater|LogAppender|LogWorker).*")) {
                        LOG.warn(
                                "{} is at {}",
                                thread.getName(),
                                Arrays.stream(frames).limit(12).toList());
                    }
                });
    }
}
