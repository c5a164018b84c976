package belt.cli.command;

import belt.core.NameRanges;
import belt.core.Words;
import belt.operations.workspace.state.ClusterState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Reports on which nodes the operator's command failed, and remembers them as `@last-failed`.
public final class FailedNodes {
    private static final int NAMED = 20;

    private FailedNodes() {}

    /// @param codes node → exit code, of all nodes that were tried
    /// @param wanted how many were to be tried
    /// @return the worst code
    public static int report(
            Call call, ClusterState cluster, Map<String, Integer> codes, int wanted) {
        var byCode = new TreeMap<Integer, List<String>>();
        codes.forEach((node, code) -> {
            if (code != 0) {
                byCode.computeIfAbsent(code, _ -> new ArrayList<>()).add(node);
            }
        });
        cluster.lastFailed(byCode.values().stream().flatMap(List::stream).toList());
        byCode.forEach((code, nodes) -> call.out().say("exit code " + code + " on " + some(nodes)));
        if (codes.size() < wanted) {
            call.out().say(Words.count(wanted - codes.size(), "node") + " skipped");
        }
        return byCode.isEmpty() ? 0 : byCode.lastKey();
    }

    private static String some(List<String> nodes) {
        return nodes.size() <= NAMED ? String.join(", ", nodes) : NameRanges.of(nodes);
    }
}
