package belt.operations.membership.upgrade;

import belt.model.upgrade.WavePace;
import belt.operations.membership.upgrade.NodeUpgradePlan.Step;
import belt.operations.workspace.invocation.FailLimit;
import belt.operations.workspace.invocation.Limits;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Decides which nodes an upgrade changes together over SSH, and when it stops. Workers follow a {@link WavePace}, and managers come after
/// them, one at a time. Not thread-safe.
public final class Waves {
    /// A wave must end well within the 15 minutes for which the leader honors a restart announcement.
    private static final int MAX_ROUNDS = 4;

    /// @param canary the number of workers that go first and must all succeed; 0 for a single one whose failure counts like any other
    /// @param restarts the largest wave of workers that only restart beltd
    /// @param drains the largest wave of workers that are drained
    /// @param tolerated how many workers may fail
    public record Pace(int canary, int restarts, int drains, FailLimit tolerated) {
        /// @param workers the number of workers in the cluster
        public static Pace of(Limits limits, FailLimit batch, int workers) {
            int parallel = Math.max(1, limits.parallel());
            FailLimit tolerated = limits.failures();
            return new Pace(
                    limits.canary(),
                    Math.clamp(workers / 100, parallel, MAX_ROUNDS * parallel),
                    Math.max(1, batch.of(workers)),
                    tolerated == null ? new FailLimit(0, false) : tolerated);
        }

        Pace tolerating(int failures) {
            return new Pace(canary, restarts, drains, new FailLimit(failures, false));
        }
    }

    /// Limits which nodes are drained together.
    interface Budget {
        /// @return the first candidate, and up to `size` in all
        List<Step> select(List<Step> candidates, int size);
    }

    /// In the order of the work. A wave contains nodes of one kind.
    private enum Kind {
        BROKEN_RESTART,
        BROKEN_DRAIN,
        RESTART,
        DRAIN,
        BROKEN_MANAGER,
        MANAGER,
        LEADER;

        static Kind of(Step step) {
            if (step.node().manager()) {
                return step.node().leader() ? LEADER : step.broken() ? BROKEN_MANAGER : MANAGER;
            }
            if (step.broken()) {
                return step.interrupts() ? BROKEN_DRAIN : BROKEN_RESTART;
            }
            return step.interrupts() ? DRAIN : RESTART;
        }
    }

    private final List<Step> remaining;
    private final Pace pace;
    private final WavePace growth;
    private @Nullable Kind kind;
    private int successes;
    private int failures;
    private int earlierSuccesses;
    private boolean stopped;

    Waves(List<Step> steps, Pace pace) {
        this.pace = pace;
        growth = new WavePace(pace.canary(), Integer.MAX_VALUE, pace.tolerated().of(steps.size()));
        // A build may fail on only one architecture or site, so one node of each goes early.
        var seen = new HashSet<List<Object>>();
        var pioneers = new HashSet<String>();
        for (Step step : steps) {
            if (seen.add(
                    List.of(
                            Kind.of(step),
                            step.node().description().platform(),
                            step.node().site()))) {
                pioneers.add(step.name());
            }
        }
        remaining = new ArrayList<>(steps);
        remaining.sort(
                Comparator.comparing(Kind::of)
                        .thenComparing(step -> !step.interrupted())
                        .thenComparing(step -> !pioneers.contains(step.name())));
    }

    boolean hasNext() {
        return !stopped && !remaining.isEmpty();
    }

    boolean isStopped() {
        return stopped;
    }

    int untouched() {
        return remaining.size();
    }

    List<Step> next(Budget budget) {
        Step first = remaining.getFirst();
        if (kind != Kind.of(first)) {
            kind = Kind.of(first);
            successes = 0;
        }
        earlierSuccesses = successes;
        int size =
                first.node().manager() ? 1 : first.interrupts() ? pace.drains() : pace.restarts();
        if (!first.broken()) {
            size = Math.min(size, growth.nextSize(successes));
        }
        List<Step> candidates =
                remaining.stream()
                        .takeWhile(step -> Kind.of(step) == kind)
                        .limit(2L * size)
                        .toList();
        List<Step> wave =
                first.interrupts() && size > 1
                        ? budget.select(candidates, size)
                        : candidates.stream().limit(size).toList();
        Set<String> names = Set.copyOf(wave.stream().map(Step::name).toList());
        remaining.subList(0, candidates.size()).removeIf(step -> names.contains(step.name()));
        return wave;
    }

    void succeeded(Step step) {
        if (!step.broken()) {
            successes++;
        }
    }

    /// The cluster may need the next manager, so the failure of one always stops the upgrade.
    void failed(Step step) {
        if (!step.broken()) {
            failures++;
            stopped |= growth.stops(earlierSuccesses, failures);
        }
        stopped |= step.node().manager();
    }
}
