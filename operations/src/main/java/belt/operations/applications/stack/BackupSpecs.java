package belt.operations.applications.stack;

import belt.core.shell.PackageScripts;
import belt.core.shell.ShellScript;
import belt.model.FileReference;
import belt.model.ServiceSpec;
import belt.model.setting.BackupSettings;
import belt.model.setting.Claims;
import java.util.List;
import java.util.Optional;

/// The parts of a service's spec that make it a backup job.
public final class BackupSpecs {
    /// `sh -c SCRIPT`.
    private static final int SCRIPT_WORDS = 3;

    private BackupSpecs() {}

    /// @param settings for a mount, their volume is the mount's target until {@link MountBackups} has resolved it
    public static ServiceSpec withSettings(ServiceSpec job, BackupSettings settings) {
        return job.withSettings(job.settings().withBackup(settings))
                .withClaims(
                        Claims.NONE.declaring(
                                namesMount(settings) ? List.of() : List.of(settings.volume())))
                .withCommand(commandForOlderNodes(settings));
    }

    static boolean namesMount(BackupSettings settings) {
        return settings.volume().startsWith("/");
    }

    /// The job's command, which only nodes of older versions run. Older clients read the volume and the repository from its arguments.
    private static List<String> commandForOlderNodes(BackupSettings settings) {
        return List.of(
                "sh",
                "-c",
                PackageScripts.ensureProgram("restic")
                        .then(ShellScript.load(BackupSpecs.class, "backup-on-older-node.sh"))
                        .text(),
                "backup-on-older-node",
                settings.volume(),
                settings.repository(),
                settings.service(),
                settings.before(),
                Long.toString(settings.beforeTimeout().toSeconds()));
    }

    /// Versions of belt differ in how the script installs restic, which is no reason to update a job.
    static ServiceSpec keepingScript(ServiceSpec live, ServiceSpec wanted) {
        List<String> stored = live.container().command();
        List<String> current = wanted.container().command();
        boolean sameArguments =
                findVolume(wanted).isPresent()
                        && stored.size() == current.size()
                        && stored.size() > SCRIPT_WORDS
                        && stored.subList(SCRIPT_WORDS, stored.size())
                                .equals(current.subList(SCRIPT_WORDS, current.size()));
        return sameArguments ? wanted.withCommand(stored) : wanted;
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
    static Optional<String> findPasswordWarning(ServiceSpec before, ServiceSpec after) {
        return findPassword(after)
                .flatMap(
                        password -> findPassword(before).filter(former -> !former.equals(password)))
                .map(former ->
                        "%s gets a new password; its repository keeps the one of secret %s until you run restic key passwd. Try it: belt volume backup %s"
                                .formatted(
                                        before.name(), former, findVolume(before).orElseThrow()));
    }
}
