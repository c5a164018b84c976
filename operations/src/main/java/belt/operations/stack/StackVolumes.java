package belt.operations.stack;

import belt.client.JsonObject;
import belt.client.ServiceDocument;
import belt.client.ServiceField;
import belt.core.BeltException;
import belt.core.ClaimLabel;
import belt.core.yaml.YamlProblem;
import belt.operations.file.Compose;
import belt.operations.volume.BackupJob;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What `x-belt` says of a stack's volumes: claims, and backups, which imply a claim.
///
/// @param stack its name
record StackVolumes(String stack, Compose compose) {
    private static final String DEFAULT_SCHEDULE = "0 3 * * *";

    private JsonObject extension(String key) {
        return compose.content().object("volumes", key, "x-belt");
    }

    private boolean isClaimed(String key) {
        return extension(key).flag("claim") || extension(key).has("backup");
    }

    private String name(String key) {
        return StackSpec.named(stack, key, compose, "volumes");
    }

    /// The keys of the named volumes of a service that the scheduler may place anywhere.
    private static Stream<String> mounted(JsonObject service) {
        return service.text("deploy", "mode").startsWith("global")
                ? Stream.empty()
                : service.objects("volumes").stream()
                        .filter(mount -> mount.text("type").equals("volume"))
                        .map(mount -> mount.text("source"))
                        .filter(key -> !key.isEmpty())
                        .distinct();
    }

    /// The label that claims a service's volumes; none if it has no such volume.
    ///
    /// @throws BeltException.InvalidInput if the name of one changes with the node or the task
    Map<String, String> labels(JsonObject service) {
        List<String> keys = mounted(service).filter(this::isClaimed).toList();
        for (String key : keys) {
            if (!ClaimLabel.isClaimable(name(key))) {
                throw wrong(key, "a claim needs a name that stays, and it is " + name(key))
                        .withDetail("its templates may be {{.Task.Slot}} and {{.Service.Name}}");
            }
        }
        return keys.isEmpty()
                ? Map.of()
                : Map.of(
                        ClaimLabel.NAME,
                        keys.stream().map(this::name).sorted().collect(Collectors.joining(",")));
    }

    /// Names the volumes that a rescheduled task would find empty.
    Optional<String> findNotice() {
        List<String> keys =
                compose.section("services").values().stream()
                        .filter(service ->
                                service.texts("deploy", "placement", "constraints").stream()
                                        .noneMatch(rule ->
                                                rule.matches("\\s*node\\.(id|hostname)\\s*==.*")))
                        .flatMap(StackVolumes::mounted)
                        .filter(key ->
                                !isClaimed(key)
                                        && !extension(key).has("claim")
                                        && ClaimLabel.isClaimable(name(key)))
                        .filter(key ->
                                !compose.content().has("volumes", key, "driver_opts")
                                        && Set.of("", "local")
                                                .contains(
                                                        compose.content()
                                                                .text("volumes", key, "driver")))
                        .distinct()
                        .sorted()
                        .toList();
        return keys.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "a task that moves to another node finds "
                                + String.join(", ", keys)
                                + " empty; to keep it with its data, write x-belt: {claim: true} at the volume");
    }

    /// Names the folders that backups go to: on a node's own disk they are lost with it.
    Optional<String> findFolderNotice() {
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
                                + " on the node that has the volume; unless all nodes mount one folder there, each has snapshots of its own, which are lost with it");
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
                        .filter(each -> mounted(each.getValue()).anyMatch(key::equals))
                        .min(
                                Comparator.comparing(each ->
                                        each.getValue().text("deploy", "mode").endsWith("-job")))
                        .map(each -> StackSpec.scoped(stack, each.getKey()))
                        .orElseThrow(() ->
                                wrong(
                                        key,
                                        "it has a backup, and no service but global ones mounts it"));
        var secrets = new ArrayList<JsonObject>();
        for (String purpose : List.of(BackupJob.PASSWORD, BackupJob.CREDENTIALS)) {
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
                        .put(
                                Map.of(ClaimLabel.NAME, volume, BackupJob.LABEL, volume),
                                "deploy",
                                "labels");
        JsonObject spec =
                ServiceForm.of(stack, job, service, compose)
                        .spec()
                        .remove("Labels", StackSpec.IMAGE_LABEL)
                        .remove(ServiceField.NETWORKS.path())
                        .remove(ServiceField.IMAGE.path());
        return new ServiceDocument(spec)
                .with(ServiceField.RUNTIME, ServiceDocument.EXEC)
                .withCommand(
                        BackupJob.command(
                                volume,
                                backup.text("repository"),
                                backup.number("keep"),
                                user,
                                backup.text("before")))
                .json();
    }

    private BeltException wrong(String key, String why) {
        return new BeltException.InvalidInput(
                YamlProblem.BAD_VALUE,
                compose.place("volumes", key) + ": volume " + key + ": " + why);
    }
}
