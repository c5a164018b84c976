package belt.operations.applications.stack;

import belt.client.JsonObject;
import belt.client.ServiceDocument;
import belt.client.ServiceField;
import belt.core.BeltException;
import belt.core.ClaimLabel;
import belt.core.Durations;
import belt.core.yaml.YamlProblem;
import belt.model.backup.BackupSettings;
import belt.operations.data.volume.BackupJob;
import belt.operations.workspace.file.Compose;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Turns `x-belt.backup` of a stack's volumes into backup jobs.
///
/// @param stack the name of the stack
record StackBackups(String stack, Compose compose) {
    private static final String DEFAULT_SCHEDULE = "0 3 * * *";

    private JsonObject extension(String key) {
        return compose.content().object("volumes", key, "x-belt");
    }

    private String name(String key) {
        return StackSpec.named(stack, key, compose, "volumes");
    }

    /// Warnings about backups that protect less than they seem to.
    List<String> notices() {
        var notices = new ArrayList<>(findFolderNotice().stream().toList());
        compose.section("services")
                .forEach((name, service) -> {
                    List<String> paused =
                            StackVolumes.mounted(service)
                                    .filter(key -> extension(key).has("backup") && pauses(key))
                                    .toList();
                    if (paused.stream()
                                    .map(key -> extension(key).text("backup", "repository"))
                                    .distinct()
                                    .count()
                            > 1) {
                        notices.add(
                                "volumes "
                                        + String.join(", ", paused)
                                        + " of service "
                                        + name
                                        + " are backed up at different moments; give them one repository to capture them together");
                    }
                });
        compose.section("volumes")
                .forEach((key, volume) -> {
                    if (extension(key).has("backup")
                            && (volume.has("driver_opts")
                                    || !volume.text("driver").matches("|local"))) {
                        notices.add(
                                "volume "
                                        + key
                                        + " has a driver or options of its own, so its snapshots must be restored with restic itself");
                    }
                });
        return notices;
    }

    /// Names the folders that backups go to: on a node's own disk they are lost with it.
    private Optional<String> findFolderNotice() {
        List<String> folders =
                compose.section("volumes").keySet().stream()
                        .map(key -> extension(key).text("backup", "repository"))
                        .filter(each -> each.startsWith("/"))
                        .distinct()
                        .sorted()
                        .toList();
        return folders.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "backups go to "
                                + String.join(", ", folders)
                                + " on the node that has the volume; unless all nodes mount one folder there, the snapshots are lost with that node, and backups fail after a move");
    }

    /// The jobs that make backups, by their names.
    ///
    /// @throws BeltException.InvalidInput if one cannot work
    Map<String, JsonObject> backups() {
        var jobs = new LinkedHashMap<String, JsonObject>();
        for (String key : compose.section("volumes").keySet()) {
            if (extension(key).has("backup")) {
                String job = key.replaceAll("[^a-zA-Z0-9_-]", "-") + "-backup";
                if (compose.content().has("services", job)) {
                    throw wrong(key, "its backup needs the name of the service " + job);
                }
                jobs.put(
                        StackSpec.scoped(stack, job),
                        backup(key, job, extension(key).object("backup")));
            }
        }
        return jobs;
    }

    private JsonObject backup(String key, String job, JsonObject backup) {
        String volume = name(key);
        if (volume.contains("{{") || !ClaimLabel.isClaimable(volume)) {
            throw wrong(key, "a backup needs a volume with one name, and it is " + volume);
        }
        if (backup.text("repository").matches(".*://[^/]*:[^/]*@.*")) {
            throw wrong(key, "its repository has a password in it, which everybody could read")
                    .withDetail("name a secret with credentials:, whose lines are NAME=value");
        }
        String user =
                compose.section("services").entrySet().stream()
                        .filter(each -> StackVolumes.mounted(each.getValue()).anyMatch(key::equals))
                        .min(
                                Comparator.comparing(each ->
                                        each.getValue().text("deploy", "mode").endsWith("-job")))
                        .map(each -> StackSpec.scoped(stack, each.getKey()))
                        .orElseThrow(() ->
                                wrong(
                                        key,
                                        "it has a backup, and no service but global ones mounts it"));
        var secrets = new ArrayList<JsonObject>();
        for (String purpose : List.of(BackupSettings.PASSWORD, BackupSettings.CREDENTIALS)) {
            if (backup.has(purpose)) {
                if (!compose.content().has("secrets", backup.text(purpose))) {
                    throw wrong(key, "its " + purpose + " is not defined below secrets")
                            .withDetail("write the name of a secret there, not its content");
                }
                secrets.add(
                        JsonObject.empty()
                                .put(backup.text(purpose), "source")
                                .put(purpose, "target")
                                .put(0400L, "mode"));
            }
        }
        var settings =
                new BackupSettings(
                        volume,
                        backup.text("repository"),
                        backup.number("keep"),
                        user,
                        backup.text("before"),
                        duration(key, "before_timeout", BackupSettings.DEFAULT_BEFORE_TIMEOUT),
                        pauses(key)
                                ? duration(key, "max_pause", BackupSettings.DEFAULT_MAX_PAUSE)
                                : Duration.ZERO,
                        duration(key, "timeout", BackupSettings.DEFAULT_TIMEOUT));
        var labels = new TreeMap<>(settings.labels());
        labels.put(ClaimLabel.NAME, volume);
        JsonObject service =
                JsonObject.empty()
                        .put(secrets, "secrets")
                        .put(
                                backup.has("schedule")
                                        ? backup.object("schedule")
                                        : Map.of("cron", DEFAULT_SCHEDULE),
                                "x-belt",
                                "schedule")
                        .put("replicated-job", "deploy", "mode")
                        .put("none", "deploy", "restart_policy", "condition")
                        .put(labels, "deploy", "labels");
        JsonObject spec =
                ServiceForm.of(stack, job, service, compose)
                        .spec()
                        .remove("Labels", StackSpec.IMAGE_LABEL)
                        .remove(ServiceField.NETWORKS.path())
                        .remove(ServiceField.IMAGE.path());
        return new ServiceDocument(spec)
                .with(ServiceField.RUNTIME, ServiceDocument.EXEC)
                .withCommand(BackupJob.commandForOlderNodes(settings))
                .json();
    }

    private boolean pauses(String key) {
        return !extension(key).has("backup", "pause") || extension(key).flag("backup", "pause");
    }

    private Duration duration(String key, String setting, Duration fallback) {
        String text = extension(key).text("backup", setting);
        Duration value = text.isEmpty() ? fallback : Durations.parse(text);
        if (value.toSeconds() < 1 || value.toDays() > 365) {
            throw wrong(
                    key, setting + " must be between one second and one year, and it is " + text);
        }
        return value;
    }

    private BeltException wrong(String key, String why) {
        return new BeltException.InvalidInput(
                YamlProblem.BAD_VALUE,
                compose.place("volumes", key) + ": volume " + key + ": " + why);
    }
}
