package belt.operations.membership.upgrade;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.access.api.MachineNodes;
import belt.operations.access.api.Managers;
import belt.operations.access.ssh.ClusterSsh;
import belt.operations.applications.relocation.Relocation;
import belt.operations.membership.member.Drainer;
import belt.operations.membership.rolling.Batch;
import belt.operations.membership.rolling.MachineSteps;
import belt.operations.membership.rolling.PowerChange;
import belt.operations.membership.rolling.RollingOperation;
import belt.operations.membership.tracking.UpgradeLock;
import belt.operations.membership.upgrade.NodeUpgradePlan.Step;
import belt.operations.workspace.state.StateProblem;
import belt.provider.Machine;
import belt.provision.ssh.SshClient;
import belt.provision.ssh.SshSession;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Upgrades nodes over SSH in {@link Waves} while the cluster works. Tasks move away first where containers may end; the next wave
/// begins when all nodes of this one are ready again.
///
/// @param progress shows how far each node is
/// @param parallel the maximum of concurrent SSH sessions
public record NodeUpgrade(
        Apis apis,
        UpgradeLock lock,
        MemberSteps members,
        MachineSteps machines,
        ClusterSsh ssh,
        int parallel,
        Progress progress) {

    void run(UpgradePlan plan, Waves.Pace pace, UpgradeResult result) throws InterruptedException {
        // the first phase may have promoted nodes, and changed the leader
        MachineNodes managers = managers();
        List<Step> steps =
                plan.inPlace().feasible().stream()
                        .map(step ->
                                managers.findOfMachine(step.name())
                                        .filter(_ -> ManagerUpgradePlan.isManager(step.node()))
                                        .map(step::withNode)
                                        .orElse(step))
                        .toList();
        progress.expect(steps.size());
        var waves = new Waves(steps, pace);
        while (waves.hasNext()) {
            lock.awaitOtherOperations();
            ClusterClient client = apis.manager().client();
            List<Step> wave =
                    stillEligible(client, waves.next(new DisruptionBudget(client)), result);
            List<Outcome<Machine>> outcomes = wave.isEmpty() ? List.of() : upgrade(wave, plan);
            for (int i = 0; i < wave.size(); i++) {
                Step step = wave.get(i);
                result.add(outcomes.get(i));
                if (outcomes.get(i) instanceof Outcome.Failed<Machine>) {
                    waves.failed(step);
                } else {
                    waves.succeeded(step);
                    if (step.scope().reboot()) {
                        lock.addFinished(step.name());
                    }
                }
            }
        }
        if (!waves.isStopped()) {
            lock.clearFinished();
        } else {
            result.stoppedBefore(waves.untouched());
        }
    }

    private MachineNodes managers() throws InterruptedException {
        return apis.machineNodes(
                apis.manager().client().nodes().list(Map.of("role", List.of("manager"))));
    }

    /// Nodes may have failed, left the cluster or become managers since the plan was made.
    private List<Step> stillEligible(ClusterClient client, List<Step> wave, UpgradeResult result) {
        MachineNodes nodes = apis.machineNodes(client, wave.stream().map(Step::name).toList());
        var eligible = new ArrayList<Step>();
        for (Step step : wave) {
            NodeSummary node = nodes.findOfMachine(step.name()).orElse(null);
            if (node == null || node.operations().retirement() != null) {
                progress.done(step.name(), "is leaving the cluster");
            } else if (!node.id().equals(step.node().id())
                    || (node.manager() && !step.node().manager())) {
                skip(
                        step,
                        new BeltException.Conflict(
                                StateProblem.OUTDATED,
                                step.name() + " was replaced or promoted during the upgrade"),
                        result);
            } else if (NodeUpgradePlan.isDown(node) && !step.broken()) {
                skip(step, NodeUpgradePlan.down(step.machine()), result);
            } else {
                eligible.add(step);
            }
        }
        return eligible;
    }

    private void skip(Step step, BeltException cause, UpgradeResult result) {
        result.skip(step.name(), cause);
        progress.failed(step.name(), String.valueOf(cause.getMessage()));
    }

    /// @return the outcomes in the order of the wave
    private List<Outcome<Machine>> upgrade(List<Step> wave, UpgradePlan plan)
            throws InterruptedException {
        var batch = new Batch(wave.stream().map(Step::machine).toList());
        List<RollingOperation.Step> steps = steps(wave, plan.byDrain());
        if (!wave.getFirst().node().manager()) {
            return RollingOperation.run(batch, steps);
        }
        return lock.get(() -> {
            requireQuorumAsPlanned(wave.getFirst(), plan);
            return RollingOperation.run(batch, steps);
        });
    }

    /// Hours may have passed since the operator accepted the plan's risks.
    private void requireQuorumAsPlanned(Step step, UpgradePlan plan) throws InterruptedException {
        Set<String> name = Set.of(step.name());
        if (step.interrupts()
                && Managers.of(apis.machineNodes(plan.nodes())).vital(name).isEmpty()) {
            Managers.of(managers())
                    .lossWithout(name)
                    .ifPresent(loss -> {
                        throw new BeltException.Refused(UpgradeProblem.QUORUM, loss)
                                .withRemedy("belt node ls");
                    });
        }
    }

    private List<RollingOperation.Step> steps(List<Step> planned, Relocation agreed) {
        var work = new NodeBatch();
        planned.forEach(step -> step.execute(work));
        List<NodeSummary> moving = work.drained();

        RollingOperation.Step packages = each -> runCommands(work.commands(), each);

        RollingOperation.Step start =
                each ->
                        lock.run(() ->
                                machines.power(PowerChange.START, "starting", work::starts)
                                        .run(each));
        var drains = new ArrayList<Drainer.Started>();
        return List.of(
                members.drain(moving, agreed, drains::add),
                start.onlyIf(planned.stream().anyMatch(Step::leftStopped)),
                packages.onlyIf(!work.commands().isEmpty()),
                each ->
                        machines.reboot(machine ->
                                        work.reboots(machine)
                                                && each.findProblem(machine.name()).isEmpty())
                                .run(each),
                machines.updateDaemon(_ -> true),
                members.undrain(moving),
                each -> {
                    if (!drains.isEmpty()
                            && planned.stream().map(Step::machine).allMatch(each::isSound)) {
                        drains.getFirst().awaitReturn();
                    }
                },
                this::report);
    }

    private void runCommands(Map<Machine, List<NodeBatch.Command>> commands, Batch together)
            throws InterruptedException {
        SshClient client = ssh.client(List.copyOf(commands.keySet())).compressing();
        var jobs = new ArrayList<Fanout.Job<Machine>>();
        commands.forEach((machine, own) ->
                jobs.add(
                        new Fanout.Job<>(machine.name(), () -> runCommands(client, machine, own))));
        for (Outcome<Machine> outcome : new Fanout(parallel).run(jobs)) {
            if (outcome instanceof Outcome.Failed<Machine>(var name, var problem)) {
                together.fail(name, problem);
            }
        }
    }

    private Machine runCommands(SshClient client, Machine machine, List<NodeBatch.Command> commands)
            throws InterruptedException {
        try (SshSession session = client.connect(ClusterSsh.target(machine))) {
            for (NodeBatch.Command command : commands) {
                progress.state(machine.name(), command.state());
                command.work().run(session);
            }
        }
        return machine;
    }

    private void report(Batch ended) {
        for (Machine machine : ended.machines(_ -> true)) {
            ended.findProblem(machine.name())
                    .ifPresentOrElse(
                            problem ->
                                    progress.failed(
                                            machine.name(), String.valueOf(problem.getMessage())),
                            () -> progress.done(machine.name(), "upgraded"));
        }
    }
}
