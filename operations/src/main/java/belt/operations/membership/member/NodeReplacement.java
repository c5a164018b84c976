package belt.operations.membership.member;

import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.ShellWords;
import belt.model.NodeState;
import belt.operations.Progress;
import belt.operations.access.AccessWiring;
import belt.operations.access.api.Apis;
import belt.operations.access.api.MachineNodes;
import belt.operations.access.api.SwarmProblem;
import belt.operations.applications.relocation.Forecast;
import belt.operations.applications.relocation.Relocation;
import belt.operations.applications.service.ServiceProblem;
import belt.operations.data.volume.VolumeMove;
import belt.operations.data.volume.VolumeMover;
import belt.operations.membership.join.JoinProblem;
import belt.operations.membership.join.Joiner;
import belt.operations.membership.rolling.Batch;
import belt.operations.membership.rolling.MachineSteps;
import belt.operations.membership.rolling.RollingOperation;
import belt.operations.membership.rolling.StageProgress;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.cluster.NodeLabels;
import belt.operations.workspace.cluster.Nodes;
import belt.operations.workspace.cluster.OperateProblem;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.provider.Machine;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;

/// Puts a machine in the place of a node: it joins with the node's labels and role, then the node's tasks move and the node
/// leaves. Each step may be repeated, so that a second run finishes an interrupted one, wherever it ended.
///
/// @param clusterContext the cluster
/// @param progress shows how far it is
public record NodeReplacement(ClusterContext clusterContext, Progress progress) {

    /// Whether a replacement, a drain or an upgrade of a node has begun and not ended.
    public static boolean isWorkedOn(NodeSummary node) {
        return node.labels().keySet().stream()
                .anyMatch(label ->
                        label.equals(NodeLabels.REPLACES)
                                || NodeLabels.OF_OPERATIONS.contains(label));
    }

    /// The names of the nodes whose place a node has taken.
    ///
    /// @param labels the node's
    public static List<String> replacedBy(Map<String, String> labels) {
        String names = labels.getOrDefault(NodeLabels.REPLACED, "");
        return names.isEmpty() ? List.of() : List.of(names.split(","));
    }

    /// Whether an earlier replacement has taken a node out of the cluster, and at most something small is left to do.
    ///
    /// @param nodes all nodes of the cluster
    /// @param old the name of the node that has left
    public static boolean isOver(List<NodeSummary> nodes, String old, Machine next) {
        return nodes.stream()
                .filter(node -> node.hostname().equals(next.name()))
                .map(node -> node.labels())
                .anyMatch(labels ->
                        old.equals(labels.get(NodeLabels.REPLACES))
                                || replacedBy(labels).contains(old));
    }

    /// Refuses a machine that serves the cluster already: it would be one node fewer. One that an interrupted replacement
    /// has let in may continue.
    ///
    /// @throws BeltException.Conflict if it does
    public static void requireFree(ClusterContext clusterContext, NodeSummary old, Machine next)
            throws InterruptedException {
        boolean begun = next.name().equals(old.labels().get(NodeLabels.REPLACED_BY));
        boolean serves =
                !begun
                        && new AccessWiring(clusterContext)
                                .apis().manager().client().nodes().list().stream()
                                        .filter(node ->
                                                node.hostname().equals(next.name()) && node.ready())
                                        .map(node -> node.labels())
                                        .anyMatch(labels ->
                                                !old.hostname()
                                                        .equals(labels.get(NodeLabels.REPLACES)));
        if (serves) {
            throw new BeltException.Conflict(
                            SwarmProblem.OTHER_CLUSTER,
                            next.name() + " is a node of this cluster already")
                    .withDetail(
                            "a machine that is in no cluster can take the place of "
                                    + old.hostname())
                    .withRemedy("belt node ls");
        }
    }

    /// @throws BeltException.InvalidInput if the machine was made bare, and no beltd answers on it
    public static void requireDaemon(ClusterContext clusterContext, Machine next)
            throws InterruptedException {
        if (!Nodes.isNode(clusterContext.cluster(), next)
                && new AccessWiring(clusterContext).apis().answering(List.of(next)).isEmpty()) {
            throw new BeltException.InvalidInput(
                            OperateProblem.NOT_READY,
                            next.name() + " is a bare machine, without beltd")
                    .withRemedy("belt repair " + next.name());
        }
    }

    /// What becomes of the old node's tasks and data. The new one has its labels, and none of its volumes but the claimed ones that are moved.
    public static Relocation relocation(
            ClusterContext clusterContext, NodeSummary old, Machine next, boolean movesVolumes)
            throws InterruptedException {
        return Forecast.of(new AccessWiring(clusterContext).apis().manager().client())
                .join(next.name(), old.manager(), old.labels(), next.memoryBytes())
                .movingVolumes(movesVolumes)
                .remove(List.of(old))
                .result();
    }

