package belt.operations.access.mirror;

import belt.client.ClusterClient;
import belt.client.link.Patience;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;

/// Brings what other operators did into a folder, for a command that does not take the {@link ClusterLock} or looks before it does. A
/// folder that is not shared asks nobody.
public final class FolderRefresh {
    private static final Patience BRIEF = Patience.of(Duration.ofSeconds(1), Duration.ofSeconds(2));

    /// After a wait in vain, commands do not ask for so long.
    private static final Duration SILENCE = Duration.ofMinutes(1);

    private static final Duration NOTICEABLE = Duration.ofMillis(900);
    private static final String SILENT_SINCE = "managers-silent";

    private final ClusterState cluster;
    private final Supplier<ManagerFinder> finder;
    private final InstantSource clock;
    private final Reporter out;

    public FolderRefresh(
            ClusterState cluster,
            Supplier<ManagerFinder> finder,
            InstantSource clock,
            Reporter out) {
        this.cluster = cluster;
        this.finder = finder;
        this.clock = clock;
        this.out = out;
    }

    /// Never fails: the folder stays as it is if no manager answers, another command is at work in it, or only a plan is asked for.
    public void run() throws InterruptedException {
        if (!cluster.isShared()) {
            return;
        }
        finder.get().enableBorrowing();
        Instant now = clock.instant();
        try {
            if (!cluster.access().writes() || isSilent(cluster, now)) {
                return;
            }
            Deadline noticeable = Deadline.in(NOTICEABLE);
            Optional<ClusterClient> manager = finder.get().find(BRIEF);
            if (manager.isPresent()) {
                pull(manager.get());
            } else if (noticeable.passed()) {
                cluster.write(SILENT_SINCE, now.getEpochSecond() + "\n");
            }
        } catch (BeltException e) {
            out.detail("cannot refresh the cluster directory: " + e.getMessage());
        }
    }

    /// Whether other operators may have changed machines, and {@link #run} could not ask.
    public boolean isInDoubt() {
        return cluster.isShared() && cluster.access().writes() && !finder.get().hasFound();
    }

    private void pull(ClusterClient manager) {
        var mirror = new Mirror(cluster, Share.of(cluster), out, clock);
        Mirror.News news = mirror.fetch(manager.mirror()::read);
        if (news.isEmpty()) {
            return;
        }
        try (var _ = cluster.lock("refresh", clock)) {
            if (Agreed.markOf(cluster).equals(news.known())) {
                mirror.pull(news);
            }
        }
    }

    private static boolean isSilent(ClusterState cluster, Instant now) {
        return cluster.read(SILENT_SINCE)
                .map(String::strip)
                .filter(text -> text.matches("[0-9]{1,12}"))
                .filter(text ->
                        Math.abs(now.getEpochSecond() - Long.parseLong(text)) < SILENCE.toSeconds())
                .isPresent();
    }

    /// Records that a manager answers.
    static void answered(ClusterState cluster) {
        cluster.delete(SILENT_SINCE);
    }
}
