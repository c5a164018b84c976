package belt.cli.term;

import belt.core.NameRanges;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Collects the nodes that have the same progress message, for one line per message. Not thread-safe.
final class NodeGroups {
    private static final int MAX_STEPS = 5;

    private final Map<String, List<String>> nodes = new LinkedHashMap<>();

    void add(String node, String message) {
        nodes.computeIfAbsent(message, _ -> new ArrayList<>()).add(node);
    }

    /// Returns the collected lines and forgets them.
    List<String> drain() {
        var lines = new ArrayList<String>();
        nodes.forEach((message, names) -> lines.add(NameRanges.abbreviate(names) + " " + message));
        nodes.clear();
        return lines;
    }

    /// The most common steps in progress. The names come last, because a terminal cuts long lines.
    static List<String> describe(Map<String, Step> running) {
        var groups = new NodeGroups();
        running.forEach((node, step) -> groups.add(node, step.what()));
        var steps = new ArrayList<>(groups.nodes.entrySet());
        steps.sort(Comparator.comparingInt(step -> -step.getValue().size()));
        var lines = new ArrayList<String>();
        int others = running.size();
        for (var step : steps.subList(0, Math.min(MAX_STEPS, steps.size()))) {
            lines.add(
                    step.getKey()
                            + " ("
                            + step.getValue().size()
                            + "): "
                            + NameRanges.abbreviate(step.getValue()));
            others -= step.getValue().size();
        }
        if (others > 0) {
            lines.add("and " + others + " more");
        }
        return lines;
    }
}
