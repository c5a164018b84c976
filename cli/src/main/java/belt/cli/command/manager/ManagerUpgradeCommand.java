package belt.cli.command.manager;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Opt;
import belt.cli.command.RelocationGuard;
import belt.cli.command.Spec;
import belt.cli.command.op.LongChange;
import belt.client.NodeSummary;
import belt.core.Words;
import belt.operations.api.Apis;
import belt.operations.api.NodeSelection;
import belt.operations.cluster.ClusterContext;
import belt.operations.invocation.Invocation;
import belt.operations.invocation.Risk;
import belt.operations.invocation.Risks;
import belt.operations.machine.HostRequirements;
import belt.operations.machine.MachineOperations;
import belt.operations.node.NodeBundles;
import belt.operations.power.ManagerUpgrade;
import belt.operations.power.ManagerUpgradePlan;
import belt.provider.Machine;
import java.util.ArrayList;
import java.util.List;

/// `belt manager upgrade`.
final class ManagerUpgradeCommand implements Command {
    private final Opt<String> size =
            Opt.text("--size", "SIZE").help("give them another size as well");
    private final Opt<String> version =
            Opt.text("--version", "V").help("this version of beltd instead of belt's own");

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.NODES,
                        "manager upgrade",
                        "Upgrade managers while the cluster works")
                .nodeArguments("[MANAGER…]")
                .options(size, version)
                .example("belt manager upgrade", "all managers get this belt's beltd")
                .example("belt manager upgrade 'mg[0:2]' --size 16gb", "and more memory")
                .example(
                        "belt manager upgrade --size 16gb --plan", "what it would do, and its cost")
                .note(
                        "One manager at a time, the leader last: it is demoted, stopped if its provider wants that for another size,"
                                + " changed, started and promoted again. The next one begins when the others reach it. After an"
                                + " interruption the same command goes on, on any operator's machine.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        Invocation invocation =
                call.find(version).isPresent()
                        ? NodeBundles.withVersion(call.invocation(), call.find(version).get())
                        : call.invocation();
        ClusterContext clusterContext = ClusterContext.of(invocation, call.cluster());
        ManagerUpgradePlan plan = plan(call, clusterContext);
        var guard = new RelocationGuard(call, plan.relocation(clusterContext));
        if (call.planning()) {
            plan.lines().forEach(call.out()::plan);
            guard.confirm();
            if (plan.resize() != null) {
                call.out().plan(plan.resize().cost());
            }
            ManagerUpgradePlan.Loss loss = plan.loss();
            if (loss != null) {
                Risks.refused(call.invocation(), loss.text() + ": " + loss.remedy());
            }
            return Exit.DONE;
        }
        plan.requireQuorum();
        plan.lines().forEach(call.out()::applied);
        String again = call.again(options(call));
        if (plan.steps().isEmpty()) {
            LongChange.nothingToDo(call, clusterContext, again);
            return Exit.DONE;
        }
        HostRequirements.of(clusterContext.provider())
                .requireNoBlocker(call.invocation(), clusterContext.provider());
        guard.confirm();
        confirm(call, clusterContext, plan);
        LongChange.run(
                call,
                clusterContext,
                again,
                "manager upgrade",
                progress -> new ManagerUpgrade(clusterContext, progress, again).run(plan));
        call.out().next("belt node ls");
        return Exit.DONE;
    }

    private ManagerUpgradePlan plan(Call call, ClusterContext clusterContext)
            throws InterruptedException {
        List<Machine> machines = MachineOperations.refreshed(clusterContext, false);
        List<Machine> chosen =
                call.arguments().isEmpty()
                        ? List.of()
                        : NodeSelection.among(
                                call.invocation(),
                                clusterContext.cluster(),
                                call.arguments(),
                                machines);
        try (Apis apis = Apis.of(call.invocation(), clusterContext.cluster())) {
            List<NodeSummary> nodes = apis.manager().client().nodes();
            return ManagerUpgradePlan.of(clusterContext, chosen, nodes, call.find(size));
        }
    }

    private String[] options(Call call) {
        var words = new ArrayList<String>();
        call.find(size).ifPresent(text -> words.add("--size " + text));
        call.find(version).ifPresent(text -> words.add("--version " + text));
        return words.toArray(String[]::new);
    }

    private static void confirm(Call call, ClusterContext clusterContext, ManagerUpgradePlan plan) {
        String question =
                "Upgrade "
                        + Words.count(plan.steps().size(), "manager")
                        + " of "
                        + clusterContext.cluster().name()
                        + (plan.stopped() == 0
                                ? ""
                                : ", of which " + plan.stopped() + " are stopped for it")
                        + "?";
        if (plan.resize() == null) {
            call.prompt().confirm(question);
            return;
        }
        boolean free =
                plan.resize().more().filter(more -> more.perHour().signum() <= 0).isPresent();
        if (free) {
            call.prompt().confirm(question + " (" + plan.resize().cost() + ")");
        } else {
            call.prompt().confirm(question + " (" + plan.resize().cost() + ")", Risk.COST);
        }
    }
}
