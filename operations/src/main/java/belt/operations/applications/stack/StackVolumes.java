package belt.operations.applications.stack;

import belt.client.JsonObject;
import belt.core.BeltException;
import belt.core.ClaimLabel;
import belt.core.yaml.YamlProblem;
import belt.operations.applications.relocation.ServiceVolumes;
import belt.operations.workspace.file.Compose;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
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

    /// The labels for a service's explicit claims, and for the volumes that allow overlap.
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
        var labels = new LinkedHashMap<String, String>();
        labels.put(ClaimLabel.NAME, joined(keys.stream()));
        labels.put(
                ClaimLabel.OVERLAP,
                joined(mounted(service).filter(key -> extension(key).flag("overlap"))));
        labels.values().removeIf(String::isEmpty);
        return labels;
    }

    private String joined(Stream<String> keys) {
        return keys.map(this::name)
                .filter(ClaimLabel::isClaimable)
                .sorted()
                .collect(Collectors.joining(","));
    }

    /// A stack claims by default if it has no services yet, or if one of them has the mark.
    ///
    /// @param specs the stack's services by name
    ClaimRequest request(
            Map<String, JsonObject> specs, VolumeState state, StackPlan.Leftovers leftovers) {
        List<ServiceVolumes> live =
                state.services().stream()
                        .filter(each -> LiveStack.belongs(each.spec().textMap("Labels"), stack))
                        .toList();
        boolean byDefault =
                live.isEmpty()
                        || live.stream()
                                .anyMatch(each -> each.spec().has("Labels", ClaimRequest.MARK));
        boolean marked = byDefault && state.supportsClaims();
        return new ClaimRequest(
                specs.values().stream()
                        .map(spec ->
                                marked
                                        ? JsonObject.of(spec.members())
                                                .put(
                                                        ClaimRequest.BY_DEFAULT,
                                                        "Labels",
                                                        ClaimRequest.MARK)
                                        : spec)
                        .map(ServiceVolumes::new)
                        .toList(),
                byDefault ? specs.keySet() : Set.of(),
                live.stream()
                        .filter(each ->
                                StackPlan.goes(leftovers, each.spec().textMap("Labels"), true))
                        .map(ServiceVolumes::service)
                        .filter(name -> !specs.containsKey(name))
                        .collect(Collectors.toSet()),
                names(key -> extension(key).has("claim") && !isClaimed(key)),
                names(key -> compose.content().flag("volumes", key, "external")),
                "Set x-belt: {claim: true} on the volume to keep its tasks with the data, or claim: false to accept this");
    }

    /// The names of the selected volumes, as {@link ServiceVolumes} spells them.
    private Set<String> names(Predicate<String> selected) {
        return compose.section("services").entrySet().stream()
                .flatMap(service ->
                        mounted(service.getValue())
                                .filter(selected)
                                .map(key ->
                                        ClaimLabel.forService(
                                                name(key),
                                                StackSpec.scoped(stack, service.getKey()))))
                .collect(Collectors.toSet());
    }

    private BeltException wrong(String key, String why) {
        return new BeltException.InvalidInput(
                YamlProblem.BAD_VALUE,
                compose.place("volumes", key) + ": volume " + key + ": " + why);
    }
}
