package belt.model.health;

import java.time.Instant;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A condition that needs an operator.
///
/// @param subject the affected object; together with the kind, it identifies the problem
/// @param owner the service, node or group for which `belt why` shows the problem; may be empty
/// @param command what to run next
/// @param since when the condition passed its threshold
public record ClusterProblem(
        ProblemKind kind,
        String subject,
        String owner,
        String message,
        String command,
        Instant since) {
    private static final int MAX_PER_KIND = 50;
    private static final String OTHERS = "(others)";

    public record Key(ProblemKind kind, String subject) {}

    public Key key() {
        return new Key(kind, subject);
    }

    /// The members in JSON output and in alerts.
    public Map<String, String> fields() {
        return new TreeMap<>(
                Map.of(
                        "code",
                        kind.id(),
                        "subject",
                        subject,
                        "message",
                        message,
                        "command",
                        command,
                        "since",
                        since.toString()));
    }

    /// Keeps the first problems of each kind and replaces the rest with one entry, which bounds the size of alerts and metrics.
    public static List<ClusterProblem> summarize(List<ClusterProblem> problems) {
        var counts = new EnumMap<ProblemKind, Integer>(ProblemKind.class);
        var kept = new LinkedHashMap<Key, ClusterProblem>();
        for (ClusterProblem problem : problems) {
            ClusterProblem entry =
                    problem.subject.equals(OTHERS)
                                    || counts.merge(problem.kind, 1, Integer::sum) <= MAX_PER_KIND
                            ? problem
                            : new ClusterProblem(
                                    problem.kind,
                                    OTHERS,
                                    "",
                                    "there are more than "
                                            + MAX_PER_KIND
                                            + " "
                                            + problem.kind.id()
                                            + " problems",
                                    "belt alert ls",
                                    problem.since);
            kept.putIfAbsent(entry.key(), entry);
        }
        return List.copyOf(kept.values());
    }
}
