package belt.cli.command.power;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Globals;
import belt.cli.command.PromptRecheck;
import belt.cli.command.Spec;
import belt.cli.command.op.RecordedOperation;
import belt.core.Words;
import belt.operations.access.AccessWiring;
import belt.operations.access.api.Managers;
import belt.operations.machines.MachinesWiring;
import belt.operations.membership.MembershipWiring;
import belt.operations.membership.power.ResizeOrder;
import belt.operations.membership.power.ResizePlan;
import belt.operations.workspace.WorkspaceWiring;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.invocation.Risk;
import belt.provider.Machine;
import java.util.List;

/// `belt resize`.
final class Resize implements Command {
    @Override
    public Spec spec() {
        return Spec.of(Spec.Group.MACHINES, "resize", "Change the size of machines")
                .target(Spec.Target.MACHINES)
                .askingManager()
                .arguments("SIZE SELECTOR…")
                .options(Globals.CANARY, Globals.MAX_FAIL)
                .example(
                        "belt resize s-2vcpu-4gb 'web[1:4]'",
                        "resize four machines after confirmation")
                .example(
                        "belt resize 1gb node2 --plan",
                        "preview the change and the additional cost")
                .note(
                        "If the provider can resize only stopped machines, belt stops and restarts them. Workers"
                                + " are resized concurrently. Managers are resized one at a time, with the leader last, and"
                                + " belt waits for each one to recover. Disks are not resized. If the command is"
                                + " interrupted, run it again to resume.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        ClusterContext clusterContext = ClusterContext.of(call.invocation(), call.cluster());
        var recheck = new PromptRecheck(call, clusterContext);
        String size = call.argument(0);
        List<String> words = call.arguments().subList(1, call.arguments().size());
        List<Machine> chosen =
                new AccessWiring(clusterContext)
                        .selection()
                        .among(
                                words,
                                new WorkspaceWiring(clusterContext).listing().refreshed(false));
        ResizePlan plan = ResizePlan.of(clusterContext.providers(), chosen, size);
        return Execution.of(call, plan.planned())
                .showing(call.out()::applied)
                .unlessUnchanged(call.out()::nothingToDo)
                .noting(() -> confirmedOrder(call, clusterContext, plan, recheck))
                .noting(() -> call.out().term(plan.cost()))
                .run(() -> {
                    new MachinesWiring(call.invocation())
                            .hostSetup()
                            .requireNoBlocker(clusterContext.providers().defaultType());
                    confirm(call, clusterContext, plan);
                    ResizeOrder order = confirmedOrder(call, clusterContext, plan, recheck);
                    RecordedOperation.run(
                            call,
                            clusterContext,
                            call.again(),
                            "resize",
                            progress -> {
                                progress.expect(plan.changes().size());
                                new MembershipWiring(clusterContext).resizeRun(progress).run(order);
                            });
                });
    }

    private static void confirm(Call call, ClusterContext clusterContext, ResizePlan plan) {
        String question =
                "Resize "
                        + Words.count(plan.changes().size(), "machine")
                        + " in "
                        + clusterContext.cluster().name()
                        + (plan.down() == 0 ? "" : ", temporarily stopping " + plan.down())
                        + "? ("
                        + plan.cost().text()
                        + ")";
        boolean free = plan.more().filter(more -> more.perHour().signum() <= 0).isPresent();
        if (!free) {
            call.prompt().confirm(question, Risk.COST);
        } else if (plan.down() > 0) {
            call.prompt().confirm(question);
        }
    }

    /// Asks about the risks of stopping the machines.
    private static ResizeOrder confirmedOrder(
            Call call, ClusterContext clusterContext, ResizePlan plan, PromptRecheck recheck)
            throws InterruptedException {
        Managers managers = managers(call, clusterContext, plan);
        recheck.watch(managers, plan.stopped());
        ResizeOrder order = ResizeOrder.of(plan.changes(), managers);
        if (!order.endangered().isEmpty()) {
            call.risks().confirm(Managers.whileDown(order.endangered()), Risk.LOSE_QUORUM);
        }
        Power.confirmRestart(
                call, new MembershipWiring(clusterContext).outage(managers, plan.stopped()));
        recheck.requireUnchanged();
        return order;
    }

    /// The managers; queried only if a machine has to be stopped.
    private static Managers managers(Call call, ClusterContext clusterContext, ResizePlan plan)
            throws InterruptedException {
        if (plan.down() == 0) {
            return Managers.NONE;
        }
        Managers managers = new MachinesWiring(clusterContext).managerSearch().all();
        if (managers.nodes().isEmpty() && plan.down() > 1) {
            call.out().say(Power.ONE_BY_ONE);
        }
        return managers;
    }
}
