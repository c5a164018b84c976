package belt.operations.volume;

import belt.client.ClusterClient;
import belt.client.JsonObject;
import belt.client.ServiceField;
import belt.client.ServiceSummary;
import belt.client.TaskSummary;
import belt.core.BeltException;
import belt.provision.system.PackageManager;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The job that runs restic on a volume's node. It is a plain process, so it needs no image, and it is a service of the cluster, so it runs
/// without an operator and gets the repository's password as a secret. What the operator wrote reaches its script as arguments only.
public final class BackupJob {
    /// The job's label: the volume.
    public static final String LABEL = "belt.backup-of";

    /// The targets of its secrets.
    public static final String PASSWORD = "password";

    public static final String CREDENTIALS = "credentials";

    /// The words in front of the script's own arguments.
    private static final int SHELL_WORDS = 4;

    private static final String START =
            """
            set -eu
            volume=$1
            export RESTIC_REPOSITORY="$2" RESTIC_PASSWORD_FILE=/run/secrets/password
            if [ -f /run/secrets/credentials ]; then
                while IFS= read -r line || [ -n "$line" ]; do
                    case $line in [A-Za-z_]*=*) export "${line%"$(printf '\\r')"}" ;; esac
                done </run/secrets/credentials
            fi
            """;

    private static final String BACK_UP =
            """
            keep=$3 service=$4 before=$5
            data=$(docker volume inspect -f '{{.Mountpoint}}' "$volume")
            if ! said=$(restic cat config 2>&1); then
                restic init >/dev/null 2>&1 || { echo "$said" >&2; exit 1; }
                echo "made the repository"
            fi
            if [ -n "$before" ]; then
                task=$(docker ps -q -f "volume=$volume" -f "label=com.docker.swarm.service.name=$service" | head -n 1)
                [ -n "$task" ] || { echo "no task of $service runs for the command before the backup" >&2; exit 1; }
                docker exec "$task" sh -c "$before" || { echo "the command before the backup ended with $?" >&2; exit 1; }
            fi
            restic -q unlock
            cd "${data%/*}"
            restic backup -q --host belt --tag "$volume" "${data##*/}"
            [ "$keep" = 0 ] || restic forget -q --tag "$volume" --group-by tags --keep-last "$keep" --prune >/dev/null
            restic snapshots --compact --tag "$volume"
            """;

    /// Leaves the data where {@link VolumeScripts#TAKE_OVER} finds a copy.
    private static final String RESTORE =
            """
            snapshot=$3
            data=$(docker volume inspect -f '{{.Mountpoint}}' "$volume")
            rm -rf "$data.restored" "$data.incoming" "$data.old"
            trap 'rm -rf "$data.restored"' EXIT
            known=$(restic snapshots --compact --tag "$volume")
            if [ "$snapshot" != latest ] && ! echo "$known" | grep -q "^$(printf %.8s "$snapshot")"; then
                echo "$known"
                echo "$volume has no snapshot $snapshot" >&2
                exit 1
            fi
            restic restore --tag "$volume" --target "$data.restored" "$snapshot"
            mv -T "$data.restored/${data##*/}" "$data.incoming"
            """;

    private BackupJob() {}

    /// @param keep how many snapshots stay; 0 for all
    /// @param service in whose task `before` runs
    /// @param before a shell's command; empty for none
    public static List<String> command(
            String volume, String repository, long keep, String service, String before) {
        return List.of(
                "sh",
                "-c",
                START + installation() + BACK_UP,
                "backup",
                volume,
                repository,
                Long.toString(keep),
                service,
                before);
    }

    /// The command that fetches a snapshot from the repository of a backup's command.
    static List<String> restoring(List<String> backup, String snapshot) {
        return List.of(
                "sh",
                "-c",
                START + installation() + RESTORE,
                "restore",
                backup.get(SHELL_WORDS),
                backup.get(SHELL_WORDS + 1),
                snapshot);
    }

    /// A volume may get to any node, so restic comes with the first run there.
    private static String installation() {
        return "command -v restic >/dev/null || (\necho 'installing restic'\ncase $(\n"
                + PackageManager.search()
                + ") in\n"
                + Stream.of(PackageManager.values())
                        .map(each ->
                                each.program() + ")\n" + each.install(List.of("restic")) + "\n;;\n")
                        .collect(Collectors.joining())
                + "esac\n)\n";
    }

    /// The name of the secret with the repository's password; empty for other services.
    public static Optional<String> findPassword(JsonObject spec) {
        return spec.objects(ServiceField.container("Secrets")).stream()
                .filter(each ->
                        spec.has("Labels", LABEL) && each.text("File", "Name").equals(PASSWORD))
                .map(each -> each.text("SecretName"))
                .findFirst();
    }

    /// The volume's backup, if its last run has failed.
    public static Optional<ServiceSummary> findFailing(
            ClusterClient manager, ClaimedVolume volume) {
        return volume.services().stream()
                .filter(each -> volume.name().equals(each.labels().get(LABEL)))
                .filter(job ->
                        manager.tasks(Map.of("service", List.of(job.id()))).stream()
                                .max(Comparator.comparing(TaskSummary::createdAt))
                                .filter(task -> task.state().word().matches("failed|rejected"))
                                .isPresent())
                .findFirst();
    }

    /// @throws BeltException.NotFound if the volume has none
    public static ServiceSummary require(ClaimedVolume volume) {
        return volume.services().stream()
                .filter(each -> volume.name().equals(each.labels().get(LABEL)))
                .findFirst()
                .orElseThrow(() ->
                        new BeltException.NotFound(
                                        VolumeProblem.NO_BACKUP,
                                        "volume " + volume.name() + " has no backup")
                                .withDetail(
                                        "write x-belt: {backup: {repository: …, password: SECRET}} at the volume in the compose file, and deploy it"));
    }
}
