package belt.operations.stack;

import belt.client.JsonObject;
import belt.core.BeltException;
import belt.core.ClaimLabel;
import belt.core.yaml.YamlProblem;
import belt.operations.file.Compose;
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
    static Stream<String> mounted(JsonObject service) {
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

    private BeltException wrong(String key, String why) {
        return new BeltException.InvalidInput(
                YamlProblem.BAD_VALUE,
                compose.place("volumes", key) + ": volume " + key + ": " + why);
    }
}
