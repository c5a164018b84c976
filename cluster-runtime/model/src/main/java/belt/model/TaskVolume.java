package belt.model;

import belt.core.ClaimLabel;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// How a task uses a named volume.
///
/// @param name with its templates expanded
/// @param requestsClaim whether the service asks for a claim. A stored claim binds the task either way
/// @param local whether the data is on the node's own disk, judging by the spec
/// @param writable false if every mount of it is read-only
/// @param allowsOverlap whether the task and its replacement may have it open at the same time
public record TaskVolume(
        String name,
        boolean requestsClaim,
        boolean local,
        boolean writable,
        boolean allowsOverlap) {
    /// Whether the tasks of a spec have any. Claims do not apply to global services, whose tasks each have their node's own volume.
    public static boolean anyIn(ServiceSpec spec) {
        List<Mount> mounts = spec.task().container().mounts();
        return spec.hasClaims()
                || (!mounts.isEmpty()
                        && !spec.mode().isPerNode()
                        && mounts.stream().anyMatch(TaskVolume::isClaimable));
    }

    /// The volumes that the task of a slot mounts or claims.
    public static List<TaskVolume> of(ServiceSpec spec, long slot) {
        if (!anyIn(spec)) {
            return List.of();
        }
        UnaryOperator<String> expand = name -> ClaimLabel.filled(name, spec.name(), slot);
        List<String> claimed = spec.claims(slot);
        List<String> overlapping =
                ClaimLabel.overlapping(spec.labels()).stream().map(expand).toList();
        Map<String, List<Mount>> mounts =
                spec.task().container().mounts().stream()
                        .filter(TaskVolume::isClaimable)
                        .collect(Collectors.groupingBy(mount -> expand.apply(mount.source())));
        return Stream.concat(claimed.stream(), mounts.keySet().stream().sorted())
                .distinct()
                .map(name -> {
                    List<Mount> own = mounts.getOrDefault(name, List.of());
                    return new TaskVolume(
                            name,
                            claimed.contains(name),
                            own.stream().allMatch(Mount::isLocalVolume),
                            own.isEmpty() || !own.stream().allMatch(Mount::readOnly),
                            overlapping.contains(name));
                })
                .toList();
    }

    /// Whether a spec mounts a volume in any slot.
    public static boolean isMounted(ServiceSpec spec, String volume) {
        return !spec.mode().isPerNode()
                && spec.task().container().mounts().stream()
                        .anyMatch(mount ->
                                mount.isNamedVolume()
                                        && ClaimLabel.matches(mount.source(), spec.name(), volume));
    }

    private static boolean isClaimable(Mount mount) {
        return mount.isNamedVolume() && ClaimLabel.isClaimable(mount.source());
    }

    /// Whether a replacement has to wait until this task has ended.
    public boolean isExclusive() {
        return writable && !allowsOverlap;
    }
}
