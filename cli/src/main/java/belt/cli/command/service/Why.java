package belt.cli.command.service;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Spec;
import belt.cli.output.Out;
import belt.cli.output.View;
import belt.cli.term.Tint;
import belt.client.NodeVerdict;
import belt.core.Words;
import belt.model.health.ServiceVerdict;
import belt.operations.diagnosis.why.Explainer;
import belt.operations.diagnosis.why.Explanation;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/// `belt why`.
final class Why implements Command {
    /// The others are in the data formats.
    private static final int NODES_SHOWN = 10;

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.SERVICES,
                        "why",
                        "Explain why tasks are not running or a node receives no tasks")
                .arguments("TASK|SERVICE|NODE")
                .example(
                        "belt why web",
                        "explain why tasks are pending and show the node that comes closest to meeting their requirements")
                .example(
                        "belt why web.2",
                        "explain the state of one task and of the tasks it replaced")
                .example("belt why node3", "explain why a node is down or cannot run pending tasks")
                .example("belt why pool", "show the autoscaler's activity for a group")
                .example(
                        "belt why shop.example.com",
                        "show a route's service and why its certificate is missing")
                .unrecorded();
    }

    @Override
    public int run(Call call) throws InterruptedException {
        Explanation why =
                new Explainer(
                                call.apis()::findNode,
                                call.apis().manager().client(),
                                call.io().clock())
                        .explain(call.argument(0));
        if (call.out().structured()) {
            call.out().one(view(), why);
        } else {
            print(call.out(), why);
        }
        return Exit.DONE;
    }

    private static void print(Out out, Explanation why) {
        out.line(why.name() + ": " + why.state());
        why.reasons().forEach(reason -> out.line("  " + reason));
        if (!why.nodes().isEmpty()) {
            out.line("");
            out.list(nodes(), why.nodes().stream().limit(NODES_SHOWN).toList());
        }
        if (why.nodes().size() > NODES_SHOWN) {
            out.say(
                    "showing the closest matches among "
                            + why.nodes().size()
                            + " nodes; use -o json to see all");
        }
        out.next(why.next());
    }

    private static View<NodeVerdict> nodes() {
        return View.<NodeVerdict>of("node", NodeVerdict::hostname)
                .unsorted()
                .column("NODE", NodeVerdict::hostname)
                .column(
                        "MAY RUN ANOTHER TASK",
                        each ->
                                each.reasons().isEmpty()
                                        ? "yes"
                                        : "no: " + String.join("; ", each.reasons()))
                .tinted(each -> each.reasons().isEmpty() ? Tint.GOOD : Tint.BAD);
    }

    private static View<Explanation> view() {
        return View.<Explanation>of("explanation", Explanation::name)
                .column("NAME", Explanation::name)
                .column("STATE", Explanation::state)
                .column("REASONS", each -> String.join("; ", each.reasons()))
                .data(Why::data);
    }

    private static Map<String, Object> data(Explanation why) {
        var data = new LinkedHashMap<String, Object>();
        data.put("of", why.kind());
        data.put("name", why.name());
        data.put("state", why.state());
        ServiceVerdict verdict = why.verdict();
        if (verdict != null) {
            data.put("verdict", Words.lower(verdict.state()));
            data.put("cause", verdict.cause().id());
        }
        data.put("reasons", why.reasons());
        data.put(
                "nodes",
                why.nodes().stream()
                        .map(each ->
                                new TreeMap<>(
                                        Map.of("node", each.hostname(), "reasons", each.reasons())))
                        .toList());
        data.put("next", why.next());
        return data;
    }
}
