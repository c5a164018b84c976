package belt.cli.command.compat.dockermachine;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Spec;
import belt.operations.Progress;
import belt.operations.access.AccessWiring;
import belt.operations.access.ssh.ClusterSsh;
import belt.operations.machines.MachinesWiring;
import belt.operations.membership.upgrade.PackageUpgrades;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import belt.provider.Machine;
import belt.provider.MachineState;
import belt.provision.ssh.SshSession;
import java.util.List;

/// `belt machine upgrade`: the newest engine that the machine's own package source has.
final class Upgrade implements Command {
    @Override
    public Spec spec() {
        return Verb.spec("upgrade", "Upgrade Docker Engine on machines to the latest version")
                .arguments("[NAME…]")
                .example(
                        "belt machine upgrade node1",
                        "upgrade from the machine's package repositories")
                .note(
                        "Machines are upgraded one at a time. Docker Engine is not restarted if it is already up to date.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        var fleet = new Fleet(call);
        ClusterContext clusterContext = fleet.clusterContext();

        List<Machine> machines = fleet.refreshed(fleet.named());
        return Execution.of(
                        call,
                        machines,
                        machine ->
                                PlannedChange.update(
                                        "machine",
                                        machine.name(),
                                        Phrase.note("upgrade the engine")))
                .locking(clusterContext, "machine upgrade")
                .run(() -> {
                    try (Progress progress = call.progress("upgrade")) {
                        for (Machine machine : machines) {
                            call.interrupts().check();
                            Machine running = started(call, clusterContext, progress, machine);
                            upgrade(call, clusterContext, running);
                            progress.done(machine.name(), "upgraded");
                        }
                    }
                });
    }

    private static Machine started(
            Call call, ClusterContext clusterContext, Progress progress, Machine machine)
            throws InterruptedException {
        if (machine.state() != MachineState.STOPPED) {
            return machine;
        }
        call.out().line("Starting machine so machine can be upgraded...");
        var outcomes = new MachinesWiring(clusterContext).power(progress).start(List.of(machine));
        OutcomeSummary.require(outcomes, "were not started");
        return OutcomeSummary.values(outcomes).getFirst();
    }

    private static void upgrade(Call call, ClusterContext clusterContext, Machine machine)
            throws InterruptedException {
        call.out().line("Upgrading docker...");
        var client = new AccessWiring(clusterContext).ssh().client(List.of(machine));
        try (SshSession session = client.connect(ClusterSsh.target(machine))) {
            if (PackageUpgrades.upgradeEngine(session, List.of())) {
                call.out().line("Restarting docker...");
            } else {
                call.out().say("Docker Engine on " + machine.name() + " is already up to date");
            }
        }
    }
}
