package belt.operations.power;

import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.operations.Progress;
import belt.operations.api.Apis;
import belt.operations.cluster.ClusterContext;
import belt.operations.machine.MachineOperations;
import belt.operations.power.NodeUpgradePlan.Scope;
import belt.operations.power.NodeUpgradePlan.Step;
import belt.operations.relocation.Relocation;
import belt.operations.ssh.ClusterSsh;
import belt.provider.Machine;
import belt.provision.ssh.SshClient;
import belt.provision.ssh.SshSession;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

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
        return new RollingBatches(clusterContext, progress)
                .run(plan.batches(nodes, batch), this::together);
    }

    private List<Outcome<Machine>> together(List<Step> steps) throws InterruptedException {
        List<NodeSummary> moving = steps.stream().filter(Step::interrupts).map(Step::node).toList();
        var failed = new HashMap<String, BeltException>();
        try {
            Apis apis = Apis.of(clusterContext);
            steps.stream()
                    .filter(Step::interrupts)
                    .forEach(step -> progress.state(step.machine().name(), "moving its tasks"));
            var evacuation = new Evacuation(clusterContext, apis);
            evacuation.requireAsPlanned(moving, agreed);
            evacuation.begin(moving);
        } catch (BeltException e) {
            steps.forEach(step -> failed.put(step.machine().name(), e));
            return outcomes(steps, failed);
        }
        try {
            return upgraded(steps, moving, failed);
        } catch (BeltException | InterruptedException e) {
            sayDrained(moving);
            throw e;
        }
    }

    private List<Outcome<Machine>> upgraded(
            List<Step> steps, List<NodeSummary> moving, Map<String, BeltException> failed)
            throws InterruptedException {
        var stage = new StageProgress(progress);
        List<Machine> stopped =
                steps.stream().filter(Step::leftStopped).map(Step::machine).toList();
        if (!stopped.isEmpty()) {
            stopped.forEach(machine -> progress.state(machine.name(), "starting"));
            ResizeRun.keep(new MachineOperations(clusterContext, stage).start(stopped), failed);
        }
        Set<String> reboots = upgradePackages(steps, failed);
        List<Machine> rebooting = machines(steps, reboots);
        if (!rebooting.isEmpty()) {
            rebooting.forEach(machine -> progress.state(machine.name(), "rebooting"));
            ResizeRun.keep(new Reboots(clusterContext, stage).run(rebooting), failed);
        }
        List<Machine> all =
                steps.stream()
                        .map(step -> clusterContext.cluster().inventory().latest(step.machine()))
                        .toList();
        new RecoveryWaiter(clusterContext, stage, true)
                .keepingTasks(all)
                .forEach(failed::putIfAbsent);
        restore(moving, failed);
        return outcomes(steps, failed);
    }

    /// @return the names of machines to reboot
    private Set<String> upgradePackages(List<Step> steps, Map<String, BeltException> failed)
            throws InterruptedException {
        var reboots = new HashSet<String>();
        List<Step> upgraded =
                steps.stream().filter(step -> step.interrupts() && !step.leftStopped()).toList();
        if (!scope.packages()) {
            upgraded.stream()
                    .filter(Step::reboot)
                    .forEach(step -> reboots.add(step.machine().name()));
            return reboots;
        }
        SshClient ssh =
                new ClusterSsh(clusterContext)
                        .client(upgraded.stream().map(Step::machine).toList());
        List<Fanout.Job<Boolean>> jobs =
                upgraded.stream()
                        .map(step ->
                                new Fanout.Job<>(
                                        step.machine().name(), () -> upgradePackages(ssh, step)))
                        .toList();
        for (Outcome<Boolean> outcome : new Fanout(clusterContext.limits().parallel()).run(jobs)) {
            switch (outcome) {
                case Outcome.Done<Boolean>(var name, var reboot) -> {
                    if (reboot) {
                        reboots.add(name);
                    }
                }
                case Outcome.Failed<Boolean>(var name, var problem) -> failed.put(name, problem);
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

    /// Nodes that did not come back keep their label: running the command again continues them.
    private void restore(List<NodeSummary> moved, Map<String, BeltException> failed)
            throws InterruptedException {
        if (moved.isEmpty()) {
            return;
        }
        Apis apis = Apis.of(clusterContext);
        var ready = new ArrayList<NodeSummary>();
        for (NodeSummary node : moved) {
            if (!failed.containsKey(node.hostname()) || isBack(apis, node)) {
                ready.add(node);
            }
        }
        new Evacuation(clusterContext, apis).end(ready);
        sayDrained(moved.stream().filter(node -> !ready.contains(node)).toList());
    }

    /// The leader calls a restarting node ready for two minutes, so its own API is asked too.
    private boolean isBack(Apis apis, NodeSummary node) throws InterruptedException {
        List<Machine> machine =
                clusterContext.cluster().inventory().machines().stream()
                        .filter(each -> each.name().equals(node.hostname()))
                        .toList();
        return apis.manager().client().requireNode(node.id()).ready()
                && !apis.answering(machine).isEmpty();
    }

    /// Nodes get no tasks until somebody continues them.
    private void sayDrained(List<NodeSummary> nodes) {
        if (nodes.isEmpty()) {
            return;
        }
        List<String> names = nodes.stream().map(NodeSummary::hostname).toList();
        clusterContext
                .out()
                .warn(
                        String.join(", ", names)
                                + (names.size() == 1 ? " is" : " are")
                                + " drained for now: the same command continues; belt node upgrade "
                                + String.join(" ", names)
                                + " alone lets tasks come back");
    }

    private List<Machine> machines(List<Step> steps, Set<String> names) {
        return steps.stream()
                .map(Step::machine)
                .filter(machine -> names.contains(machine.name()))
                .toList();
    }

    private List<Outcome<Machine>> outcomes(List<Step> steps, Map<String, BeltException> failed) {
        var outcomes = new ArrayList<Outcome<Machine>>();
        for (Step step : steps) {
            String name = step.machine().name();
            BeltException problem = failed.get(name);
            if (problem == null) {
                progress.done(name, "upgraded");
                outcomes.add(new Outcome.Done<>(name, step.machine()));
            } else {
                progress.failed(name, String.valueOf(problem.getMessage()));
                outcomes.add(new Outcome.Failed<>(name, problem));
            }
        }
        return outcomes;
    }
}
