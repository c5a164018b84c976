package belt.operations.applications.compose;

import belt.core.BeltException;
import belt.core.ClaimLabel;
import belt.core.Durations;
import belt.core.Sha256;
import belt.core.json.JsonObject;
import belt.model.ServiceSpec;
import belt.model.TaskRuntime;
import belt.model.setting.BackupSettings;
import belt.model.setting.DrillSettings;
import belt.model.setting.KeepPolicy;
import belt.model.setting.RecoveryPolicy;
import belt.operations.applications.service.BackupSpecs;
import belt.operations.applications.stack.StackSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Turns `x-belt.backup` of a stack's volumes and mounts into backup jobs. The key of a bind is its path, such as `./pgdata`, and that of an
/// anonymous volume is `SERVICE:TARGET`.
record BackupConverter(Namespace names) {
    static final String DEFAULT_SCHEDULE = "0 3 * * *";

    /// What the stack and the key may use of a service name's 63 characters.
    private static final int MAX_NAME = 55;

    /// A mount that defines a backup.
    private record Mounted(String key, String service, JsonObject mount) {}

    private JsonObject extension(String key) {
        return findMount(key)
                .map(Mounted::mount)
                .orElseGet(() -> names.compose().content().object("volumes", key))
                .object("x-belt");
    }

    private List<String> keys() {
        return Stream.concat(
                        names.compose().section("volumes").keySet().stream(),
                        mounts().map(Mounted::key))
                .distinct()
                .filter(key -> extension(key).has("backup"))
                .toList();
    }

    private Stream<Mounted> mounts() {
        return names.compose().section("services").entrySet().stream()
                .flatMap(service ->
                        service.getValue().objects("volumes").stream()
                                .filter(mount -> mount.has("x-belt", "backup"))
                                .map(mount ->
                                        new Mounted(
                                                key(service.getKey(), mount),
                                                service.getKey(),
                                                mount)));
    }

    private Optional<Mounted> findMount(String key) {
        return mounts().filter(each -> each.key().equals(key)).findFirst();
    }

    private String key(String service, JsonObject mount) {
        if (!mount.text("type").equals("bind")) {
            return service + ":" + mount.text("target");
        }
        Path project = names.compose().directory().toAbsolutePath().normalize();
        Path source = project.resolve(mount.text("source")).normalize();
        boolean relative =
                source.startsWith(project)
                        || mount.text("x-belt", "bind").matches("data|files")
                        || names.compose().places().containsKey(BindConverter.placeKey(source));
        return relative ? "./" + project.relativize(source) : source.toString();
    }

    /// The keys of a service's volumes, and of the mounts whose backups it defines.
    private Stream<String> mounted(String name, JsonObject service) {
        return service.text("deploy", "mode").startsWith("global")
                ? Stream.empty()
                : Stream.concat(
                        VolumeConverter.mounted(service),
                        mounts().filter(each -> each.service().equals(name)).map(Mounted::key));
    }

    /// The services that mount a volume, jobs last.
    private Stream<String> users(String key, Map<String, JsonObject> services) {
        return services.entrySet().stream()
                .filter(each -> mounted(each.getKey(), each.getValue()).anyMatch(key::equals))
                .sorted(
                        Comparator.comparing(
                                each -> each.getValue().text("deploy", "mode").endsWith("-job")))
                .map(each -> names.service(each.getKey()));
    }

