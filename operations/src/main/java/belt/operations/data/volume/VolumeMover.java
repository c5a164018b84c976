package belt.operations.data.volume;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.operations.Progress;
import belt.operations.access.AccessWiring;
import belt.operations.access.api.Apis;
import belt.operations.access.api.MachineNodes;
import belt.operations.access.ssh.ClusterSsh;
import belt.operations.workspace.cluster.ClusterContext;
import belt.provider.Machine;
import belt.provision.ssh.SshClient;
import belt.provision.ssh.SshSession;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// Carries out moves of volumes.
public final class VolumeMover {
    private final ClusterContext context;
    private final Apis apis;
    private final Supplier<Progress> display;

    public VolumeMover(ClusterContext context) {
        this(context, () -> Progress.NONE);
    }

    /// @param display opens a progress display for each pass
    public VolumeMover(ClusterContext context, Supplier<Progress> display) {
        this.context = context;
        this.apis = new AccessWiring(context).apis();
        this.display = display;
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
        new VolumeHandover(context, volumes, target).run(Map::of);
    }

    private NodeSummary requireNode(String name) throws InterruptedException {
        ClusterClient manager = apis.manager().client();
        return MachineNodes.of(context.cluster(), manager.nodes().list())
                .find(name)
                .orElseGet(() -> manager.nodes().require(name));
    }

    private void run(List<ClaimedVolume> group, NodeSummary target) throws InterruptedException {
        group.forEach(each -> new VolumeMove(each, target.hostname()).check());
        group.forEach(VolumeHandover::requireNotHeld);
        NodeSummary source = group.getFirst().node().orElseThrow();
        if (source.id().equals(target.id())) {
            return;
        }
        Machine from = apis.requireMachine(source);
        Machine to = apis.requireMachine(target);
        SshClient ssh = new AccessWiring(context).ssh().client(List.of(from, to));
        try (SshSession reading = ssh.connect(ClusterSsh.target(from));
                SshSession writing = ssh.connect(ClusterSsh.target(to))) {
            new GroupMove(
                            context,
                            group,
                            new MoveNode(context, source, from, reading),
                            new MoveNode(context, target, to, writing),
                            display)
                    .run();
        }
    }
}
