package belt.control.health;

import belt.core.NaturalOrder;
import belt.model.health.ClusterProblem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Turns lasting conditions into problems. A problem leaves the list as soon as its condition ends, but its alert stays open a little
/// longer, so that a flapping condition sends one alert. Not thread-safe.
final class ProblemTracker {
    private static final Logger LOG = LoggerFactory.getLogger(ProblemTracker.class);
    private static final Duration HOLD = Duration.ofSeconds(30);

    /// The time that a new leader has to observe an inherited problem itself.
    private static final Duration INHERITED_HOLD = Duration.ofMinutes(2);

    private static final Comparator<ClusterProblem> ORDER =
            Comparator.comparing(ClusterProblem::kind)
                    .thenComparing(ClusterProblem::since)
                    .thenComparing(ClusterProblem::subject, NaturalOrder.INSTANCE);

    private record Pending(Instant since, long progress) {}

    private record Open(ClusterProblem problem, Instant seen, Duration hold) {}

    private final Map<ClusterProblem.Key, Pending> pending = new HashMap<>();
    private final Map<ClusterProblem.Key, Open> open = new HashMap<>();

    /// Continues a problem that the previous leader has announced.
    void inherit(ClusterProblem problem, Instant now) {
        open.putIfAbsent(problem.key(), new Open(problem, now, INHERITED_HOLD));
    }

    /// @return the current problems
    List<ClusterProblem> update(List<Condition> conditions, Instant now) {
        var seen = new HashSet<ClusterProblem.Key>();
        var current = new ArrayList<ClusterProblem>();
        for (Condition condition : conditions) {
            Open known = open.get(condition.key());
            if (seen.add(condition.key()) && (known != null || hasLasted(condition, now))) {
                ClusterProblem problem =
                        condition.toProblem(known == null ? now : known.problem().since());
                if (known == null) {
                    LOG.warn("problem {}: {}", problem.kind().id(), problem.message());
                }
                open.put(problem.key(), new Open(problem, now, HOLD));
                current.add(problem);
            }
        }
        pending.keySet().retainAll(seen);
        open.values()
                .removeIf(each ->
                        Duration.between(each.seen(), now).abs().compareTo(each.hold()) >= 0);
        current.sort(ORDER);
        return current;
    }

    private boolean hasLasted(Condition condition, Instant now) {
        Pending first = pending.get(condition.key());
        if (first == null
                || first.progress() != condition.progress()
                || first.since().isAfter(now)) {
            first = new Pending(now, condition.progress());
            pending.put(condition.key(), first);
        }
        return !now.isBefore(first.since().plus(condition.threshold()));
    }

    /// The current problems, and those that have only just ended.
    List<ClusterProblem> alerts() {
        return open.values().stream().map(Open::problem).sorted(ORDER).toList();
    }
}