    /// Warnings about backups that protect less than they seem to.
    List<String> notices() {
        var notices = new ArrayList<>(findPauseNotice().stream().toList());
        names.compose()
                .section("services")
                .forEach((name, service) -> {
                    List<String> paused =
                            mounted(name, service)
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

    /// Setting `pause` or `max_pause` shows that the pause was considered.
    private Optional<String> findPauseNotice() {
        List<String> paused =
                keys().stream()
                        .filter(key ->
                                !extension(key).has("backup", "pause")
                                        && !extension(key).has("backup", "max_pause"))
                        .toList();
        return paused.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "backups of "
                                + String.join(", ", paused)
                                + " pause the containers while changed files are read, which takes longer as a database grows;"
                                + " to accept the pause, set max_pause");
    }

    /// The jobs that make backups, by the key of their volume.
    ///
    /// @param deployed tests whether a service whose profile is not enabled exists in the cluster
    /// @throws BeltException.InvalidInput if one cannot work
    Map<String, ServiceSpec> jobs(Predicate<String> deployed) {
        var jobs = new LinkedHashMap<String, ServiceSpec>();
        for (String key : keys()) {
            if (mounts().filter(each -> each.key().equals(key))
                            .map(each -> each.mount().object("x-belt", "backup"))
                            .distinct()
                            .count()
                    > 1) {
                throw names.invalidVolume(key, "its mounts define different backups; keep one");
            }
            String job = jobKey(key);
            if (names.compose().content().has("services", job)
                    || jobs.values().stream()
                            .anyMatch(other -> other.name().equals(names.service(job)))) {
                throw names.invalidVolume(
                        key, "its backup job would have the same name as the service " + job);
            }
            List<String> active = users(key, names.compose().section("services")).toList();
            List<String> inactive = users(key, names.compose().inactive()).toList();
            if (active.isEmpty() && inactive.isEmpty()) {
                throw names.invalidVolume(
                        key, "it has a backup, but is not mounted by any non-global service");
            }
            Stream.concat(active.stream(), inactive.stream().filter(deployed))
                    .findFirst()
                    .ifPresent(user -> jobs.put(key, backup(key, job, user)));
        }
        return jobs;
    }

    private String jobKey(String key) {
        String name =
                key.replaceFirst("^\\./", "bind-")
                        .replaceFirst("^/", "host-")
                        .replace(":/", "-")
                        .replaceAll("[^a-zA-Z0-9_-]", "-");
        if (findMount(key).isPresent() && names.stack().length() + name.length() > MAX_NAME) {
            return "mount-" + Sha256.ofText(key).substring(0, 8) + "-backup";
        }
        return name + "-backup";
    }

    private ServiceSpec backup(String key, String job, String user) {
        JsonObject backup = extension(key).object("backup");
        Optional<String> target =
                mounts().filter(each ->
                                each.key().equals(key)
                                        && names.service(each.service()).equals(user))
                        .map(each -> each.mount().text("target"))
                        .findFirst();
        String volume = target.orElseGet(() -> names.name("volumes", key));
        if (target.isEmpty() && (volume.contains("{{") || !ClaimLabel.isClaimable(volume))) {
            throw names.invalidVolume(key, "a backup requires a fixed volume name, got " + volume);
        }
        if (backup.text("repository").matches(".*://[^/]*:[^/]*@.*")) {
            throw names.invalidVolume(
                            key,
                            "its repository URL contains a password, which would be visible to all operators")
                    .withDetail("set credentials: to a secret that contains NAME=value lines");
        }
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
                                0,
                                user,
                                backup.text("before"),
                                duration(
                                        key,
                                        "before_timeout",
                                        BackupSettings.DEFAULT_BEFORE_TIMEOUT),
                                pauses(key)
                                        ? duration(
                                                key, "max_pause", BackupSettings.DEFAULT_MAX_PAUSE)
                                        : Duration.ZERO,
                                duration(key, "timeout", BackupSettings.DEFAULT_TIMEOUT))
                        .withRetention(retention(backup))
                        .allowingOwnDisk(backup.flag("own_disk"));
        if (backup.has("drill")) {
            settings =
                    settings.withDrill(
                            new DrillSettings(
                                    backup.text("drill"),
                                    duration(key, "drill_timeout", DrillSettings.DEFAULT_TIMEOUT)));
        }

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
        if (backup.has("recover")) {
            spec =
                    spec.withSettings(
                            spec.settings().withRecovery(recovery(key, backup.object("recover"))));
        }
        return BackupSpecs.withSettings(
                spec.withoutLabel(StackSpec.IMAGE_LABEL)
                        .changeTask(
                                task -> task.withNetworks(List.of()).withRuntime(TaskRuntime.EXEC)),
                settings);
    }

    private RecoveryPolicy recovery(String key, JsonObject recover) {
        if (!pauses(key)) {
            throw names.invalidVolume(
                    key,
                    "recover would start the service on inconsistent files, because the backup has pause: false; remove one of the two");
        }
        requireOneRepository(key);
        var policy =
                new RecoveryPolicy(
                        Durations.parse(recover.text("max_age")),
                        recover.has("after")
                                ? Durations.parse(recover.text("after"))
                                : RecoveryPolicy.DEFAULT_AFTER);
        if (policy.maxAge().compareTo(policy.after()) <= 0) {
            throw names.invalidVolume(
                    key,
                    "recover.max_age must be longer than recover.after ("
                            + Durations.text(policy.after())
                            + "), got "
                            + recover.text("max_age"));
        }
        return policy;
    }

    /// Only the volumes in one repository are captured at one moment.
    private void requireOneRepository(String key) {
        String repository = extension(key).text("backup", "repository");
        names.compose()
                .section("services")
                .forEach((name, service) -> {
                    List<String> keys = mounted(name, service).toList();
                    for (String other : keys) {
                        if (keys.contains(key)
                                && extension(other).has("backup", "recover")
                                && !extension(other)
                                        .text("backup", "repository")
                                        .equals(repository)) {
                            throw names.invalidVolume(
                                    key,
                                    "recover would start service %s on files from different moments, because %s has another repository; give both the same one"
                                            .formatted(name, other));
                        }
                    }
                });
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

    private static KeepPolicy retention(JsonObject backup) {
        var periods =
                new KeepPolicy(
                        backup.number("keep", "last"),
                        backup.number("keep", "daily"),
                        backup.number("keep", "weekly"),
                        backup.number("keep", "monthly"));
        return periods.keepsAll() ? KeepPolicy.ofLast(backup.number("keep")) : periods;
    }
}
