package belt.operations.volume;

import belt.client.ClusterClient;
import belt.client.LogStream;
import belt.client.NodeSummary;
import belt.client.ServiceDocument;
import belt.client.ServiceField;
import belt.client.ServiceSummary;
import belt.client.TaskSummary;
import belt.core.BeltException;
import belt.operations.Progress;
import belt.operations.api.ApiChanges;
import belt.operations.api.Apis;
import belt.operations.api.NodeSelection;
import belt.operations.cluster.ClusterContext;
import belt.operations.service.Convergence;
import belt.operations.ssh.ClusterSsh;
import belt.provider.Machine;
import belt.provision.ssh.SshSession;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// Brings a snapshot back. It is fetched beside the volume's data, so the tasks stop only for the exchange, and not at all if the fetch fails.
public final class VolumeRestore {
    /// What restic prints first.
    private static final Pattern RESTORING =
            Pattern.compile("(?i)snapshot (\\w{8}) of .* at (\\S+ [\\d:]{8})\\S* (\\S+)");

    private static final int LOG_TAIL = 20;

    private final ClusterContext context;
    private final Apis apis;

    public VolumeRestore(ClusterContext context) {
        this.context = context;
        this.apis = Apis.of(context);
    }

    /// @param snapshot an id of restic's, or `latest`
    /// @param target the node that has the volume afterwards
    public void run(ClaimedVolume volume, String snapshot, NodeSummary target)
            throws InterruptedException {
        Machine machine = NodeSelection.one(context, target.hostname());
        try (SshSession session =
                new ClusterSsh(context)
                        .client(List.of(machine))
                        .connect(ClusterSsh.target(machine))) {
            VolumeFolder folder =
                    VolumeMover.folder(
                            session,
                            apis.changes(apis.of(machine)).createVolume(volume.name(), Map.of()));
            context.out()
                    .say(
                            "fetching the snapshot "
                                    + snapshot
                                    + " of "
                                    + volume.name()
                                    + " to "
                                    + target.hostname());
            fetch(BackupJob.require(volume), snapshot, target);
            VolumeMover.Work exchange =
                    () -> folder.run("put the snapshot in place", VolumeScripts.TAKE_OVER);
            if (volume.reachable()) {
                new VolumeMover(context)
                        .whileStopped(
                                List.of(volume),
                                NodeSelection.one(context, volume.claim().hostname()),
                                target,
                                exchange);
            } else {
                exchange.run();
                apis.changes(apis.manager().client()).putClaim(volume.claim(), target, false);
            }
        }
        new Convergence(context, apis).await(volume.runningServices(), Progress.NONE, false);
    }

    /// By a job like the backup's, since only the cluster has the password.
    private void fetch(ServiceSummary backup, String snapshot, NodeSummary target)
            throws InterruptedException {
        String name = backup.name().replaceFirst("backup$", "fetch");
        var made = new ServiceDocument(backup.spec());
        ServiceDocument job =
                made.with(ServiceField.NAME, name)
                        .with(
                                ServiceField.LABELS,
                                Map.of(
                                        BackupJob.LABEL,
                                        backup.labels().getOrDefault(BackupJob.LABEL, "")))
                        .with(ServiceField.CONSTRAINTS, List.of("node.id==" + target.id()))
                        .withCommand(BackupJob.restoring(made.command(), snapshot));
        ApiChanges manager = apis.changes(apis.manager().client());
        // of a run that was killed
        manager.client()
                .findService(name)
                .filter(left -> left.labels().containsKey(BackupJob.LABEL))
                .ifPresent(left -> manager.removeService(left.id()));
        String id = manager.createService(job.json());
        try {
            new Convergence(context, apis).awaitRun(name);
            sayWhich(manager.client(), id);
        } catch (BeltException.OperationFailed e) {
            var failed =
                    new BeltException.OperationFailed(
                            VolumeProblem.COPY_FAILED,
                            "the snapshot "
                                    + snapshot
                                    + " was not fetched, and the volume is as it was",
                            e);
            throw failed.withDetail(e.detail().orElse(String.valueOf(e.getMessage())))
                    .withRemedy("belt logs " + backup.name());
        } finally {
            manager.removeService(id);
        }
    }

    /// The latest one is old if the nodes do not share the repository, or backups have failed.
    private void sayWhich(ClusterClient manager, String job) {
        for (TaskSummary task : manager.tasks(Map.of("service", List.of(job)))) {
            try (LogStream lines = manager.taskLogs(task.id(), LOG_TAIL, false)) {
                for (var line = lines.next(); line.isPresent(); line = lines.next()) {
                    RESTORING
                            .matcher(line.get().text())
                            .results()
                            .forEach(found ->
                                    context.out()
                                            .say(
                                                    "it is "
                                                            + found.group(1)
                                                            + ", made at "
                                                            + found.group(2)
                                                            + " "
                                                            + found.group(3)));
                }
            } catch (BeltException e) {
                context.out().detail("the time of the snapshot is not known: " + e.getMessage());
            }
        }
    }
}
