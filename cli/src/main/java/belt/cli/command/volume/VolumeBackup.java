package belt.cli.command.volume;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.client.ServiceSummary;
import belt.operations.access.AccessWiring;
import belt.operations.access.api.Apis;
import belt.operations.applications.ApplicationsWiring;
import belt.operations.applications.service.JobStart;
import belt.operations.data.DataWiring;
import belt.operations.data.volume.BackupHealth;
import belt.operations.data.volume.BackupJob;
import belt.operations.data.volume.ClaimedVolume;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.util.List;
import java.util.Set;

/// `belt volume backup`.
final class VolumeBackup implements Command {
    /// The states of a backup that succeeded, but protects less than usual.
    private static final Set<BackupHealth.State> WEAK =
            Set.of(
                    BackupHealth.State.PARTIAL,
                    BackupHealth.State.UNPROVEN,
                    BackupHealth.State.INCONSISTENT,
                    BackupHealth.State.LOCAL);

    private final Opt<Boolean> newRepository =
            Opt.flag("--new-repository")
                    .help("continue even if the repository is missing or was replaced");

    @Override
    public Spec spec() {
        return Spec.of(Spec.Group.SERVICES, "volume backup", "Back up a volume now")
                .arguments("VOLUME")
                .options(newRepository)
                .example("belt volume backup shop_data", "run a backup outside the schedule")
                .example(
                        "belt volume backup --new-repository shop_data",
                        "start over after losing the repository")
                .note(
                        "Configure the repository and its password in the Compose file. See belt help backups.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        Apis apis = call.apis();
        ClaimedVolume volume =
                ClaimedVolume.require(
                        ClaimedVolume.list(apis.manager().client()), call.argument(0));
        BackupJob backup = BackupJob.require(apis.manager().client(), volume.name());
        ServiceSummary job = backup.service();
        return Execution.of(
                        call,
                        PlannedChange.create(
                                "snapshot",
                                volume.name(),
                                Phrase.of("volume.backup", "by a run of {0}", job.name())))
                .run(() -> {
                    if (call.has(newRepository)) {
                        new DataWiring(call.invocation())
                                .repository(
                                        backup,
                                        apis.manager()
                                                .client()
                                                .nodes()
                                                .require(volume.claim().nodeId()))
                                .startNew();
                    }
                    JobStart.start(apis.manager().client(), job);
                    try (var _ = call.interrupts().watching("belt logs " + job.name())) {
                        awaitRun(call, apis, job.name());
                    }
                    BackupHealth.of(
                                    apis.recentManager(),
                                    List.of(volume),
                                    call.io().clock().instant())
                            .values()
                            .stream()
                            .filter(health -> WEAK.contains(health.state()))
                            .forEach(health -> call.out().warn(health.problem()));
                    call.out()
                            .result(Result.of("volume", volume.name(), "backed up"), volume.name());
                    call.out().next("belt volume snapshots " + volume.name());
                });
    }

    /// A backup has to work before an upgrade, when the leader cannot watch the job yet.
    private static void awaitRun(Call call, Apis apis, String job) throws InterruptedException {
        if (apis.recentManager().deployments().isSupported()) {
            new ApplicationsWiring(call.invocation()).convergence().awaitRun(job);
        } else {
            JobStart.await(apis, new AccessWiring(call.invocation()).polling(), job);
        }
    }
}