    /// Refuses a replacement that would end a service for good. If the node is down, the service has ended already.
    ///
    /// @throws BeltException.Conflict if one is pinned to the node
    /// @throws BeltException.Refused if its tasks have no other place for another reason
    public static void requireMovable(NodeSummary old, Machine next, Relocation relocation) {
        if (old.state() == NodeState.DOWN) {
            return;
        }
        for (Relocation.Stranded each : relocation.stranded()) {
            if (each.claimed()) {
                throw new BeltException.Refused(
                                ServiceProblem.NO_ROOM,
                                old.hostname() + " stays: " + each.describe())
                        .withRemedy(
                                "belt node replace --move-volumes "
                                        + old.hostname()
                                        + " "
                                        + next.name());
            }
            if (each.pinned()) {
                throw new BeltException.Conflict(
                                JoinProblem.PINNED, old.hostname() + " stays: " + each.describe())
                        .withRemedy(
                                "belt service update --constraint-rm "
                                        + ShellWords.join(List.of(each.reason(), each.service())));
            }
        }
        relocation
                .findRefusal()
                .ifPresent(refusal -> {
                    throw refusal;
                });
    }

    /// @param old the node that leaves
    /// @param next the machine that takes its place
    /// @param moves of its volumes to that machine
    /// @param agreed what the operator was told about tasks and their data
    public void run(NodeSummary old, Machine next, List<VolumeMove> moves, Relocation agreed)
            throws InterruptedException {
        Apis apis = new AccessWiring(clusterContext).apis();
        var nodes = new NodeChanges(clusterContext, apis);
        Map<String, String> place =
                NodeLabels.without(
                        NodeLabels.with(old.labels(), NodeLabels.REPLACES, old.hostname()),
                        NodeLabels.OF_OPERATIONS);
        RollingOperation.Step promote =
                _ -> {
                    progress.state(next.name(), "promoting");
                    nodes.setRole(requireMember(nodes, next).id(), true);
                };
        RollingOperation.run(
                new Batch(List.of(next)),
                List.of(
                        _ ->
                                nodes.changeLabels(
                                        old.hostname(),
                                        labels ->
                                                NodeLabels.with(
                                                        labels,
                                                        NodeLabels.REPLACED_BY,
                                                        next.name())),
                        _ -> join(apis, next),
                        _ -> nodes.changeLabels(next.name(), present -> merged(place, present)),
                        promote.onlyIf(old.manager()),
                        new MachineSteps(clusterContext, progress)
                                .done("is a " + old.roleText(), _ -> true),
                        _ -> {
                            progress.state(old.hostname(), "moving its tasks");
                            new VolumeMover(clusterContext, () -> new StageProgress(progress))
                                    .run(moves);
                            moves.forEach(move -> progress.done(move.volume().name(), "moved"));
                            new Evacuation(clusterContext, apis)
                                    .remove(old.id(), old.manager(), agreed.reassignments());
                        },
                        _ -> finish(apis, nodes, old.hostname(), next)));
    }

    private void join(Apis apis, Machine next) throws InterruptedException {
        progress.state(next.name(), "joining");
        OutcomeSummary.require(
                Joiner.join(
                        clusterContext, apis.manager().machine(), List.of(next), false, _ -> {}),
                "did not join");
    }

    /// Does what is left after the old node was taken out of the cluster.
    ///
    /// @param old its name
    public void finish(String old, Machine next) throws InterruptedException {
        Apis apis = new AccessWiring(clusterContext).apis();
        finish(apis, new NodeChanges(clusterContext, apis), old, next);
    }

    private void finish(Apis apis, NodeChanges nodes, String old, Machine next)
            throws InterruptedException {
        boolean replaces =
                nodes.list().stream()
                        .filter(node -> node.hostname().equals(next.name()))
                        .anyMatch(node -> old.equals(node.labels().get(NodeLabels.REPLACES)));
        if (replaces) { // else the old machine may be in another cluster by now
            leave(apis, old);
            nodes.changeLabels(next.name(), labels -> inPlace(labels, old));
        }
        progress.done(old, "left the cluster");
    }

    private static Map<String, String> inPlace(Map<String, String> labels, String old) {
        var names = new LinkedHashSet<>(replacedBy(labels));
        names.add(old);
        Map<String, String> changed =
                NodeLabels.with(labels, NodeLabels.REPLACED, String.join(",", names));
        changed.remove(NodeLabels.REPLACES);
        return changed;
    }

    /// The old node's labels; those that the new one has already win.
    private static Map<String, String> merged(
            Map<String, String> labels, Map<String, String> present) {
        var all = new LinkedHashMap<>(labels);
        all.putAll(present);
        return all;
    }

    private static NodeSummary requireMember(NodeChanges nodes, Machine machine)
            throws InterruptedException {
        return MachineNodes.find(nodes.list(), machine.name())
                .filter(NodeSummary::ready)
                .orElseThrow(() ->
                        new BeltException.StillRunning(
                                JoinProblem.NOT_JOINED, machine.name() + " is not ready yet"));
    }

    /// The node forgets the cluster, if it still answers.
    private void leave(Apis apis, String name) {
        clusterContext.cluster().inventory().machines().stream()
                .filter(machine -> machine.name().equals(name) && !machine.addresses().isEmpty())
                .findFirst()
                .ifPresent(machine -> {
                    try {
                        apis.of(machine).membership().leave(true);
                    } catch (BeltException e) {
                        clusterContext.out().detail(name + ": " + e.getMessage());
                    }
                });
    }
}
