package belt.operations.membership.member;

import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.model.NodeOperations;
import belt.model.NodeSettings;
import belt.model.drain.Drain;
import belt.model.group.GroupLabels;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.access.api.MachineNodes;
import belt.operations.applications.relocation.ClaimReassigner;
import belt.operations.applications.relocation.Relocation;
import belt.operations.data.volume.NodeRecovery;
import belt.operations.data.volume.RecoveryPlan;
import belt.operations.data.volume.VolumeMove;
import belt.operations.data.volume.VolumeMover;
import belt.operations.machines.node.NodeProvisioning;
import belt.operations.membership.join.JoinProblem;
import belt.operations.membership.join.Joiner;
import belt.operations.membership.rolling.Batch;
import belt.operations.membership.rolling.RollingOperation;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import java.util.LinkedHashSet;
import java.util.List;

/// Puts a machine in the place of a node: it joins with the node's labels and role, then the node's tasks move and the node
/// leaves. Each step may be repeated, so that a second run finishes an interrupted one, wherever it ended.
public final class NodeReplacement {
    /// Prepares a new manager for the duties of the old one, before the tasks move.
    @FunctionalInterface
    public interface Handover {
        void run(NodeSummary old, Machine next) throws InterruptedException;
    }

    private final ClusterState cluster;
    private final Apis apis;
    private final NodeChanges nodes;
    private final Joiner joiner;
    private final NodeProvisioning provisioning;
    private final Drainer drainer;
    private final ClaimReassigner claims;
    private final VolumeMover volumeMover;
    private final NodeRecovery recovery;
    private final Reporter out;
    private final Progress progress;

    /// @param progress shows how far it is
    public NodeReplacement(
            ClusterState cluster,
            Apis apis,
            NodeChanges nodes,
            Joiner joiner,
            NodeProvisioning provisioning,
            Drainer drainer,
            ClaimReassigner claims,
            VolumeMover volumeMover,
            NodeRecovery recovery,
            Reporter out,
            Progress progress) {
        this.cluster = cluster;
        this.apis = apis;
        this.nodes = nodes;
        this.joiner = joiner;
        this.provisioning = provisioning;
        this.drainer = drainer;
        this.claims = claims;
        this.volumeMover = volumeMover;
        this.recovery = recovery;
        this.out = out;
        this.progress = progress;
    }

    /// Whether a replacement, a drain or an upgrade of a node has begun and not ended.
    public static boolean isWorkedOn(NodeSummary node) {
        return node.operations().predecessor() != null || node.isInterrupted();
    }

    /// Whether an earlier replacement has taken a node out of the cluster, and at most something small is left to do.
    ///
    /// @param nodes all nodes of the cluster
    /// @param old the name of the node that has left
    public static boolean isOver(MachineNodes nodes, String old, Machine next) {
        return nodes.find(next.name()).stream()
                .map(NodeSummary::operations)
                .anyMatch(
                        state -> old.equals(state.predecessor()) || state.replaced().contains(old));
    }

