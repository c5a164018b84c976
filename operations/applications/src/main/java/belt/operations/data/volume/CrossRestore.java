package belt.operations.data.volume;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.model.backup.VolumeSnapshot;
import belt.operations.access.api.Apis;
import belt.operations.workspace.invocation.Reporter;
import java.util.List;
import java.util.function.BiFunction;

/// Has the leader restore the snapshots of some volumes to other volumes.
public record CrossRestore(
        Apis apis,
        Handover.Factory handovers,
        BiFunction<BackupJob, NodeSummary, BackupRepository> repositories,
        Reporter out) {
    public void run(SnapshotSource source, SnapshotSource.Request request, RestoreTargets targets)
            throws InterruptedException {
        Handover handover = handovers.create(targets.volumes(), targets.node());
        List<VolumeSnapshot> snapshots =
                source.choose(
                        repositories.apply(source.job(), targets.node()).list(request.snapshot()),
                        request,
                        out);
        for (int i = 0; i < snapshots.size(); i++) {
            ClaimedVolume target = targets.volumes().get(i);
            handover.useSnapshot(
                    snapshots.get(i), source.job(), target.name(), RestoreTargets.stackOf(target));
        }
        targets.kept()
                .forEach(name ->
                        out.warn(
                                "volume "
                                        + name
                                        + " belongs to the same task, and keeps its data"));
        ClusterClient manager = apis.manager().client();
        List<String> laterJobs =
                targets.volumes().stream()
                        .map(RestoreTargets::stackOf)
                        .distinct()
                        .flatMap(stack ->
                                LaterJobs.warnings(manager, stack, snapshots.getFirst().time())
                                        .stream())
                        .toList();
        handover.run();
        laterJobs.forEach(out::warn); // first, because a service may not start without them
        handover.awaitServices();
    }
}
