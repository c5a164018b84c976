package belt.cli.command.node;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Opt;
import belt.cli.command.RelocationGuard;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.operations.access.AccessWiring;
import belt.operations.access.api.Apis;
import belt.operations.applications.relocation.Forecast;
import belt.operations.data.DataWiring;
import belt.operations.workspace.plan.PlannedChange;
import java.util.List;

/// `belt node rm`.
final class NodeRm implements Command {
    private final Opt<Boolean> force =
            Opt.flag("-f, --force").help("permanently remove the node even if it is not down");

    @Override
    public Spec spec() {
        return Spec.of(Spec.Group.NODES, "node rm", "Remove nodes from the cluster")
                .arguments("NODE…")
                .options(force)
                .example("belt node rm node4", "remove a node that has left or no longer exists")
                .note(
                        "You must demote a manager before removing it. To delete the machine as well, use belt rm.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        Apis apis = call.apis();
        Apis.Reached manager = apis.manager();
        List<NodeSummary> nodes = NodeNames.requireUnambiguous(call, manager, call.arguments());
        List<NodeSummary> removable =
                nodes.stream()
                        .filter(node -> !node.manager() && (!node.ready() || call.has(force)))
                        .toList();
        var guard =
                new RelocationGuard(
                        call, Forecast.of(manager.client()).remove(removable).resultOrDoubt());
        return Execution.of(call, nodes, node -> PlannedChange.remove("node", node.hostname(), ""))
                .binding(nodes.stream().map(NodeSummary::id).toList())
                .noting(() -> nodes.forEach(node -> refusal(call, node)))
                .guarded(guard::confirm)
                .run(() -> {
                    new DataWiring(call.invocation()).diskContents().remember(removable);
                    new AccessWiring(call.invocation()).dnsWithdrawer().withdraw(removable);
                    for (NodeSummary node : nodes) {
                        remove(call, manager.client(), node);
                        guard.reassignClaims(node.hostname()::equals);
                        call.out()
                                .result(
                                        Result.of("node", node.hostname(), "removed"),
                                        node.hostname());
                    }
                });
    }

    private void remove(Call call, ClusterClient changes, NodeSummary node) {
        try {
            changes.nodes().remove(node.id(), call.has(force));
        } catch (BeltException.InvalidInput e) {
            throw e.withRemedy(wayOut(node));
        }
    }

    /// What to do before the cluster removes a node.
    private static String wayOut(NodeSummary node) {
        return (node.manager() ? "belt node demote " : "belt swarm leave ") + node.hostname();
    }

    private void refusal(Call call, NodeSummary node) {
        String name = node.hostname();
        if (node.manager()) {
            call.risks().refused(name + " is a manager: " + wayOut(node));
        } else if (node.ready() && !call.has(force)) {
            call.risks().refused(name + " is not down: " + wayOut(node) + ", or -f to remove it");
        }
    }
}
