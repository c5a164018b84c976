package belt.operations.membership.upgrade;

import belt.client.NodeSummary;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.access.ssh.ClusterSsh;
import belt.operations.applications.relocation.Relocation;
import belt.operations.membership.power.Batch;
import belt.operations.membership.power.Evacuation;
import belt.operations.membership.power.MachineSteps;
import belt.operations.membership.power.PowerChange;
import belt.operations.membership.power.RollingOperation;
import belt.operations.membership.power.StageProgress;
import belt.operations.membership.upgrade.NodeUpgradePlan.Scope;
import belt.operations.membership.upgrade.NodeUpgradePlan.Step;
import belt.operations.workspace.cluster.ClusterContext;
import belt.provider.Machine;
import belt.provision.ssh.SshClient;
import belt.provision.ssh.SshSession;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Upgrades nodes in batches while the cluster works. Tasks move away first where containers may end; the next batch
/// begins when all nodes of this one are ready again.
///
/// @param clusterContext the cluster
/// @param progress shows how far each node is
/// @param scope what is upgraded beside beltd
/// @param batch how many workers at once
/// @param agreed what the operator was told of tasks and their data
public record NodeUpgrade(
        ClusterContext clusterContext,
        Progress progress,
        Scope scope,
        int batch,
        Relocation agreed) {
    /// @param nodes all nodes of the cluster
    /// @return one outcome a node, except for those not tried after a failure
    public List<Outcome<Machine>> run(NodeUpgradePlan plan, List<NodeSummary> nodes)
            throws InterruptedException {
        progress.expect(plan.steps().size());
        return new RollingOperation(clusterContext, progress)
                .run(plan.batches(nodes, batch), Step::machine, this::steps);
    }

    private List<RollingOperation.Step> steps(List<Step> planned) {
        List<NodeSummary> moving =
                planned.stream().filter(Step::interrupts).map(Step::node).toList();
        Set<String> stopped = names(planned.stream().filter(Step::leftStopped));
        List<Step> upgraded =
                planned.stream().filter(step -> step.interrupts() && !step.leftStopped()).toList();
        var reboots =
                new HashSet<>(
                        scope.packages()
                                ? Set.of()
                                : names(upgraded.stream().filter(Step::reboot)));
        var members = new MemberSteps(clusterContext, progress);
        var machines = new MachineSteps(clusterContext, new StageProgress(progress));
        RollingOperation.Step packages = each -> reboots.addAll(upgradePackages(upgraded, each));
        var evacuation = new Evacuation(clusterContext, Apis.of(clusterContext));
        var waiting = new HashMap<String, Long>();
        return List.of(
                _ -> waiting.putAll(evacuation.runningWithClaims(moving)),
                members.drain(moving, agreed),
                machines.power(
                        PowerChange.START, "starting", each -> stopped.contains(each.name())),
                packages.onlyIf(scope.packages()),
                machines.reboot(each -> reboots.contains(each.name())),
                machines.updateDaemon(_ -> true),
                members.undrain(moving),
                each -> {
                    if (moving.stream()
                            .allMatch(node -> each.findProblem(node.hostname()).isEmpty())) {
                        evacuation.awaitReturn(waiting);
                    }
                },
                this::report);
    }

    private static Set<String> names(Stream<Step> steps) {
        return steps.map(step -> step.machine().name()).collect(Collectors.toSet());
    }

    /// @return the names of machines to reboot
    private Set<String> upgradePackages(List<Step> steps, Batch together)
            throws InterruptedException {
        SshClient ssh =
                new ClusterSsh(clusterContext).client(steps.stream().map(Step::machine).toList());
        List<Fanout.Job<Boolean>> jobs =
                steps.stream()
                        .map(step ->
                                new Fanout.Job<>(
                                        step.machine().name(), () -> upgradePackages(ssh, step)))
                        .toList();
        var reboots = new HashSet<String>();
        for (Outcome<Boolean> outcome : new Fanout(clusterContext.limits().parallel()).run(jobs)) {
            if (outcome instanceof Outcome.Failed<Boolean>(var name, var problem)) {
                together.fail(name, problem);
            } else if (outcome instanceof Outcome.Done<Boolean>(var name, var reboot) && reboot) {
                reboots.add(name);
            }
        }
        return reboots;
    }

    /// @return whether the machine has to reboot
    private boolean upgradePackages(SshClient ssh, Step step) throws InterruptedException {
        String name = step.machine().name();
        try (SshSession session = ssh.connect(ClusterSsh.target(step.machine()))) {
            if (!step.newer().engine().isEmpty()) {
                progress.state(name, "upgrading its engine");
                PackageUpgrades.upgradeEngine(session);
            } else if (step.interrupted() && !step.node().engineVersion().isEmpty()) {
                // the earlier run may have ended between the installation and the restart
                progress.state(name, "restarting its engine");
                PackageUpgrades.restartEngine(session);
            }
            if (scope.system() && step.newer().packages() > 0) {
                progress.state(name, "upgrading its packages");
                PackageUpgrades.upgradeAll(session);
            }
            return step.reboot()
                    || scope.system() && PackageUpgrades.newer(session, false).reboot();
        }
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
