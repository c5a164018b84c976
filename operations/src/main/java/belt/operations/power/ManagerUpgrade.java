package belt.operations.power;

import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.Outcome;
import belt.operations.Progress;
import belt.operations.api.Apis;
import belt.operations.cluster.ClusterContext;
import belt.operations.cluster.Nodes;
import belt.operations.cluster.OperateProblem;
import belt.operations.join.NodeChanges;
import belt.operations.machine.MachineOperations;
import belt.operations.machine.OutcomeSummary;
import belt.operations.node.NodeProvisioning;
import belt.operations.power.ManagerUpgradePlan.Step;
import belt.provider.Machine;
import belt.provider.MachineState;
import belt.provision.step.Plan;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Upgrades managers while the cluster works: each is demoted, changed and promoted before the next one begins. A label on the
/// node remembers that it was a manager, so that any operator can finish an interrupted upgrade.
///
/// @param clusterContext the cluster
/// @param progress shows how far each manager is
/// @param command continues with the upgrade; the label's value
public record ManagerUpgrade(ClusterContext clusterContext, Progress progress, String command) {
    private static final Duration INTERVAL = Duration.ofMillis(500);

    /// Ends at the first manager that does not come back: the next one might be one too many.
    ///
    /// @throws BeltException if one of them was not upgraded
    public void run(ManagerUpgradePlan plan) throws InterruptedException {
        progress.expect(plan.steps().size());
        for (Step step : plan.steps()) {
            clusterContext.interrupts().check();
            upgrade(step);
            progress.done(step.machine().name(), "upgraded, manager again");
        }
    }

    private void upgrade(Step step) throws InterruptedException {
        boolean begun = !step.node().manager();
        try {
            if (!begun && step.changesMachine()) {
                requireReady(step);
                begun = true;
                demote(step);
            }
            BeltException problem = step.changesMachine() ? change(step) : null;
            promote(step, problem);
            settle(step);
            if (problem != null) {
                throw problem;
            }
        } catch (BeltException | InterruptedException e) {
            if (begun && isWorker(step)) {
                sayWorker(step.machine().name());
            }
            throw e;
        }
    }

    /// Whether it is one now; where no manager answers, it may be.
    private boolean isWorker(Step step) throws InterruptedException {
        try {
            Apis apis = Apis.of(clusterContext);
            return apis.manager().client().requireNode(step.node().id()).role().equals("worker");
        } catch (BeltException _) {
            return true;
        }
    }

    /// The cluster has one manager fewer until somebody continues.
    private void sayWorker(String name) {
        clusterContext
                .out()
                .warn(name + " is a worker for now: " + command + " makes it a manager again");
    }

    private void requireReady(Step step) throws InterruptedException {
        requireQuorumWithout(Apis.of(clusterContext), step.machine().name());
        if (step.change() == null) {
            requirePlan(step.machine());
        }
    }

    private void demote(Step step) throws InterruptedException {
        String name = step.machine().name();
        var nodes = new NodeChanges(clusterContext, Apis.of(clusterContext));
        progress.state(name, "demoting");
        nodes.changeLabels(name, labels -> marked(labels, true));
        nodes.setRole(step.node().id(), false);
    }

    /// @param problem why the machine was not changed; null if it was
    private void promote(Step step, @Nullable BeltException problem) throws InterruptedException {
        Apis apis = Apis.of(clusterContext);
        var nodes = new NodeChanges(clusterContext, apis);
        if (problem != null && !answers(apis, step)) {
            throw problem; // a worker for now: running the command again continues it
        }
        progress.state(step.machine().name(), "promoting");
        nodes.setRole(step.node().id(), true);
    }

    /// The leader calls a restarting node ready for two minutes, so its own API is asked too.
    private boolean answers(Apis apis, Step step) throws InterruptedException {
        Machine machine = clusterContext.cluster().inventory().latest(step.machine());
        return apis.manager().client().requireNode(step.node().id()).ready()
                && !apis.answering(List.of(machine)).isEmpty();
    }

