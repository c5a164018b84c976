package belt.operations.diagnosis.doctor;

import belt.core.BeltException;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A short look at the paths between nodes that have just joined and some others. It probes a few nodes whatever the
/// cluster's size, never fails, and gives up after some seconds.
public final class JoinCheck {
    private static final Duration TIMEOUT = Duration.ofSeconds(4);

    /// Once probes were lost: nodes that have just started may be too busy for the short window.
    private static final Duration CONFIRMING = Duration.ofSeconds(10);

    /// So many of the new nodes, and of the others.
    private static final int SOME = 3;

    private final Examination examination;
    private final InstantSource clock;
    private final Reporter out;
    private final Thread thread;
    private final Instant begun;
    private volatile boolean suspect;
    private final AtomicReference<@Nullable Finding> found = new AtomicReference<>();

    private JoinCheck(
            Examination examination, InstantSource clock, Reporter out, List<Machine> machines) {
        this.examination = examination;
        this.clock = clock;
        this.out = out;

        this.begun = now();
        this.thread = Thread.ofVirtual().name("join check").start(() -> examine(machines));
    }

    /// Begins to probe, meanwhile the caller may do something else.
    ///
    /// @param joined names of the new nodes
    public static JoinCheck start(
            ClusterState cluster,
            Examination examination,
            InstantSource clock,
            Reporter out,
            Collection<String> joined) {
        List<Machine> all =
                cluster.inventory().machines().stream()
                        .filter(each -> !each.addresses().isEmpty())
                        .toList();
        Stream<Machine> fresh = all.stream().filter(each -> joined.contains(each.name()));
        Stream<Machine> others = all.stream().filter(each -> !joined.contains(each.name()));
        var some = new ArrayList<>(fresh.limit(SOME).toList());
        if (!some.isEmpty()) {
            others.limit(SOME).forEach(some::add);
        }
        return new JoinCheck(examination, clock, out, some);
    }

    private Instant now() {
        return clock.instant();
    }

    private void examine(List<Machine> machines) {
        if (machines.size() < 2) {
            return;
        }
        try {
            suspect = findLoss(examination.brief(), machines).isPresent();
            if (suspect) {
                findLoss(examination.ofPaths(), machines).ifPresent(found::set);
            }
        } catch (BeltException e) {
            out.detail("paths not probed: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // it takes too long
        }
    }

    private static Optional<Finding> findLoss(Examination examination, List<Machine> machines)
            throws InterruptedException {
        return examination.run(machines).findings().stream()
                .filter(each -> each.cause().losesPackets())
                .findFirst();
    }

    /// Waits for the end, and warns of the first thing that keeps containers on these nodes apart.
    public void report() throws InterruptedException {
        Duration left = TIMEOUT.minus(Duration.between(begun, now()));
        if (left.isPositive()) {
            thread.join(left);
        }
        if (suspect) {
            thread.join(CONFIRMING);
        }
        thread.interrupt();
        Optional.ofNullable(found.get())
                .ifPresent(each ->
                        out.warn(
                                String.join(", ", each.nodes())
                                        + ": "
                                        + each.cause().problem()
                                        + "; try "
                                        + each.command()));
    }
}
