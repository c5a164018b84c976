package belt.cli.command.node;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Globals;
import belt.cli.command.Opt;
import belt.cli.command.RelocationGuard;
import belt.cli.command.Spec;
import belt.cli.command.op.LongChange;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.Outcome;
import belt.core.Words;
import belt.operations.api.Apis;
import belt.operations.api.NodeSelection;
import belt.operations.cluster.ClusterContext;
import belt.operations.invocation.Invocation;
import belt.operations.invocation.RequestProblem;
import belt.operations.invocation.Risk;
import belt.operations.invocation.Risks;
import belt.operations.machine.HostRequirements;
import belt.operations.machine.MachineOperations;
import belt.operations.machine.OutcomeSummary;
import belt.operations.node.NodeBundles;
import belt.operations.power.Managers;
import belt.operations.power.NodeUpgrade;
import belt.operations.power.NodeUpgradePlan;
import belt.operations.power.NodeUpgradePlan.Scope;
import belt.operations.relocation.Relocation;
import belt.provider.Machine;
import java.util.ArrayList;
import java.util.List;

/// `belt node upgrade`.
final class NodeUpgradeCommand implements Command {
    private final Opt<Boolean> engine =
            Opt.flag("--engine").help("the engine as well, from the machine's package source");
    private final Opt<Boolean> system =
            Opt.flag("--system").help("every package, and a reboot if the new kernel needs it");
    private final Opt<Boolean> reboot = Opt.flag("--reboot").help("reboot in any case");
    private final Opt<Integer> batch =
            Opt.of("--batch", "N", NodeUpgradeCommand::size)
                    .orElse(1)
                    .help("how many workers give their tasks away at once (1)");
    private final Opt<String> version =
            Opt.text("--version", "V").help("this version of beltd instead of belt's own");

    private static int size(String text) {
        if (!text.matches("0*[1-9]\\d{0,5}")) {
            throw new BeltException.InvalidInput(
                    RequestProblem.BAD_VALUE, "a batch cannot have '" + text + "' nodes");
        }
        return Integer.parseInt(text);
    }

    @Override
    public Spec spec() {
        return Spec.of(Spec.Group.NODES, "node upgrade", "Upgrade nodes while their services go on")
                .nodeArguments("[NODE…]")
                .options(engine, system, reboot, batch, version, Globals.CANARY, Globals.MAX_FAIL)
                .example("belt node upgrade", "all workers get this belt's beltd")
                .example(
                        "belt node upgrade --system --batch 5",
                        "all packages, five workers at once")
                .example("belt node upgrade --reboot 'w[1:3]' --plan", "what it would do")
                .note(
                        "An update of beltd leaves containers alone. For an engine, other packages or a reboot the tasks move first, and"
                                + " the work begins when as many run elsewhere; the next batch begins when these nodes are ready again."
                                + " Managers are upgraded if they are named, one after the other: belt manager upgrade also demotes them"
                                + " meanwhile. After an interruption the same command goes on.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        int together = call.get(batch);
        Invocation invocation =
                call.find(version).isPresent()
                        ? NodeBundles.withVersion(call.invocation(), call.find(version).get())
                        : call.invocation();
        ClusterContext clusterContext = ClusterContext.of(invocation, call.cluster());
        var scope = new Scope(call.has(engine), call.has(system), call.has(reboot));
        List<NodeSummary> nodes;
        try (Apis apis = Apis.of(invocation, clusterContext.cluster())) {
            nodes = apis.manager().client().nodes();
        }
        NodeUpgradePlan plan =
                NodeUpgradePlan.of(
                        clusterContext, machines(call, clusterContext, nodes), nodes, scope);
        Relocation relocation = plan.relocation(clusterContext, nodes, together);
        var guard = new RelocationGuard(call, relocation);
        if (call.planning()) {
            plan.lines().forEach(call.out()::plan);
            guard.confirmMove();
            confirmQuorum(call, plan, nodes);
            return Exit.DONE;
        }
        plan.lines().forEach(call.out()::applied);
        if (plan.steps().isEmpty()) {
            LongChange.nothingToDo(call, clusterContext, again(call));
            return Exit.DONE;
        }
        HostRequirements.of(clusterContext.provider())
                .requireNoBlocker(invocation, clusterContext.provider());
        guard.confirmMove();
        confirm(call, clusterContext, plan, nodes);
        LongChange.run(
                call,
                clusterContext,
                again(call),
                "node upgrade",
                progress -> {
                    List<Outcome<Machine>> outcomes =
                            new NodeUpgrade(clusterContext, progress, scope, together, relocation)
                                    .run(plan, nodes);
                    OutcomeSummary.remember(clusterContext.cluster(), outcomes);
                    OutcomeSummary.require(outcomes, "were not upgraded");
                });
        call.out().next("belt version --nodes");
        return Exit.DONE;
    }

    /// All workers unless some nodes are named.
    private static List<Machine> machines(
            Call call, ClusterContext clusterContext, List<NodeSummary> nodes)
            throws InterruptedException {
        List<Machine> all = MachineOperations.refreshed(clusterContext, false);
        if (!call.arguments().isEmpty()) {
            return NodeSelection.among(
                    clusterContext.invocation(), clusterContext.cluster(), call.arguments(), all);
        }
        List<String> workers =
                nodes.stream().filter(node -> !node.manager()).map(NodeSummary::hostname).toList();
        return all.stream().filter(machine -> workers.contains(machine.name())).toList();
    }

    private static void confirm(
            Call call,
            ClusterContext clusterContext,
            NodeUpgradePlan plan,
            List<NodeSummary> nodes) {
        confirmQuorum(call, plan, nodes);
        call.prompt()
                .confirm(
                        "Upgrade "
                                + Words.count(plan.steps().size(), "node")
                                + " of "
                                + clusterContext.cluster().name()
                                + "?");
    }

    private static void confirmQuorum(Call call, NodeUpgradePlan plan, List<NodeSummary> nodes) {
        var managers = Managers.of(nodes);
        List<String> vital = managers.vital(plan.interrupted());
        if (!vital.isEmpty() && managers.count() > 1) {
            Risks.confirm(call.invocation(), Managers.whileDown(vital), Risk.LOSE_QUORUM);
        }
    }

    private String again(Call call) {
        var words = new ArrayList<String>();
        for (Opt<Boolean> flag : List.of(engine, system, reboot)) {
            if (call.has(flag)) {
                words.add(flag.names().getFirst());
            }
        }
        words.add("--batch " + call.get(batch));
        call.find(version).ifPresent(text -> words.add("--version " + text));
        return call.again(words.toArray(String[]::new));
    }
}
