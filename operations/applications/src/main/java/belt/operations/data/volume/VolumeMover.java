package belt.operations.data.volume;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.operations.access.api.Apis;
import belt.operations.access.api.MachineNodes;
import belt.operations.access.api.OutdatedNodes;
import belt.operations.access.ssh.ClusterSsh;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import belt.provision.ssh.SshClient;
import belt.provision.ssh.SshSession;
import java.util.HashSet;
import java.util.List;

/// Carries out moves of volumes.
public final class VolumeMover {
    private final ClusterState cluster;
    private final Apis apis;
    private final ClusterSsh ssh;
    private final Handover.Factory handovers;
    private final MoveNode.Factory moveNodes;
    private final GroupMove.Factory groupMoves;

    public VolumeMover(
            ClusterState cluster,
            Apis apis,
            ClusterSsh ssh,
            Handover.Factory handovers,
            MoveNode.Factory moveNodes,
            GroupMove.Factory groupMoves) {
        this.cluster = cluster;
        this.apis = apis;
        this.ssh = ssh;
        this.handovers = handovers;
        this.moveNodes = moveNodes;
        this.groupMoves = groupMoves;
    }

    /// Volumes of one task move in one stop.
    public void run(List<VolumeMove> moves) throws InterruptedException {
        var done = new HashSet<String>();
        for (VolumeMove move : moves) {
            List<ClaimedVolume> all = ClaimedVolume.list(apis.manager().client());
            ClaimedVolume now = ClaimedVolume.require(all, move.volume().name());
            if (!done.contains(now.name())) {
                List<ClaimedVolume> group = VolumeMove.together(all, now);
                run(group, requireNode(move.to()));
                group.forEach(each -> done.add(each.name()));
            }
        }
    }

    /// Gives claims to a node without copying: their tasks get whatever it has under these names.
    public void claim(List<ClaimedVolume> volumes, NodeSummary target) throws InterruptedException {
        Handover handover = handovers.create(volumes, target);
        handover.run();
        handover.awaitServices();
    }

    private NodeSummary requireNode(String name) throws InterruptedException {
        ClusterClient manager = apis.manager().client();
        return MachineNodes.of(cluster, manager.nodes().list())
                .find(name)
                .orElseGet(() -> manager.nodes().require(name));
    }

    private void run(List<ClaimedVolume> group, NodeSummary target) throws InterruptedException {
        group.forEach(each -> new VolumeMove(each, target.hostname()).check());

        NodeSummary source = group.getFirst().node().orElseThrow();
        if (source.id().equals(target.id())) {
            return;
        }
        Handover handover = handovers.create(group, target);
        copy(handover, group, target);
        handover.awaitServices();
    }

    /// Copies some or all volumes of a handover from their node, and runs the handover.
    void copy(Handover handover, List<ClaimedVolume> group, NodeSummary target)
            throws InterruptedException {
        NodeSummary source = group.getFirst().node().orElseThrow();
        OutdatedNodes.requireNone(apis.machineNodes(List.of(source, target)));
        Machine from = apis.requireMachine(source);
        Machine to = apis.requireMachine(target);
        SshClient client = ssh.client(List.of(from, to));
        try (SshSession reading = client.connect(ClusterSsh.target(from));
                SshSession writing = client.connect(ClusterSsh.target(to))) {
            groupMoves
                    .create(
                            handover,
                            group,
                            moveNodes.create(source, from, reading),
                            moveNodes.create(target, to, writing))
                    .run();
        }
    }
}
