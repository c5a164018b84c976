package belt.operations.applications.compose;

import belt.client.JsonObject;
import belt.core.BeltException;
import belt.core.ClaimLabel;
import belt.core.Durations;
import belt.model.ServiceSpec;
import belt.model.TaskRuntime;
import belt.model.setting.BackupSettings;
import belt.model.setting.Claims;
import belt.operations.applications.bind.BindKind;
import belt.operations.applications.bind.BindVolume;
import belt.operations.applications.stack.BackupSpecs;
import belt.operations.applications.stack.StackSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Turns `x-belt.backup` of a stack's volumes and bind mounts into backup jobs. The key of a bind is its relative path, such as `./pgdata`.
record BackupConverter(Namespace names) {
    private static final String DEFAULT_SCHEDULE = "0 3 * * *";

    private JsonObject extension(String key) {
        return findBind(key)
                .orElseGet(() -> names.compose().content().object("volumes", key))
                .object("x-belt");
    }

    private String name(String key) {
        return findBind(key)
                .map(_ ->
                        new BindVolume(names.stack(), BindKind.DATA, Path.of(key).normalize())
                                .name())
                .orElseGet(() -> names.name("volumes", key));
    }

    private List<String> keys() {
        return Stream.concat(
                        names.compose().section("volumes").keySet().stream(),
                        bindsWithBackup().map(this::key))
                .distinct()
                .toList();
    }

    private Stream<JsonObject> bindsWithBackup() {
        return names.compose().section("services").values().stream()
                .flatMap(service -> service.objects("volumes").stream())
                .filter(mount -> mount.has("x-belt", "backup"));
    }

    private Optional<JsonObject> findBind(String key) {
        return bindsWithBackup().filter(mount -> key(mount).equals(key)).findFirst();
    }

    private String key(JsonObject bind) {
        Path project = names.compose().directory().toAbsolutePath().normalize();
        return "./" + project.relativize(project.resolve(bind.text("source")).normalize());
    }

    /// The keys of a service's volumes, and of the binds whose backups it defines.
    private Stream<String> mounted(JsonObject service) {
        return Stream.concat(
                VolumeConverter.mounted(service),
                service.objects("volumes").stream()
                        .filter(mount ->
                                mount.has("x-belt", "backup")
                                        && !service.text("deploy", "mode").startsWith("global"))
                        .map(this::key));
    }

    /// Warnings about backups that protect less than they seem to.
    List<String> notices() {
        var notices = new ArrayList<>(findFolderNotice().stream().toList());
        names.compose()
                .section("services")
                .forEach((name, service) -> {
                    List<String> paused =
                            mounted(service)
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
                                        + " are backed up at different times; give them one repository to capture them together");
                    }
                });
        names.compose()
                .section("volumes")
                .forEach((key, volume) -> {
                    if (extension(key).has("backup")
                            && (volume.has("driver_opts")
                                    || !volume.text("driver").matches("|local"))) {
                        notices.add(
                                "volume "
                                        + key
                                        + " has a custom driver or options, so its snapshots must be restored with restic itself");
                    }
                });
        return notices;
    }

    /// Names the folders that backups go to: on a node's own disk they are lost with it.
    private Optional<String> findFolderNotice() {
        List<String> folders =
                keys().stream()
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
                                + " on the node that has the volume; unless all nodes mount shared storage there, the"
                                + " snapshots are lost with that node, and backups fail after a move");
    }

    /// The jobs that make backups, by the key of their volume.
    ///
    /// @throws BeltException.InvalidInput if one cannot work
    Map<String, ServiceSpec> jobs() {
        var jobs = new LinkedHashMap<String, ServiceSpec>();
        for (String key : keys()) {
            if (extension(key).has("backup")) {
                if (bindsWithBackup().filter(mount -> key(mount).equals(key)).count() > 1) {
                    throw names.invalidVolume(
                            key, "several of its mounts define a backup; keep one");
                }
                String job =
                        key.replaceFirst("^\\./", "bind-").replaceAll("[^a-zA-Z0-9_-]", "-")
                                + "-backup";
                if (names.compose().content().has("services", job)
                        || jobs.values().stream()
                                .anyMatch(other -> other.name().equals(names.service(job)))) {
                    throw names.invalidVolume(
                            key, "its backup job would have the same name as the service " + job);
                }
                jobs.put(key, backup(key, job, extension(key).object("backup")));
            }
        }
        return jobs;
    }

    private ServiceSpec backup(String key, String job, JsonObject backup) {
        String volume = name(key);
        if (volume.contains("{{") || !ClaimLabel.isClaimable(volume)) {
            throw names.invalidVolume(key, "a backup requires a fixed volume name, got " + volume);
        }
        if (backup.text("repository").matches(".*://[^/]*:[^/]*@.*")) {
            throw names.invalidVolume(
                            key,
                            "its repository URL contains a password, which would be visible to all operators")
                    .withDetail("set credentials: to a secret that contains NAME=value lines");
        }
        String user =
                names.compose().section("services").entrySet().stream()
                        .filter(each -> mounted(each.getValue()).anyMatch(key::equals))
                        .min(
                                Comparator.comparing(each ->
                                        each.getValue().text("deploy", "mode").endsWith("-job")))
                        .map(each -> names.service(each.getKey()))
                        .orElseThrow(() ->
                                names.invalidVolume(
                                        key,
                                        "it has a backup, but is not mounted by any non-global service"));
        var secrets = new ArrayList<JsonObject>();
        for (String purpose : List.of(BackupSettings.PASSWORD, BackupSettings.CREDENTIALS)) {
            if (backup.has(purpose)) {
                if (!names.compose().content().has("secrets", backup.text(purpose))) {
                    throw names.invalidVolume(
                                    key, "its " + purpose + " is not defined under secrets")
                            .withDetail("specify the name of a secret, not its content");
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
                        .put("none", "deploy", "restart_policy", "condition");
        ServiceSpec spec = new ServiceConverter(names, job, service).convert();
        return spec.withSettings(spec.settings().withBackup(settings))
                .withClaims(Claims.NONE.declaring(List.of(volume)))
                .withoutLabel(StackSpec.IMAGE_LABEL)
                .changeTask(task -> task.withNetworks(List.of()).withRuntime(TaskRuntime.EXEC))
                .withCommand(BackupSpecs.commandForOlderNodes(settings));
    }

    private boolean pauses(String key) {
        return !extension(key).has("backup", "pause") || extension(key).flag("backup", "pause");
    }

    private Duration duration(String key, String setting, Duration fallback) {
        String text = extension(key).text("backup", setting);
        Duration value = text.isEmpty() ? fallback : Durations.parse(text);
        if (value.toSeconds() < 1 || value.toDays() > 365) {
            throw names.invalidVolume(
                    key, setting + " must be between one second and one year, got " + text);
        }
        return value;
    }
}