    /// @param old the node that leaves
    /// @param next the machine that takes its place
    /// @param moves of its volumes to that machine
    /// @param lost the volumes to restore on that machine
    /// @param agreed what the operator was told about tasks and their data
    public void run(
            NodeSummary old,
            Machine next,
            List<VolumeMove> moves,
            RecoveryPlan lost,
            Relocation agreed,
            Handover handover)
            throws InterruptedException {
        inheritEngine(old, next);
        progress.expect(2);
        // The new machine has no copy of the autoscaler until the handover.
        NodeSettings place =
                old.spec()
                        .withoutLabel(GroupLabels.PROGRAM)
                        .changeOperations(state -> state.withPredecessor(old.hostname()))
                        .settings();
        // Any write to a dead node cancels the restore that an interrupted command has requested.
        RollingOperation.Step mark =
                _ ->
                        nodes.changeOperations(
                                old.hostname(), state -> state.withSuccessor(next.name()));
        RollingOperation.Step promote =
                _ -> {
                    progress.state(next.name(), "promoting");
                    nodes.setRole(requireMember(nodes, next).id(), true);
                };
        RollingOperation.Step restore =
                _ -> {
                    progress.state(old.hostname(), "restoring its volumes");
                    recovery.run(lost, requireMember(nodes, next));
                    lost.volumes().forEach(volume -> progress.done(volume, "is on " + next.name()));
                };
        RollingOperation.Step handOver = _ -> handover.run(old, next);
        RollingOperation.Step awaitServices = _ -> recovery.awaitServices(lost);
        RollingOperation.run(
                new Batch(List.of(next)),
                List.of(
                        mark.onlyIf(!next.name().equals(old.operations().successor())),
                        _ -> join(next),
                        _ ->
                                nodes.changeSpec(
                                        next.name(),
                                        spec ->
                                                spec.withSettings(
                                                        spec.settings().inheriting(place))),
                        promote.onlyIf(old.manager()),
                        _ -> progress.done(next.name(), "is a " + old.roleText()),
                        restore.onlyIf(!lost.groups().isEmpty()),
                        handOver.onlyIf(old.manager()),
                        _ -> {
                            progress.state(old.hostname(), "moving its tasks");
                            volumeMover.run(moves);
                            moves.forEach(move -> progress.done(move.volume().name(), "moved"));
                            remove(old, agreed);
                        },
                        _ -> finish(old.hostname(), next),
                        awaitServices.onlyIf(!lost.groups().isEmpty())));
    }

    private void remove(NodeSummary old, Relocation agreed) throws InterruptedException {
        if (old.manager()) {
            nodes.setRole(old.id(), false);
        }
        NodeSummary node = nodes.require(old.id());
        drainer.drain(Drain.Purpose.REPLACEMENT, List.of(node));
        // While the node is in the cluster, an interrupted command finds its claims again.
        claims.runAndWait(agreed.reassignments());
        nodes.remove(node);
    }

    /// A node that already has engine options from the cluster file keeps them.
    private void inheritEngine(NodeSummary old, Machine next) throws InterruptedException {
        String options = old.spec().settings().engineOptions();
        if (!options.isEmpty()
                && MachineNodes.of(cluster, nodes.list())
                        .find(next.name())
                        .filter(node -> !node.spec().settings().engineOptions().isEmpty())
                        .isEmpty()) {
            progress.state(next.name(), "applying the engine options of " + old.hostname());
            provisioning.configureEngines(List.of(next), options);
        }
    }

    private void join(Machine next) throws InterruptedException {
        progress.state(next.name(), "joining");
        OutcomeSummary.require(
                joiner.join(apis.manager().machine(), List.of(next), false, _ -> {}),
                "did not join");
    }

    /// Does what is left after the old node was taken out of the cluster.
    ///
    /// @param old its name
    public void finish(String old, Machine next) throws InterruptedException {
        boolean replaces =
                apis.machineNodes(nodes.list()).find(next.name()).stream()
                        .anyMatch(node -> old.equals(node.operations().predecessor()));
        if (replaces) { // else the old machine may be in another cluster by now
            leave(old);
            nodes.changeOperations(next.name(), state -> inPlace(state, old));
        }
        progress.done(old, "left the cluster");
    }

    private static NodeOperations inPlace(NodeOperations state, String old) {
        var names = new LinkedHashSet<>(state.replaced());
        names.add(old);
        return state.withReplaced(List.copyOf(names)).withPredecessor(null);
    }

    private NodeSummary requireMember(NodeChanges nodes, Machine machine)
            throws InterruptedException {
        return MachineNodes.of(cluster, nodes.list())
                .find(machine.name())
                .filter(NodeSummary::ready)
                .orElseThrow(() ->
                        new BeltException.StillRunning(
                                JoinProblem.NOT_JOINED, machine.name() + " is not ready yet"));
    }

    /// The node forgets the cluster, if it still answers.
    private void leave(String name) {
        cluster.inventory().machines().stream()
                .filter(machine -> machine.name().equals(name) && !machine.addresses().isEmpty())
                .findFirst()
                .ifPresent(machine -> {
                    try {
                        apis.of(machine).membership().leave(true);
                    } catch (BeltException e) {
                        out.detail(name + ": " + e.getMessage());
                    }
                });
    }
}
