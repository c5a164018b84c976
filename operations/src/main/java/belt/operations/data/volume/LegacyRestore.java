package belt.operations.data.volume;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.TaskSummary;
import belt.client.VolumeSummary;
import belt.core.BeltException;
import belt.core.RandomId;
import belt.model.VolumeIdentity;
import belt.operations.access.api.Apis;
import belt.operations.access.ssh.ClusterSsh;
import belt.operations.applications.service.Convergence;
import belt.operations.workspace.invocation.Reporter;
import belt.provider.Machine;
import belt.provision.ssh.SshSession;
import java.util.List;
import java.util.Map;

/// Restores one volume while the target or a manager runs a version without volume identities. An outage must not force an upgrade.
public record LegacyRestore(
        Apis apis,
        ClusterSsh ssh,
        Convergence convergence,
        VolumeHandover.Factory handovers,
        MoveNode.Factory moveNodes,
        Reporter out) {
    void run(BackupJob job, ClaimedVolume volume, NodeSummary target, String snapshot)
            throws InterruptedException {
        Machine machine = apis.requireMachine(target);
        var handover = handovers.create(List.of(volume), target);
        try (SshSession session =
                ssh.client(List.of(machine)).connect(ClusterSsh.target(machine))) {
            var node = moveNodes.create(target, machine, session);
            NodeCopies copies =
                    node.copies(
                            volume.name(),
                            node.findVolume(volume.name())
                                    .map(VolumeSummary::labels)
                                    .orElseGet(job::stackLabels));
            var identity = VolumeIdentity.create();
            try {
                fetch(job, volume, target, snapshot, copies.stage(identity).directory());
                copies.seal(identity);
            } catch (BeltException e) {
                copies.discard(identity);
                throw e;
            }
            handover.run(() -> {
                handover.confirmHold();
                node.requireUnused(volume.name());
                copies.activate(identity);
                return Map.of();
            });
        }
        handover.awaitServices();
    }

    /// Uses a job, because only the cluster has the repository's password.
    private void fetch(
            BackupJob job,
            ClaimedVolume volume,
            NodeSummary target,
            String snapshot,
            String directory)
            throws InterruptedException {
        out.say(
                "fetching the snapshot "
                        + snapshot
                        + " of "
                        + volume.name()
                        + " to "
                        + target.hostname());

        ClusterClient manager = apis.manager().client();
        String name = "belt-restic-" + RandomId.next().substring(0, 8);
        List<String> command = job.restoreCommandForOlderNodes(snapshot, directory);
        String id = manager.services().create(job.oneOff(name, target, command));
        try {
            convergence.awaitRun(name);
            for (TaskSummary task : manager.tasks().list(Map.of("service", List.of(id)))) {
                BackupRepository.log(manager, task).forEach(out::say);
            }
        } catch (BeltException.OperationFailed e) {
            throw new BeltException.OperationFailed(
                            VolumeProblem.COPY_FAILED,
                            "the snapshot was not fetched, and the volume is unchanged",
                            e)
                    .withDetail(e.detail().orElse(String.valueOf(e.getMessage())))
                    .withRemedy("belt logs " + job.service().name());
        } finally {
            manager.services().remove(id);
        }
    }
}
