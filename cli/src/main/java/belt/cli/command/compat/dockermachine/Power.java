package belt.cli.command.compat.dockermachine;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Exit;
import belt.cli.command.Globals;
import belt.cli.command.LockedRun;
import belt.cli.command.RelocationGuard;
import belt.cli.command.Spec;
import belt.core.BeltException;
import belt.core.Outcome;
import belt.operations.Progress;
import belt.operations.access.AccessWiring;
import belt.operations.access.api.Managers;
import belt.operations.access.ssh.ClusterSsh;
import belt.operations.machines.MachinesWiring;
import belt.operations.machines.machine.MachinePower;
import belt.operations.membership.MembershipWiring;
import belt.operations.membership.rolling.PowerChange;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.cluster.MachineProblem;
import belt.operations.workspace.cluster.Nodes;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.operations.workspace.cluster.Providers;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import belt.provider.Capability;
import belt.provider.Machine;
import belt.provider.MachineState;
import belt.provider.ProviderType;
import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.SshSession;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// `belt machine start`, `stop`, `restart`, `kill`.
final class Power implements Command {
    private final PowerChange change;

    Power(PowerChange change) {
        this.change = change;
    }

    @Override
    public Spec spec() {
        return Verb.spec(change.word(), summary())
                .arguments("[NAME…]")
                .options(Globals.CANARY, Globals.MAX_FAIL)
                .example("belt machine " + change.word() + " node1", change.word() + " one machine")
                .example(
                        "belt machine " + change.word() + " 'node[1:3]'",
                        change.word() + " several machines")
                .note("If you omit the name, the command uses the machine named default.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        var fleet = new Fleet(call);
        List<Machine> named = fleet.named();
        ClusterContext clusterContext = fleet.clusterContext();
        List<Machine> machines = fleet.refreshed(named);
        return Execution.of(call, machines, this::plan)
                .exit(() -> {
                    if (change == PowerChange.RESTART
                            && machines.stream()
                                    .allMatch(machine -> restartsBySsh(call, machine))) {
                        return reboot(call, clusterContext, machines);
                    }
                    var before = new ArrayList<Machine>();
                    var todo = new ArrayList<Machine>();
                    for (Machine machine : machines) {
                        call.out().line(doing() + " \"" + machine.name() + "\"...");
                        (alreadyThere(machine) ? before : todo).add(machine);
                    }
                    List<Outcome<Machine>> outcomes =
                            todo.isEmpty() ? List.of() : change(call, clusterContext, todo);
                    for (Machine machine : OutcomeSummary.values(outcomes)) {
                        call.out()
                                .line(
                                        "Machine \""
                                                + machine.name()
                                                + "\" was "
                                                + change.done()
                                                + ".");
                    }
                    if (change.up()) {
                        hint(call);
                    }
                    OutcomeSummary.require(outcomes, "were not changed");
                    if (!before.isEmpty()) {
                        throw already(before);
                    }
                    return Exit.DONE;
                });
    }

    private PlannedChange plan(Machine machine) {
        return alreadyThere(machine)
                ? PlannedChange.keep(
                        "machine", machine.name(), "is " + MachinePower.word(machine.state()))
                : PlannedChange.update("machine", machine.name(), Phrase.note(change.word()))
                        .binding(machine.id());
    }

    private boolean alreadyThere(Machine machine) {
        return switch (change) {
            case START -> machine.state() == MachineState.ACTIVE;
            case STOP, KILL -> machine.state() == MachineState.STOPPED;
            case RESTART -> false;
        };
    }

    /// Machines that are in the wanted state already: a failure in Docker Machine.
    private BeltException already(List<Machine> machines) {
        String word = change == PowerChange.START ? "running" : "stopped";
        List<String> names = machines.stream().map(each -> "\"" + each.name() + "\"").toList();
        return new BeltException.Conflict(
                MachineProblem.ALREADY,
                names.size() == 1
                        ? "Machine " + names.getFirst() + " is already " + word
                        : "Machines " + String.join(", ", names) + " are already " + word);
    }

    private List<Outcome<Machine>> change(
            Call call, ClusterContext clusterContext, List<Machine> machines)
            throws InterruptedException {
        Managers managers = managers(call, clusterContext, machines);
        return LockedRun.of(call, clusterContext, "machine " + change.word())
                .continuedBy(call.again())
                .get(() -> {
                    try (Progress progress = call.progress(change.word())) {
                        progress.expect(machines.size());
                        if (change.up()
                                && machines.stream()
                                        .anyMatch(each ->
                                                Nodes.isNode(clusterContext.cluster(), each))) {
                            call.out().line("Waiting for SSH to be available...");
                        }
                        return new MembershipWiring(clusterContext)
                                .powerRun(progress)
                                .run(change, machines, managers);
                    }
                });
    }

    /// Docker Machine asks no question here, so the effect on the cluster is only printed.
    private Managers managers(Call call, ClusterContext clusterContext, List<Machine> machines)
            throws InterruptedException {
        if (change == PowerChange.START) {
            return Managers.NONE;
        }
        Managers managers = new MachinesWiring(clusterContext).managerSearch().all();
        Set<String> names = machines.stream().map(Machine::name).collect(Collectors.toSet());
        var outage = new MembershipWiring(clusterContext).outage(managers, names);
        boolean restarts = change == PowerChange.RESTART;
        (restarts ? managers.doubtAbout(names) : managers.lossWithout(names))
                .ifPresent(call.out()::warn);
        new RelocationGuard(call, restarts ? outage.ofRestart() : outage.ofStop()).show();
        return managers;
    }

    private String doing() {
        return switch (change) {
            case START -> "Starting";
            case STOP -> "Stopping";
            case RESTART -> "Restarting";
            case KILL -> "Killing";
        };
    }

    private String summary() {
        return switch (change) {
            case START -> "Start machines";
            case STOP -> "Stop machines gracefully, keeping their disks";
            case RESTART -> "Restart machines";
            case KILL -> "Force machines to power off immediately";
        };
    }

    private void hint(Call call) {
        String what = change == PowerChange.START ? "Started" : "Restarted";
        call.out()
                .line(
                        what
                                + " machines may have new IP addresses. You may need to re-run the `belt machine env` command.");
    }

    /// As Docker Machine did with `generic`: a host that its provider cannot restart is rebooted over SSH.
    private static boolean restartsBySsh(Call call, Machine machine) {
        ProviderType type = Providers.require(machine.provider(), call.io().environment());
        return !type.can(Capability.RESTART) && !type.can(Capability.STOP_START);
    }

    private int reboot(Call call, ClusterContext clusterContext, List<Machine> machines)
            throws InterruptedException {
        for (Machine machine : machines) {
            call.out().line(doing() + " \"" + machine.name() + "\"...");
            try (SshSession session =
                    new AccessWiring(clusterContext)
                            .ssh()
                            .client(List.of(machine))
                            .connect(ClusterSsh.target(machine))) {
                // in the background: the reply must be sent before the network goes down
                session.require(
                        "restart itself",
                        RemoteCommand.of("(sleep 1; reboot) >/dev/null 2>&1 &").root());
            }
            call.out().line("Machine \"" + machine.name() + "\" was " + change.done() + ".");
        }
        hint(call);
        return Exit.DONE;
    }
}
