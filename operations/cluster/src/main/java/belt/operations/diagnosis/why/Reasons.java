package belt.operations.diagnosis.why;

import belt.client.NodeVerdict;
import belt.client.NodeVerdict.Obstacle;
import belt.client.TaskSummary;
import belt.core.Words;
import belt.model.TaskState;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Puts tasks and the scheduler's verdicts into a few sentences, however many there are. Pure functions.
final class Reasons {
    private static final Set<TaskState> FAILED =
            Set.of(TaskState.FAILED, TaskState.REJECTED, TaskState.ORPHANED);
    private static final int MAX_GROUPS = 8;
    private static final int LOG_LINES = 5;
    private static final int MAX_LOG_LINE = 300;

    private Reasons() {}

    /// How many nodes fail each rule, and the smallest change with which one fits.
    ///
    /// @param verdicts the nearest miss first
    static List<String> ofPlacement(List<NodeVerdict> verdicts) {
        String all = " of " + Words.count(verdicts.size(), "node") + ": ";
        var lines =
                new ArrayList<>(
                        grouped(
                                verdicts.stream()
                                        .flatMap(each -> each.obstacles().stream())
                                        .map(Obstacle::summary),
                                count -> count + all));
        verdicts.stream()
                .filter(node ->
                        node.obstacles().stream().noneMatch(each -> each.change().isEmpty()))
                .findFirst()
                .filter(node -> !node.obstacles().isEmpty())
                .ifPresent(node ->
                        lines.add(
                                node.hostname()
                                        + " fits if you "
                                        + String.join(
                                                " and ",
                                                node.obstacles().stream()
                                                        .map(Obstacle::change)
                                                        .toList())));
        return lines;
    }

    /// The tasks that are to run and do not, and the latest failure.
    ///
    /// @param place names a task and its node
    static List<String> ofTasks(List<TaskSummary> tasks, Function<TaskSummary, String> place) {
        Set<String> stopping =
                tasks.stream()
                        .filter(task -> task.running() && task.desired() == TaskState.SHUTDOWN)
                        .map(Reasons::slot)
                        .collect(Collectors.toSet());
        var lines =
                new ArrayList<>(
                        grouped(
                                tasks.stream()
                                        .filter(Reasons::isLate)
                                        .map(task ->
                                                task.state() == TaskState.READY
                                                                && stopping.contains(slot(task))
                                                        ? "ready: it starts when the previous task has stopped"
                                                        : state(task)),
                                count -> Words.count(count, "task") + " "));
        List<TaskSummary> failed = tasks.stream().filter(Reasons::hasFailed).toList();
        findLastFailed(tasks)
                .ifPresent(last ->
                        lines.add(
                                "%s failed, the last was %s at %s%s"
                                        .formatted(
                                                Words.count(failed.size(), "task"),
                                                place.apply(last),
                                                last.status().at().truncatedTo(ChronoUnit.SECONDS),
                                                error(last))));
        return lines;
    }

    private static String slot(TaskSummary task) {
        return task.serviceId() + "." + task.slot() + "." + task.nodeId();
    }

    /// The tasks of a large service that were not read, and that failed or are to run.
    static List<String> ofOmitted(List<TaskSummary.Omitted> omitted) {
        var counts = new LinkedHashMap<String, Long>();
        for (TaskSummary.Omitted each : omitted) {
            boolean wanted =
                    each.desired() == TaskState.READY || each.desired() == TaskState.RUNNING;
            if (FAILED.contains(each.state()) || (wanted && each.state() != TaskState.RUNNING)) {
                counts.merge(Words.lower(each.state()), each.count(), Long::sum);
            }
        }
        return counts.entrySet().stream()
                .map(each -> each.getValue() + " older ones " + each.getKey() + " too")
                .toList();
    }

    /// The last lines of a log. If they begin in the middle of an indented stack trace, the line that starts it comes first.
    static List<String> ofLog(List<String> tail) {
        List<String> lines = tail.stream().filter(line -> !line.isBlank()).toList();
        int first = Math.max(0, lines.size() - LOG_LINES);
        var shown = new ArrayList<>(lines.subList(first, lines.size()));
        int head = first;
        while (head > 0 && Character.isWhitespace(lines.get(head).charAt(0))) {
            head--;
        }
        if (head < first) {
            shown.set(0, lines.get(head));
        }
        var reasons = new ArrayList<String>();
        for (int i = 0; i < shown.size(); i++) {
            String line = shown.get(i).strip();
            reasons.add(
                    (i < shown.size() - 1 ? "earlier in its log: " : "its last log line: ")
                            + (line.length() > MAX_LOG_LINE
                                    ? line.substring(0, MAX_LOG_LINE) + "…"
                                    : line));
        }
        return reasons;
    }

    static Optional<TaskSummary> findLastFailed(List<TaskSummary> tasks) {
        return tasks.stream()
                .filter(Reasons::hasFailed)
                .max(Comparator.comparing(task -> task.status().at()));
    }

    /// A task's error with a colon in front; empty if it has none.
    static String error(TaskSummary task) {
        String error = task.status().briefError().replaceFirst("[:\\s]+$", "");
        return error.isEmpty() ? "" : ": " + error;
    }

    static boolean hasFailed(TaskSummary task) {
        return FAILED.contains(task.state());
    }

    static boolean isUnplaced(TaskSummary task) {
        return isLate(task) && Set.of(TaskState.NEW, TaskState.PENDING).contains(task.state());
    }

    /// Whether the scheduler has refused none of them, and a node would take one.
    static boolean areAboutToBePlaced(List<TaskSummary> unplaced, List<NodeVerdict> verdicts) {
        return unplaced.stream().allMatch(task -> error(task).isEmpty())
                && verdicts.stream().anyMatch(node -> node.obstacles().isEmpty());
    }

    static boolean isLate(TaskSummary task) {
        return Set.of(TaskState.READY, TaskState.RUNNING, TaskState.COMPLETE)
                        .contains(task.desired())
                && !task.running()
                && !hasFailed(task)
                && task.state() != TaskState.COMPLETE;
    }

    /// `pending: no suitable node`.
    static String state(TaskSummary task) {
        if (task.state() == TaskState.READY && task.desired() == TaskState.READY) {
            return "ready: it starts after the restart delay";
        }
        return task.stateText() + error(task);
    }

    /// Equal texts once, the most frequent first.
    private static List<String> grouped(Stream<String> texts, IntFunction<String> prefix) {
        var counts = new LinkedHashMap<String, Integer>();
        texts.forEach(text -> counts.merge(text, 1, Integer::sum));
        return counts.entrySet().stream()
                .sorted(Map.Entry.<String, Integer>comparingByValue().reversed())
                .limit(MAX_GROUPS)
                .map(each -> prefix.apply(each.getValue()) + each.getKey())
                .toList();
    }
}
