package belt.control.scheduler;

import belt.model.placement.Filter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;

/// Why nodes are not suitable for a task: how many failed which filter first.
record Rejections(Map<Filter, Integer> nodes) {
    static Rejections ofAll(NodeTable table, Need need) {
        var rejections = new Rejections(new EnumMap<>(Filter.class));
        table.forEach(index -> rejections.count(table, index, need));
        return rejections;
    }

    static Rejections ofOne(NodeTable table, int index, Need need) {
        var rejections = new Rejections(new EnumMap<>(Filter.class));
        rejections.count(table, index, need);
        return rejections;
    }

    private void count(NodeTable table, int index, Need need) {
        for (Filter each : Filter.values()) {
            if (!need.passes(each, table, index)) {
                nodes.merge(each, 1, Integer::sum);
                return;
            }
        }
    }

    /// The failed filters.
    Set<Filter> filters() {
        return Set.copyOf(nodes.keySet());
    }

    /// The filters' explanations, most failures first; empty if there are none.
    String text() {
        var parts = new ArrayList<>(nodes.entrySet());
        parts.sort(Comparator.comparingInt(part -> -part.getValue()));
        return String.join(
                "; ", parts.stream().map(part -> part.getKey().explain(part.getValue())).toList());
    }
}
