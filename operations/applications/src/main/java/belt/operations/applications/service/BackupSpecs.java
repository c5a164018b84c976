package belt.operations.applications.service;

import belt.model.FileReference;
import belt.model.ServiceSpec;
import belt.model.setting.BackupSettings;
import belt.model.setting.Claims;
import java.util.List;
import java.util.Optional;

/// The parts of a service's spec that make it a backup job.
public final class BackupSpecs {
    private BackupSpecs() {}

    /// @param settings for a mount, their volume is the mount's target until `MountBackups` has resolved it
    public static ServiceSpec withSettings(ServiceSpec job, BackupSettings settings) {
        return job.withSettings(job.settings().withBackup(settings))
                .withClaims(
                        Claims.NONE.declaring(
                                namesMount(settings) ? List.of() : List.of(settings.volume())))
                .withCommand(BackupSettings.COMMAND);
    }

    /// Nothing runs a job's command, so the one that is stored is no reason to update the job.
    public static ServiceSpec keepingCommand(ServiceSpec live, ServiceSpec wanted) {
        return findVolume(live).isPresent() && findVolume(wanted).isPresent()
                ? wanted.withCommand(live.container().command())
                : wanted;
    }

    public static boolean namesMount(BackupSettings settings) {
        return settings.volume().startsWith("/");
    }

    /// The volume that a job backs up; empty for other services.
    public static Optional<String> findVolume(ServiceSpec spec) {
        return spec.settings().backupVolume();
    }

    /// The name of the secret with the repository's password; empty for other services.
    public static Optional<String> findPassword(ServiceSpec spec) {
        return findVolume(spec)
                .flatMap(_ ->
                        spec.container().secrets().stream()
                                .filter(secret -> secret.target().equals(BackupSettings.PASSWORD))
                                .map(FileReference::name)
                                .findFirst());
    }

    /// A warning if an update gives a job a password that its repository does not have.
    public static Optional<String> findPasswordWarning(ServiceSpec before, ServiceSpec after) {
        return findPassword(after)
                .flatMap(
                        password -> findPassword(before).filter(former -> !former.equals(password)))
                .map(former ->
                        "%s gets a new password; its repository keeps the one of secret %s until you run restic key passwd. Try it: belt volume backup %s"
                                .formatted(
                                        before.name(), former, findVolume(before).orElseThrow()));
    }
}
