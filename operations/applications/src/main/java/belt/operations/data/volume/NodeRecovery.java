package belt.operations.data.volume;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.model.NodeId;
import belt.model.NodeVolumes;
import belt.model.backup.PowerOff;
import belt.model.backup.RecoveryGroup;
import belt.model.backup.VolumeHandover;
import belt.operations.access.api.Apis;
import belt.operations.access.api.Polling;
import belt.operations.applications.service.Convergence;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.invocation.Risk;
import belt.operations.workspace.invocation.Risks;
import belt.provider.Machine;
import belt.provider.ProviderProblem;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// Has the leader restore the volumes of a dead node, and waits for it. The leader finishes the restore even if the command is interrupted.
public record NodeRecovery(
        Apis apis,
        PowerCheck power,
        Polling polling,
        Convergence convergence,
        Risks risks,
        Reporter out) {

    /// Checks a plan and asks the operator to accept its losses. Changes nothing.
    public void confirm(RecoveryPlan plan, Machine target) throws InterruptedException {
        plan.warnings().forEach(out::warn);
        if (plan.groups().isEmpty()) {
            return;
        }
        findMachineToStop(plan)
                .ifPresent(machine ->
                        out.warn(
                                "its provider reports "
                                        + machine.name()
                                        + " as running, so it will be forced off"));
        var losses = new ArrayList<>(plan.losses());
        NodeVolumes there = apis.of(target).disk().volumes().orElse(NodeVolumes.NONE);
        for (RecoveryGroup group : plan.groups()) {
            for (VolumeHandover.Part part : group.parts()) {
                if (there.find(part.volume())
                        .filter(copy -> !copy.empty() && !copy.hasOnlyShippedFiles())
                        .isPresent()) {
                    losses.add(
                            GroupMove.describeOtherData(
                                    target.name(), part.volume(), part.snapshot() != null));
                }
            }
        }
        risks.acceptByName(String.join("; ", losses), Risk.DATA_LOSS);
    }

    /// Empty if the machine is off, or the operator's word is all there is.
    ///
    /// @throws BeltException.Refused if it may still accept writes
    private Optional<Machine> findMachineToStop(RecoveryPlan plan) throws InterruptedException {
        String name = plan.node().hostname();
        Optional<Machine> machine =
                apis.machineNodes(apis.manager().client().nodes().list())
                        .findCurrentMachine(plan.node());
        PowerCheck.Power state =
                machine.isPresent() ? power.ask(machine.get()) : PowerCheck.Power.UNKNOWN;
        if (state == PowerCheck.Power.ON) {
            boolean responds = power.responds(machine.orElseThrow(), plan.node());
            if (plan.assumeOff() && !responds) {
                return machine;
            }
            throw new BeltException.Refused(
                            VolumeProblem.NOT_OFF,
                            "node "
                                    + name
                                    + " is down, but its machine is running and may still accept writes")
                    .withDetail(
                            responds
                                    ? "repair the node to keep all of its data, or force the machine off"
                                    : "force the machine off; if its host has failed and the stop does not finish, pass --assume-off")
                    .withRemedy("belt machine kill " + machine.orElseThrow().name());
        }
        if (state != PowerCheck.Power.OFF && !plan.assumeOff()) {
            throw new BeltException.Refused(
                            VolumeProblem.NOT_OFF,
                            "no provider confirms that "
                                    + name
                                    + " is off, so it may still accept writes")
                    .withDetail("turn the machine off before you continue")
                    .withRemedy("belt node replace --assume-off " + name + " " + plan.to());
        }
        return Optional.empty();
    }

    /// The operator has stated that the machine is dead, so a stop that the provider has accepted need not finish.
    private void forceOff(Machine machine) throws InterruptedException {
        PowerCheck.Power state;
        try {
            state = power.forceOff(machine);
        } catch (BeltException e) {
            if (e.code() == ProviderProblem.STOP_UNFINISHED) {
                warnNotStopped(machine, e);
                return;
            }
            throw new BeltException.Refused(
                            VolumeProblem.NOT_OFF,
                            "machine "
                                    + machine.name()
                                    + " is running, and forcing it off failed: "
                                    + e.getMessage())
                    .withDetail("nothing was restored; stop or delete the machine at its provider")
                    .withRemedy("belt machine kill " + machine.name());
        }
        try {
            if (state != PowerCheck.Power.OFF) {
                polling.require(
                        machine.name() + " is off",
                        CoreProblem.DEADLINE,
                        () -> power.ask(machine) == PowerCheck.Power.OFF);
            }
        } catch (BeltException e) {
            warnNotStopped(machine, e);
        }
    }

    private void warnNotStopped(Machine machine, BeltException cause) {
        out.warn(
                "the provider has not stopped "
                        + machine.name()
                        + ", which is assumed to be off: "
                        + cause.getMessage());
    }

    /// Returns when the claims name the restored copies.
    public void run(RecoveryPlan plan, NodeSummary target) throws InterruptedException {
        ClusterClient manager = apis.manager().client();
        NodeSummary node = manager.nodes().require(plan.node().id());
        // An automatic recovery may have finished since the plan was made.
        List<ClaimedVolume> left =
                claimed(plan).stream()
                        .filter(each -> each.claim().nodeId().equals(node.id()))
                        .toList();
        VolumeMove.requireFit(manager, left, target);
        Optional<Machine> running = findMachineToStop(plan);
        if (running.isPresent()) {
            forceOff(running.get());
        }
        Optional<PowerOff> stored = power.findConfirmation(node);
        PowerOff confirmation = stored.isPresent() ? stored.get() : power.confirm(node);
        var names = new ArrayList<String>();
        for (RecoveryGroup group : plan.groups()) {
            if (left.stream().anyMatch(each -> group.volumes().contains(each.name()))) {
                names.add(
                        request(
                                VolumeHandover.recovery(
                                        new NodeId(node.id()),
                                        node.hostname(),
                                        confirmation,
                                        new NodeId(target.id()),
                                        group.parts(),
                                        0)));
            }
        }
        for (String name : names) {
            polling.require(
                    "the volumes of " + node.hostname() + " are restored",
                    CoreProblem.DEADLINE,
                    () -> isCommitted(name, plan));
        }
    }

    /// Keeps the download of an interrupted command.
    private String request(VolumeHandover wanted) throws InterruptedException {
        String name = VolumeHandover.nameOf(wanted.node(), wanted.parts());
        apis.changeThroughElections(
                "the restore is requested",
                manager ->
                        manager.resources()
                                .change(
                                        VolumeHandover.KIND,
                                        name,
                                        stored ->
                                                stored.filter(each ->
                                                                each.state()
                                                                                != VolumeHandover
                                                                                        .State
                                                                                        .FAILED
                                                                        && Objects.equals(
                                                                                each.confirmation(),
                                                                                wanted
                                                                                        .confirmation())
                                                                        && each.target()
                                                                                .equals(
                                                                                        wanted
                                                                                                .target())
                                                                        && each.parts()
                                                                                .equals(
                                                                                        wanted
                                                                                                .parts()))
                                                        .or(() -> Optional.of(wanted))));
        return name;
    }

    private boolean isCommitted(String name, RecoveryPlan plan) throws InterruptedException {
        Optional<VolumeHandover> recovery =
                apis.manager().client().resources().find(VolumeHandover.KIND, name);
        if (recovery.isEmpty() || recovery.get().state() == VolumeHandover.State.FAILED) {
            throw new BeltException.OperationFailed(
                            VolumeProblem.COPY_FAILED,
                            "restoring the volumes of "
                                    + plan.node().hostname()
                                    + " failed: "
                                    + recovery.map(VolumeHandover::error)
                                            .orElse("the leader does not know the request"))
                    .withDetail(
                            "no service starts without its data; fix the cause and run the command again")
                    .withRemedy("belt volume ls");
        }
        return recovery.get().state() == VolumeHandover.State.COMMITTED;
    }

    /// Waits until the services of the restored volumes run.
    public void awaitServices(RecoveryPlan plan) throws InterruptedException {
        List<String> services =
                claimed(plan).stream()
                        .flatMap(each -> each.runningServices().stream())
                        .distinct()
                        .toList();
        if (!services.isEmpty()) {
            convergence.awaitRestart(services);
        }
    }

    private List<ClaimedVolume> claimed(RecoveryPlan plan) throws InterruptedException {
        return ClaimedVolume.list(apis.manager().client()).stream()
                .filter(each -> plan.volumes().contains(each.name()))
                .toList();
    }
}
