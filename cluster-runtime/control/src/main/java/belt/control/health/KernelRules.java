package belt.control.health;

import belt.api.KernelMessage;
import belt.core.ShellWords;
import belt.model.NodeId;
import belt.model.NodeState;
import belt.model.health.ProblemKind;
import belt.model.kernel.KernelValue;
import belt.store.View;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Turns the kernel values that nodes report as rejected or drifted into alerts.
final class KernelRules {
    /// More nodes with trouble in the same settings are one alert.
    private static final int MAX_SEPARATE = 6;

    private record Cause(ProblemKind kind, String keys) {}

    /// For each cause, the description by node name.
    private final Map<Cause, SortedMap<String, String>> causes = new LinkedHashMap<>();

    private KernelRules() {}

    static List<Condition> of(View view, Map<NodeId, KernelMessage.Troubles> reports) {
        var rules = new KernelRules();
        reports.forEach((id, troubles) ->
                view.node(id)
                        .filter(node -> node.status().state() != NodeState.DOWN)
                        .ifPresent(node -> rules.add(node.description().hostname(), troubles)));
        return rules.conditions();
    }

    private void add(String node, KernelMessage.Troubles troubles) {
        if (troubles.error().isEmpty()) {
            add(
                    ProblemKind.KERNEL_REJECTED,
                    node,
                    troubles.values().stream().filter(KernelValue::isRejected).toList(),
                    KernelValue::describeRejection);
        } else {
            add(new Cause(ProblemKind.KERNEL_REJECTED, "files"), node, troubles.error());
        }
        add(
                ProblemKind.KERNEL_DRIFT,
                node,
                troubles.values().stream().filter(KernelValue::hasDrifted).toList(),
                value -> value.describeDrift() + ", and it is now " + value.now());
    }

    private void add(
            ProblemKind kind,
            String node,
            List<KernelValue> values,
            Function<KernelValue, String> text) {
        if (!values.isEmpty()) {
            add(
                    new Cause(
                            kind,
                            values.stream().map(KernelValue::key).collect(Collectors.joining(","))),
                    node,
                    values.stream().map(text).collect(Collectors.joining("; ")));
        }
    }

    private void add(Cause cause, String node, String text) {
        causes.computeIfAbsent(cause, _ -> new TreeMap<>()).put(node, text);
    }

    private List<Condition> conditions() {
        var found = new ArrayList<Condition>();
        causes.forEach((cause, nodes) -> {
            if (nodes.size() > MAX_SEPARATE) {
                String message =
                        "on %d nodes, such as %s, %s"
                                .formatted(
                                        nodes.size(),
                                        nodes.firstKey(),
                                        nodes.firstEntry().getValue());
                found.add(
                        Condition.of(cause.kind(), cause.keys(), "", message)
                                .withCommand("belt tune --plan"));
            } else {
                nodes.forEach((node, text) ->
                        found.add(
                                Condition.of(cause.kind(), node, node, "on " + node + ", " + text)
                                        .withCommand(
                                                "belt tune --plan " + ShellWords.quote(node))));
            }
        });
        return found.stream().map(each -> each.after(Duration.ZERO)).toList();
    }
}
