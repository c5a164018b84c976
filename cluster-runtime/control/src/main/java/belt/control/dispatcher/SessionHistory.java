package belt.control.dispatcher;

import belt.model.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Stream;

/// Remembers which runs of beltd have held each node's session under this leader. On one machine, a run ends before the next one starts,
/// and its greetings have increasing numbers. A greeting that breaks this order reveals a second machine, even if the two are never
/// reachable at the same time, as with a shared IP address. Not thread-safe.
final class SessionHistory {
    private static final int MAX_RUNS = 8;

    /// Limits what removed nodes leave behind.
    private static final int MAX_NODES = 20_000;

    /// @param instance identifies a run of beltd; empty for outdated nodes
    record Greeting(String instance, long number) {}

    /// @param runs the latest first
    private record Entry(List<String> runs, long number) {}

    private final SequencedMap<NodeId, Entry> nodes = new LinkedHashMap<>();

    /// Records a greeting whose sender has used the session, and therefore was alive after its admission.
    void record(NodeId node, Greeting greeting) {
        if (greeting.instance().isEmpty()) {
            return;
        }
        Entry before = nodes.get(node);
        Stream<String> earlier = before == null ? Stream.empty() : before.runs().stream();
        List<String> runs =
                Stream.concat(Stream.of(greeting.instance()), earlier)
                        .distinct()
                        .limit(MAX_RUNS)
                        .toList();
        nodes.putLast(node, new Entry(runs, greeting.number()));
        if (nodes.size() > MAX_NODES) {
            nodes.pollFirstEntry();
        }
    }

    boolean isSuperseded(NodeId node, Greeting greeting) {
        Entry entry = nodes.get(node);
        if (entry == null) {
            return false;
        }
        int age = entry.runs().indexOf(greeting.instance());
        return age > 0
                || (age == 0 && greeting.number() > 0 && greeting.number() <= entry.number());
    }
}