    private void settle(Step step) throws InterruptedException {
        Apis apis = Apis.of(clusterContext);
        awaitReachable(apis, step);
        new NodeChanges(clusterContext, apis)
                .changeLabels(step.machine().name(), labels -> marked(labels, false));
    }

    /// A manager that cannot be upgraded is not demoted: it must be possible to log in, and the node bundle must be
    /// whole. One that gets another size may be stopped.
    private void requirePlan(Machine machine) throws InterruptedException {
        var provisioning = new NodeProvisioning(clusterContext, Progress.NONE);
        for (Outcome<Plan> outcome : provisioning.pending(List.of(machine))) {
            if (outcome instanceof Outcome.Failed<Plan>(_, var problem)) {
                throw problem;
            }
        }
    }

    private Map<String, String> marked(Map<String, String> labels, boolean on) {
        var changed = new LinkedHashMap<>(labels);
        if (on) {
            changed.put(ManagerUpgradePlan.LABEL, command);
        } else {
            changed.remove(ManagerUpgradePlan.LABEL);
            changed.remove(RecoveryWaiter.RESTARTING); // an interrupted run may have left it
        }
        return changed;
    }

    /// The state of the managers may have changed since the plan was made.
    private void requireQuorumWithout(Apis apis, String name) throws InterruptedException {
        var managers = Managers.of(new NodeChanges(clusterContext, apis).list());
        var loss = managers.lossAfter(Set.of(name));
        if (loss.isPresent()) {
            throw new BeltException.Refused(
                            UpgradeProblem.QUORUM,
                            "manager " + name + " was not upgraded: " + loss.get())
                    .withRemedy("belt node ls");
        }
    }

    /// @return why the machine was not changed, or did not come back; null if all went well
    private @Nullable BeltException change(Step step) throws InterruptedException {
        var stage = new StageProgress(progress);
        try {
            if (step.change() != null) {
                new ResizeRun(clusterContext, stage)
                        .run(ResizeOrder.of(List.of(step.change()), Managers.NONE));
            }
            Machine machine = clusterContext.cluster().inventory().latest(step.machine());
            if (machine.state() == MachineState.STOPPED && !Nodes.isExternal(machine)) {
                progress.state(machine.name(), "starting");
                var work = new MachineOperations(clusterContext, stage);
                OutcomeSummary.require(work.start(List.of(machine)), "did not start");
            }
            List<Outcome<Machine>> outcomes =
                    new RollingNodeUpdate(clusterContext, stage)
                            .run(
                                    List.of(
                                            clusterContext
                                                    .cluster()
                                                    .inventory()
                                                    .latest(step.machine())));
            return outcomes.getFirst() instanceof Outcome.Failed<Machine>(_, var problem)
                    ? problem
                    : null;
        } catch (BeltException e) {
            return e;
        }
    }

    /// A manager counts once it has the log and answers the others.
    private void awaitReachable(Apis apis, Step step) throws InterruptedException {
        Deadline deadline = Deadline.in(clusterContext.limits().timeout());
        while (!isReachable(apis, step.node().id())) {
            clusterContext.interrupts().check();
            if (!deadline.pause(INTERVAL)) {
                throw new BeltException.StillRunning(
                                OperateProblem.NOT_READY,
                                step.machine().name()
                                        + " is a manager again, and the others do not reach it yet")
                        .withRemedy("belt node ls");
            }
        }
    }

    private boolean isReachable(Apis apis, String nodeId) throws InterruptedException {
        try {
            NodeSummary node = apis.manager().client().requireNode(nodeId);
            NodeSummary.Standing standing = node.standing();
            return node.ready() && standing != null && standing.reachability().equals("reachable");
        } catch (BeltException.Unreachable _) { // a new leader is being elected
            return false;
        }
    }
}
