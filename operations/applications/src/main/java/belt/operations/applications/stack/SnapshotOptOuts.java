package belt.operations.applications.stack;

import belt.model.Mount;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.operations.applications.bind.Bind;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// What has `snapshot: false`.
///
/// @param volumes their names, which may contain the slot template
/// @param mounts by service name, the targets of its bind mounts and anonymous volumes
public record SnapshotOptOuts(Set<String> volumes, Map<String, List<String>> mounts) {
    public static final SnapshotOptOuts NONE = new SnapshotOptOuts(Set.of(), Map.of());

    /// Whether it names a claim.
    ///
    /// @param stack with its final mounts
    public boolean covers(String claim, StackSpec stack) {
        return volumes.stream().anyMatch(name -> ServiceVolumes.matches(name, claim))
                || stack.services().values().stream()
                        .flatMap(this::mountsOf)
                        .map(mount ->
                                mount.source().startsWith("/")
                                        ? Bind.claimOfNodePath(stack.name(), mount.source())
                                        : mount.source())
                        .anyMatch(name -> ServiceVolumes.matches(name, claim));
    }

    private Stream<Mount> mountsOf(ServiceSpec spec) {
        List<Path> targets =
                mounts.getOrDefault(spec.name(), List.of()).stream()
                        .map(each -> Path.of(each).normalize())
                        .toList();
        return spec.container().mounts().stream()
                .filter(mount -> targets.contains(Path.of(mount.target()).normalize()));
    }
}
