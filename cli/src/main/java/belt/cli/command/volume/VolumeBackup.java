package belt.cli.command.volume;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.client.ServiceSummary;
import belt.operations.api.Apis;
import belt.operations.plan.PlannedChange;
import belt.operations.service.Convergence;
import belt.operations.service.JobStart;
import belt.operations.volume.BackupJob;
import belt.operations.volume.ClaimedVolume;

/// `belt volume backup`.
final class VolumeBackup implements Command {
    @Override
    public Spec spec() {
        return Spec.of(Spec.Group.SERVICES, "volume backup", "Back a volume up now")
                .arguments("VOLUME")
                .example("belt volume backup shop_data", "beside those of its schedule")
                .example("belt logs shop_data-backup", "each run ends with the list of snapshots")
                .note("The compose file names repository and password: docs/reference/volumes.md.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        Apis apis = call.apis();
        ClaimedVolume volume =
                ClaimedVolume.require(
                        ClaimedVolume.list(apis.manager().client()), call.argument(0));
        ServiceSummary job = BackupJob.require(volume);
        return Execution.of(
                        call,
                        PlannedChange.create(
                                "snapshot", volume.name(), "by a run of " + job.name()))
                .run(() -> {
                    JobStart.start(apis.changes(apis.manager().client()), job);
                    try (var _ = call.interrupts().watching("belt logs " + job.name())) {
                        new Convergence(call.invocation(), apis).awaitRun(job.name());
                    }
                    call.out()
                            .result(Result.of("volume", volume.name(), "backed up"), volume.name());
                    call.out().next("belt logs " + job.name());
                });
    }
}
