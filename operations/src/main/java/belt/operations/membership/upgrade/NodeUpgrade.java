package belt.operations.membership.upgrade;

import belt.client.NodeSummary;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.operations.Progress;
import belt.operations.access.api.MachineNodes;
import belt.operations.access.ssh.ClusterSsh;
import belt.operations.applications.relocation.Relocation;
import belt.operations.membership.member.Evacuation;
import belt.operations.membership.rolling.Batch;
import belt.operations.membership.rolling.MachineSteps;
import belt.operations.membership.rolling.PowerChange;
import belt.operations.membership.rolling.RollingOperation;
import belt.operations.membership.upgrade.NodeUpgradePlan.Step;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import belt.provision.ssh.SshClient;
import belt.provision.ssh.SshSession;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Upgrades nodes in batches while the cluster works. Tasks move away first where containers may end; the next batch
/// begins when all nodes of this one are ready again.
///
/// @param progress shows how far each node is
/// @param parallel the maximum of concurrent SSH sessions
public record NodeUpgrade(
        ClusterState cluster,
        RollingOperation rolling,
        MemberSteps members,
        MachineSteps machines,
        Evacuation evacuation,
        ClusterSsh ssh,
        int parallel,
        Progress progress) {

    /// @param nodes all nodes of the cluster
    /// @param batch how many workers at once
    /// @param agreed what the operator was told about tasks and their data
    /// @return one outcome a node, except for those not tried after a failure
    public List<Outcome<Machine>> run(
            NodeUpgradePlan plan, List<NodeSummary> nodes, int batch, Relocation agreed)
            throws InterruptedException {
        progress.expect(plan.steps().size());
        return rolling.run(
                plan.batches(MachineNodes.of(cluster, nodes), batch),
                Step::machine,
                planned -> steps(planned, agreed));
    }

    private List<RollingOperation.Step> steps(List<Step> planned, Relocation agreed) {
        var work = new NodeBatch();
        planned.forEach(step -> step.execute(work));
        List<NodeSummary> moving = work.drained();

        RollingOperation.Step packages = each -> runCommands(work.commands(), each);

        var waiting = new HashMap<String, Long>();
        return List.of(
                _ -> waiting.putAll(evacuation.runningWithClaims(moving)),
                members.drain(moving, agreed),
                machines.power(PowerChange.START, "starting", work::starts),
                packages.onlyIf(!work.commands().isEmpty()),
                each ->
                        machines.reboot(machine ->
                                        work.reboots(machine)
                                                && each.findProblem(machine.name()).isEmpty())
                                .run(each),
                machines.updateDaemon(_ -> true),
                members.undrain(moving),
                each -> {
                    if (moving.stream()
                            .allMatch(node -> each.findProblem(members.nameOf(node)).isEmpty())) {
                        evacuation.awaitReturn(waiting);
                    }
                },
                this::report);
    }

    private void runCommands(Map<Machine, List<NodeBatch.Command>> commands, Batch together)
            throws InterruptedException {
        SshClient client = ssh.client(List.copyOf(commands.keySet()));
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
