package belt.operations.machines.machine;

import belt.core.StopRequest;
import belt.operations.workspace.invocation.FailLimit;
import belt.operations.workspace.invocation.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The order of work on many nodes, and when it stops: `--canary N` nodes first, and no more once more than
/// `--max-fail` have failed. With a limit nodes are worked on in waves of `--parallel`, since begun work is never
/// interrupted.
///
/// @param canary how many go first, all of which have to succeed
/// @param wave how many are worked on together where there is a limit
/// @param limit null for none
/// @param careful whether the first failure ends it if there is no limit
/// @param stop ends it between two waves
public record Rollout(
        int canary, int wave, @Nullable FailLimit limit, boolean careful, StopRequest stop) {
    /// What is done to some nodes at once.
    public interface Work<T, R> {
        /// @return a result for each
        List<R> on(List<T> nodes) throws InterruptedException;
    }

    /// For changes: they end after the first group with a failure, unless a limit says otherwise.
    public static Rollout careful(Limits limits, StopRequest stop) {
        return of(limits, stop, true);
    }

    /// For what the operator wants done everywhere: a failure ends it only if a limit says so.
    public static Rollout everywhere(Limits limits, StopRequest stop) {
        return of(limits, stop, false);
    }

    private static Rollout of(Limits limits, StopRequest stop, boolean careful) {
        return new Rollout(
                limits.canary(), Math.max(1, limits.parallel()), limits.failures(), careful, stop);
    }

    /// Works on groups sequentially.
    ///
    /// @param groups those that may be worked on together; a failure in a group of one ends everything, since it is a
    ///     manager and the cluster may need the next one
    /// @param failed whether a result is a failure
    /// @return the results of all that were begun
    public <T, R> List<R> run(List<List<T>> groups, Work<T, R> work, Predicate<R> failed)
            throws InterruptedException {
        int total = groups.stream().mapToInt(List::size).sum();
        var results = new ArrayList<R>();
        int failures = 0;
        for (List<T> group : groups) {
            int at = 0;
            while (at < group.size()) {
                stop.check();
                int end = Math.min(group.size(), at + size(results.size(), group.size()));
                boolean first = results.size() < canary;
                List<R> ends = work.on(group.subList(at, end));
                results.addAll(ends);
                long now = ends.stream().filter(failed).count();
                failures += (int) now;
                boolean vital = careful && group.size() == 1 && groups.size() > 1;
                if (now > 0 && (first || vital || isEnough(failures, total))) {
                    return results;
                }
                at = end;
            }
        }
        return results;
    }

    private int size(int begun, int most) {
        return begun < canary ? canary - begun : limit == null ? most : wave;
    }

    private boolean isEnough(int failures, int total) {
        return limit == null ? careful : failures > limit.of(total);
    }
}
