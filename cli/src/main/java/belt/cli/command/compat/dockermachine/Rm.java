package belt.cli.command.compat.dockermachine;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.DeletedData;
import belt.cli.command.Execution;
import belt.cli.command.Globals;
import belt.cli.command.Opt;
import belt.cli.command.PromptRecheck;
import belt.cli.command.RelocationGuard;
import belt.cli.command.Spec;
import belt.cli.term.TerminalPrompt;
import belt.core.BeltException;
import belt.core.Outcome;
import belt.operations.Progress;
import belt.operations.access.AccessWiring;
import belt.operations.access.api.Managers;
import belt.operations.machines.MachinesWiring;
import belt.operations.machines.machine.MachineRemover;
import belt.operations.membership.MembershipWiring;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import belt.provider.Machine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// `belt machine rm`.
final class Rm implements Command {
    private final Opt<Boolean> force =
            Opt.flag("-f, --force")
                    .help(
                            "skip the prompt, and delete the local record even if the provider returns an error");

    @Override
    public Spec spec() {
        return Verb.spec("rm", "Remove machines and all their data")
                .arguments("NAME…")
                .options(force)
                .example("belt machine rm node1", "remove a machine after confirmation")
                .example("belt machine rm -y 'node[1:3]'", "remove machines without prompting")
                .note(
                        "If a machine no longer exists at its provider, only its record is removed. For"
                                + " compatibility with Docker Machine, this command requires --accept-risk only if a service of the remaining cluster loses its data.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        var fleet = new Fleet(call);
        List<Machine> machines = fleet.named();
        ClusterContext clusterContext = fleet.clusterContext();
        var recheck = new PromptRecheck(call, clusterContext);
        var guards = new ArrayList<RelocationGuard>();
        return Execution.of(
                        call,
                        machines,
                        machine ->
                                PlannedChange.remove(
                                        "machine",
                                        machine.name(),
                                        Phrase.join(
                                                " ", List.of(machine.provider(), machine.id()))))
                .checking(() -> {
                    call.out()
                            .line(
                                    "About to remove "
                                            + String.join(
                                                    ", ",
                                                    machines.stream().map(Machine::name).toList()));
                    call.out()
                            .line(
                                    "WARNING: This action will delete both local reference and remote instance.");
                })
                .guarded(() -> warn(call, clusterContext, machines, recheck).ifPresent(guards::add))
                .checking(() ->
                        new TerminalPrompt(
                                        call.io(),
                                        call.has(force) || call.has(Globals.YES),
                                        List.of(),
                                        call::findClusterName)
                                .confirm("Are you sure?"))
                .checking(recheck::requireUnchanged)
                .locking(clusterContext, "machine rm")
                .run(() -> {
                    try (Progress progress = call.progress("rm")) {
                        progress.expect(machines.size());
                        new AccessWiring(clusterContext)
                                .dnsWithdrawer()
                                .release(
                                        machines.stream().map(Machine::name).toList(),
                                        clusterContext.cluster().managesDns(),
                                        call.out()::warn);
                        new MembershipWiring(clusterContext).nodeCleanup(progress).run(machines);
                        remove(
                                call,
                                clusterContext,
                                machines,
                                new MachinesWiring(clusterContext).remover(progress));
                    }
                    for (RelocationGuard guard : guards) {
                        guard.reassignClaims();
                    }
                });
    }

    /// Docker Machine asks for no risk, so only the data of a cluster that continues needs one. Other effects are only printed.
    ///
    /// @return empty if no working cluster remains
    private static Optional<RelocationGuard> warn(
            Call call, ClusterContext clusterContext, List<Machine> machines, PromptRecheck recheck)
            throws InterruptedException {
        if (machines.size() < clusterContext.cluster().inventory().machines().size()) {
            Set<String> names = machines.stream().map(Machine::name).collect(Collectors.toSet());
            Managers managers = new MachinesWiring(clusterContext).managerSearch().all();
            recheck.watch(managers, names);
            managers.lossWithout(names).ifPresent(call.out()::warn);
            var guard =
                    new RelocationGuard(
                            call,
                            new MembershipWiring(clusterContext)
                                    .outage(managers, names)
                                    .ofDeletion());
            guard.show();
            new DeletedData(call).showMachines(clusterContext, managers, machines);
            // Docker Machine removes the machines of a broken cluster without a question.
            boolean unknown = !guard.relocation().doubt().isEmpty() && managers.nodes().isPresent();
            if (unknown || !guard.relocation().data().isEmpty()) {
                guard.ask();
            }
            return Optional.of(guard).filter(_ -> managers.lossWithout(names).isEmpty());
        }
        new DeletedData(call).showMachines(clusterContext, machines);
        return Optional.empty();
    }

    private void remove(
            Call call, ClusterContext clusterContext, List<Machine> machines, MachineRemover work)
            throws InterruptedException {
        List<Outcome<Machine>> outcomes;
        try {
            outcomes = work.delete(machines);
        } catch (BeltException e) { // its provider cannot be reached at all
            if (!call.has(force)) {
                throw e;
            }
            outcomes =
                    machines.stream()
                            .map(machine ->
                                    (Outcome<Machine>)
                                            new Outcome.Failed<Machine>(machine.name(), e))
                            .toList();
        }
        for (Outcome<Machine> outcome : outcomes) {
            switch (outcome) {
                case Outcome.Done<Machine>(var node, _) -> removed(call, clusterContext, node);
                case Outcome.Failed<Machine>(var node, var problem) -> {
                    if (call.has(force)) {
                        call.out()
                                .warn(
                                        node
                                                + " was removed from the inventory but not from its provider: "
                                                + problem.getMessage());
                        clusterContext.cluster().inventory().remove(List.of(node));
                        removed(call, clusterContext, node);
                    }
                }
            }
        }
        if (!call.has(force)) {
            OutcomeSummary.require(outcomes, "were not removed");
        }
        if (clusterContext.cluster().inventory().machines().isEmpty() && !call.has(force)) {
            work.forgetCluster();
        }
    }

    private static void removed(Call call, ClusterContext clusterContext, String node) {
        if (clusterContext.cluster().activeHost().filter(node::equals).isPresent()) {
            clusterContext.cluster().deactivate();
        }
        call.out().line("Successfully removed " + node);
    }
}
