package belt.operations.diagnosis.why;

import belt.client.NodeVerdict;
import belt.model.health.ServiceVerdict;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The answer of `belt why`.
///
/// @param kind "service", "task", "node" or "group"
/// @param name of that object
/// @param state in a few words
/// @param reasons a sentence each; none if nothing is wrong
/// @param nodes the scheduler's verdicts, the nearest miss first; none unless a task waits for a node
/// @param next the command that tells more, or helps
/// @param verdict null unless it is a service that is not suspended
public record Explanation(
        String kind,
        String name,
        String state,
        List<String> reasons,
        List<NodeVerdict> nodes,
        String next,
        @Nullable ServiceVerdict verdict) {
    public Explanation {
        reasons = List.copyOf(reasons);
        nodes = List.copyOf(nodes);
    }

    public Explanation(
            String kind,
            String name,
            String state,
            List<String> reasons,
            List<NodeVerdict> nodes,
            String next) {
        this(kind, name, state, reasons, nodes, next, null);
    }

    Explanation with(List<String> otherReasons, String otherNext) {
        return new Explanation(kind, name, state, otherReasons, nodes, otherNext, verdict);
    }
}
