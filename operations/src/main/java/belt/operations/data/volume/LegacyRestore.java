package belt.operations.data.volume;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.ServiceDocument;
import belt.client.ServiceField;
import belt.client.TaskSummary;
import belt.client.VolumeSummary;
import belt.core.BeltException;
import belt.core.RandomId;
import belt.model.VolumeIdentity;
import belt.operations.access.AccessWiring;
import belt.operations.access.api.Apis;
import belt.operations.access.ssh.ClusterSsh;
import belt.operations.applications.ApplicationsWiring;
import belt.operations.workspace.cluster.ClusterContext;
import belt.provider.Machine;
import belt.provision.ssh.SshSession;
import java.util.List;
import java.util.Map;

/// Restores one volume while the target or a manager runs a version without volume identities. An outage must not force an upgrade.
record LegacyRestore(
        ClusterContext context, BackupJob job, ClaimedVolume volume, NodeSummary target) {
    void run(String snapshot) throws InterruptedException {
        Machine machine = new AccessWiring(context).apis().requireMachine(target);
        var handover = new VolumeHandover(context, List.of(volume), target);
        try (SshSession session =
                new AccessWiring(context)
                        .ssh()
                        .client(List.of(machine))
                        .connect(ClusterSsh.target(machine))) {
            var node = new MoveNode(context, target, machine, session);
            NodeCopies copies =
                    node.copies(
                            volume.name(),
                            node.findVolume(volume.name())
                                    .map(VolumeSummary::labels)
                                    .orElseGet(job::stackLabels));
            var identity = VolumeIdentity.create();
            try {
                fetch(snapshot, copies.stage(identity).directory());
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
    private void fetch(String snapshot, String directory) throws InterruptedException {
        context.out()
                .say(
                        "fetching the snapshot "
                                + snapshot
                                + " of "
                                + volume.name()
                                + " to "
                                + target.hostname());
        Apis apis = new AccessWiring(context).apis();
        ClusterClient manager = apis.manager().client();
        String name = "belt-restic-" + RandomId.next().substring(0, 8);
        String id =
                manager.services()
                        .create(
                                new ServiceDocument(job.service().spec())
                                        .with(ServiceField.NAME, name)
                                        .with(ServiceField.LABELS, job.stackLabels())
                                        .with(
                                                ServiceField.CONSTRAINTS,
                                                List.of("node.id==" + target.id()))
                                        .withCommand(
                                                job.restoreCommandForOlderNodes(
                                                        snapshot, directory))
                                        .json());
        try {
            new ApplicationsWiring(context).convergence().awaitRun(name);
            for (TaskSummary task : manager.tasks().list(Map.of("service", List.of(id)))) {
                BackupRepository.log(manager, task).forEach(context.out()::say);
            }
        } catch (BeltException.OperationFailed e) {
            throw new BeltException.OperationFailed(
                            VolumeProblem.COPY_FAILED,
                            "the snapshot was not fetched, and the volume is as it was",
                            e)
                    .withDetail(e.detail().orElse(String.valueOf(e.getMessage())))
                    .withRemedy("belt logs " + job.service().name());
        } finally {
            manager.services().remove(id);
        }
    }
}
