package belt.operations.diagnosis.why;

import belt.client.NodeVerdict;
import java.util.List;

/// The answer of `belt why`.
///
/// @param kind `service`, `task`, `node` or `group`
/// @param name of that object
/// @param state in a few words
/// @param reasons a sentence each; none if nothing is wrong
/// @param nodes the scheduler's verdicts, the nearest miss first; none unless a task waits for a node
/// @param next the command that tells more, or helps
public record Explanation(
        String kind,
        String name,
        String state,
        List<String> reasons,
        List<NodeVerdict> nodes,
        String next) {
    public Explanation {
        reasons = List.copyOf(reasons);
        nodes = List.copyOf(nodes);
    }
}
