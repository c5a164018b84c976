package belt.operations.applications.compose;

import belt.core.BeltException;
import belt.core.ClaimLabel;
import belt.core.json.JsonObject;
import belt.model.ServiceSpec;
import belt.model.setting.Claims;
import belt.operations.applications.stack.SnapshotOptOuts;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Converts what a project says about the claims of its volumes. A backup implies a claim.
record VolumeConverter(Namespace names) {
    /// The keys of a service's named volumes; none for a global service, to which claims do not apply.
    static Stream<String> mounted(JsonObject service) {
        return service.text("deploy", "mode").startsWith("global")
                ? Stream.empty()
                : named(service);
    }

    private static Stream<String> named(JsonObject service) {
        return service.objects("volumes").stream()
                .filter(mount -> mount.text("type").equals("volume"))
                .map(mount -> mount.text("source"))
                .filter(key -> !key.isEmpty())
                .distinct();
    }

    /// Sets a service's explicit claims, and the volumes that allow overlap. They take precedence over those in `deploy.labels`.
    ///
    /// @throws BeltException.InvalidInput if the name of a claimed volume depends on the node or the task
    ServiceSpec withClaims(ServiceSpec spec, JsonObject service) {
        List<String> keys = mounted(service).filter(this::isClaimed).toList();
        for (String key : keys) {
            if (!ClaimLabel.isClaimable(name(key))) {
                throw names.invalidVolume(
                                key, "a claim requires a stable volume name, got " + name(key))
                        .withDetail(
                                "only the templates {{.Task.Slot}} and {{.Service.Name}} are allowed");
            }
        }
        Claims claims =
                keys.isEmpty()
                        ? spec.claims()
                        : spec.claims().withVolumes(claimable(keys.stream()));
        List<String> overlapping =
                claimable(mounted(service).filter(key -> extension(key).flag("overlap")));
        return spec.withClaims(
                overlapping.isEmpty() ? claims : claims.withOverlapping(overlapping));
    }

    /// The volumes with `claim: false`.
    Set<String> optedOut() {
        return select(key -> extension(key).has("claim") && !isClaimed(key));
    }

    SnapshotOptOuts withoutSnapshots() {
        Predicate<JsonObject> off =
                extension -> extension.has("snapshot") && !extension.flag("snapshot");
        return new SnapshotOptOuts(
                select(key -> off.test(extension(key))),
                names.compose().section("services").entrySet().stream()
                        .collect(
                                Collectors.toMap(
                                        service -> names.service(service.getKey()),
                                        service ->
                                                service.getValue().objects("volumes").stream()
                                                        .filter(mount ->
                                                                off.test(
                                                                        mount.object(
                                                                                ExtensionKeys.KEY)))
                                                        .map(mount -> mount.text("target"))
                                                        .toList())));
    }

    Set<String> external() {
        return select(key -> names.compose().content().flag("volumes", key, "external"));
    }

    /// The names of the selected volumes, as {@link belt.model.ServiceVolumes} spells them.
    private Set<String> select(Predicate<String> selected) {
        return names.compose().section("services").entrySet().stream()
                .flatMap(service ->
                        named(service.getValue())
                                .filter(selected)
                                .map(key ->
                                        ClaimLabel.forService(
                                                name(key), names.service(service.getKey()))))
                .collect(Collectors.toSet());
    }

    private List<String> claimable(Stream<String> keys) {
        return keys.map(this::name).filter(ClaimLabel::isClaimable).sorted().toList();
    }

    private JsonObject extension(String key) {
        return names.compose().content().object("volumes", key, ExtensionKeys.KEY);
    }

    private boolean isClaimed(String key) {
        return extension(key).flag("claim") || extension(key).has("backup");
    }

    private String name(String key) {
        return names.name("volumes", key);
    }
}
