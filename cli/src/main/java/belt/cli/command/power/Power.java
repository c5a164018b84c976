package belt.cli.command.power;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Globals;
import belt.cli.command.PromptRecheck;
import belt.cli.command.RelocationGuard;
import belt.cli.command.Spec;
import belt.cli.command.op.RecordedOperation;
import belt.cli.output.Result;
import belt.core.Outcome;
import belt.operations.access.AccessWiring;
import belt.operations.access.api.Managers;
import belt.operations.applications.relocation.Relocation;
import belt.operations.machines.MachinesWiring;
import belt.operations.membership.MembershipWiring;
import belt.operations.membership.member.Outage;
import belt.operations.membership.rolling.PowerChange;
import belt.operations.membership.tracking.OperationRecorder;
import belt.operations.workspace.WorkspaceWiring;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.cluster.Nodes;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.operations.workspace.cluster.StoppedMachines;
import belt.operations.workspace.invocation.Risk;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import belt.provider.Machine;
import belt.provider.MachineState;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// `belt start`, `belt stop`, `belt restart`.
final class Power implements Command {
    static final String ONE_BY_ONE =
            "cannot identify the managers because none is responding: stopping the machines one at a time";

    private final PowerChange change;

    Power(PowerChange change) {
        this.change = change;
    }

    @Override
    public Spec spec() {
        String summary =
                switch (change) {
                    case START -> "Start stopped machines";
                    case STOP -> "Stop machines, keeping their disks";
                    case RESTART -> "Restart machines";
                    case KILL -> throw new IllegalStateException("belt machine has that");
                };
        Spec spec =
                Spec.of(Spec.Group.MACHINES, change.word(), summary)
                        .target(Spec.Target.MACHINES)
                        .askingManager()
                        .arguments("SELECTOR…")
                        .options(Globals.CANARY, Globals.MAX_FAIL)
                        .example(
                                "belt " + change.word() + " 'node[1:2]'",
                                change.word() + " two machines");
        return change == PowerChange.RESTART
                ? spec.example(
                                "belt restart 'web[1:500]' --canary 1 --max-fail 5%",
                                "restart one first, then 16 at a time; stop if over 5% fail")
                        .note(
                                "Workers restart concurrently. Managers restart one at a time, with the leader last, and"
                                        + " belt waits for each one to recover.")
                : spec;
    }

    @Override
    public int run(Call call) throws InterruptedException {
        ClusterContext clusterContext = ClusterContext.of(call.invocation(), call.cluster());
        var recheck = new PromptRecheck(call, clusterContext);
        List<Machine> all = new WorkspaceWiring(clusterContext).listing().refreshed(false);
        List<Machine> machines =
                new AccessWiring(clusterContext).selection().among(call.arguments(), all);
        return Execution.of(
                        call,
                        machines,
                        machine ->
                                isStopped(machine)
                                        ? PlannedChange.keep(
                                                "machine", machine.name(), "is stopped")
                                        : PlannedChange.update(
                                                        "machine",
                                                        machine.name(),
                                                        Phrase.note(change.word()))
                                                .binding(machine.id()))
                .noting(() ->
                        confirm(
                                call,
                                clusterContext,
                                machines,
                                managers(clusterContext),
                                machines.size() == all.size()))
                .run(() -> {
                    new MachinesWiring(call.invocation())
                            .hostSetup()
                            .requireNoBlocker(clusterContext.providers().defaultType());
                    confirm(call, clusterContext, machines);
                    Managers managers = managers(clusterContext);
                    recheck.watch(managers, names(machines));
                    confirm(
                            call,
                            clusterContext,
                            machines,
                            managers,
                            machines.size() == all.size());
                    recheck.requireUnchanged();
                    OperationRecorder.Work work =
                            progress -> {
                                progress.expect(machines.size());
                                List<Outcome<Machine>> outcomes =
                                        new MembershipWiring(clusterContext)
                                                .powerRun(progress)
                                                .run(change, machines, managers);
                                OutcomeSummary.remember(clusterContext.cluster(), outcomes);
                                OutcomeSummary.values(outcomes)
                                        .forEach(machine ->
                                                call.out()
                                                        .result(
                                                                Result.of(
                                                                        "machine",
                                                                        machine.name(),
                                                                        change.done())));
                                OutcomeSummary.require(outcomes, "were not " + change.done());
                            };
                    if (change == PowerChange.STOP
                            && managers.lossWithout(names(machines)).isPresent()) {
                        RecordedOperation.runUnrecorded(
                                call, clusterContext, call.again(), change.word(), work);
                    } else {
                        RecordedOperation.run(
                                call, clusterContext, call.again(), change.word(), work);
                    }
                });
    }

    private boolean isStopped(Machine machine) {
        return change == PowerChange.STOP && machine.state() == MachineState.STOPPED;
    }

    private Managers managers(ClusterContext clusterContext) throws InterruptedException {
        return switch (change) {
            case STOP, RESTART -> new MachinesWiring(clusterContext).managerSearch().all();
            case START, KILL -> Managers.NONE;
        };
    }

    private void confirm(Call call, ClusterContext clusterContext, List<Machine> machines) {
        if (change.down() && machines.size() > 1) {
            String verb = change == PowerChange.STOP ? "Stop " : "Restart ";
            call.prompt()
                    .confirm(
                            verb
                                    + machines.size()
                                    + " machines in "
                                    + clusterContext.cluster().name()
                                    + "?");
        }
    }

    /// @param whole whether no machine of the cluster is left running: then the outage is intended
    private void confirm(
            Call call,
            ClusterContext clusterContext,
            List<Machine> machines,
            Managers managers,
            boolean whole)
            throws InterruptedException {
        Set<String> names =
                names(machines.stream().filter(each -> !StoppedMachines.isRecorded(each)).toList());
        var outage = new MembershipWiring(clusterContext).outage(managers, names);
        if (change == PowerChange.STOP && !whole) {
            managers.toleranceWithout(names).ifPresent(call.out()::say);
            managers.lossWithout(names)
                    .ifPresent(loss -> call.risks().accept(loss, Risk.LOSE_QUORUM));
            confirmData(call, outage, outage.ofStop());
        }
        if (change == PowerChange.RESTART) {
            List<String> vital = managers.vital(names);
            if (!vital.isEmpty() && managers.count() > 1) {
                call.risks().confirm(Managers.whileDown(vital), Risk.LOSE_QUORUM);
            }
            confirmRestart(call, outage);
            if (managers.nodes().isEmpty() && machines.size() > 1) {
                call.out().say(ONE_BY_ONE);
            }
        }
    }

    /// Asks about machines that are down for a while. A cluster's only node has no other way, and nobody to lose its tasks to.
    static void confirmRestart(Call call, Outage outage) throws InterruptedException {
        if (Nodes.all(call.cluster()).size() > 1) {
            outage.quorumDoubt().ifPresent(doubt -> call.risks().accept(doubt, Risk.LOSE_QUORUM));
            confirmData(call, outage, outage.ofRestart());
        }
    }

    /// That the managers do not answer is asked about once.
    private static void confirmData(Call call, Outage outage, Relocation relocation) {
        var guard = new RelocationGuard(call, relocation);
        guard.show();
        if (outage.quorumDoubt().isEmpty()) {
            guard.ask();
        }
    }

    private static Set<String> names(List<Machine> machines) {
        return machines.stream().map(Machine::name).collect(Collectors.toSet());
    }
}
