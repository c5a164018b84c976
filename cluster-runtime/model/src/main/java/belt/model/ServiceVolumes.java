package belt.model;

import belt.core.ClaimLabel;
import belt.model.scale.Autoscale;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// The named volumes in a service's spec. Except in {@link #inSlot}, a name may contain the template `{{.Task.Slot}}`.
public record ServiceVolumes(ServiceSpec spec) {
    /// A mount of a named volume.
    ///
    /// @param local whether the data is on the node's own disk, judging by the spec
    /// @param plain whether the volume has the default driver and no options, so that its data is in the engine's directory
    public record VolumeMount(
            String volume, String target, boolean writable, boolean local, boolean plain) {}

    public static boolean isPerSlot(String name) {
        return name.contains("{{");
    }

    /// Whether a name refers to this volume in any slot.
    public static boolean matches(String name, String volume) {
        return name.equals(volume) || ClaimLabel.matches(name, "", volume);
    }

    public String service() {
        return spec.name();
    }

    /// Claims do not apply to global services, whose tasks each have their node's own volume.
    public boolean isGlobal() {
        return spec.mode().isPerNode();
    }

    public boolean isJob() {
        return spec.mode().isJob();
    }

    /// Whether the service was first deployed with default claims.
    public boolean claimsByDefault() {
        return spec.labels().containsKey(ClaimLabel.STACK_MARK);
    }

    /// Whether the service expects the same files in a volume on every node, as in a Compose project.
    public boolean expectsSharing() {
        return spec.dialect().has(Dialect.Rule.SHARED_VOLUMES);
    }

    /// Whether the service's project has accepted that each node has its own copy of a volume.
    public boolean isCache(String volume) {
        return contains(
                List.of(spec.labels().getOrDefault(ClaimLabel.CACHES, "").split(",")), volume);
    }

    /// Whether the limit of replicas per node forces the tasks onto several nodes.
    public boolean mustSpread() {
        long limit = spec.task().placement().maxReplicas();
        return isGlobal() || (limit > 0 && maxTasks() > limit);
    }

    /// Whether a claim can bind the service's tasks.
    public boolean isClaimable() {
        List<Mount> mounts = spec.task().container().mounts();
        return spec.hasClaims()
                || (!mounts.isEmpty()
                        && !isGlobal()
                        && mounts.stream().anyMatch(ServiceVolumes::hasClaimableName));
    }

    /// The largest number of tasks that can run on one node at the same time.
    public long maxTasks() {
        return switch (spec.mode()) {
            case ServiceMode.Replicated(long replicas) ->
                    spec.autoscale().map(Autoscale::max).orElse(replicas);
            case ServiceMode.ReplicatedJob job -> Math.max(1, job.maxConcurrent());
            case ServiceMode.Global _, ServiceMode.GlobalJob _ -> 1;
        };
    }

    /// The mounts of volumes whose names can be claimed.
    public List<VolumeMount> mounts() {
        return spec.task().container().mounts().stream()
                .filter(ServiceVolumes::hasClaimableName)
                .map(this::mount)
                .toList();
    }

    public boolean mounts(String volume) {
        return mounts().stream().anyMatch(mount -> matches(mount.volume(), volume));
    }

    /// Whether the service mounts a volume and is subject to its claim.
    public boolean follows(String volume) {
        return !isGlobal() && mounts(volume);
    }

    public boolean writes(String volume) {
        return mounts().stream()
                .anyMatch(mount -> mount.writable() && matches(mount.volume(), volume));
    }

    /// The mounts that only one long-running task may have open if their volume is claimed.
    public List<VolumeMount> exclusiveMounts() {
        return isGlobal() || isJob()
                ? List.of()
                : mounts().stream()
                        .filter(mount -> mount.writable() && !allowsOverlap(mount.volume()))
                        .toList();
    }

    private static boolean hasClaimableName(Mount mount) {
        return mount.isNamedVolume() && ClaimLabel.isClaimable(mount.source());
    }

    private VolumeMount mount(Mount mount) {
        Mount.VolumeOptions options = mount.volume();
        return new VolumeMount(
                ClaimLabel.forService(mount.source(), service()),
                mount.target(),
                !mount.readOnly(),
                mount.isLocalVolume(),
                options == null
                        || (Set.of("", "local").contains(options.driver())
                                && options.driverOptions().isEmpty()));
    }

    /// All that it mounts or lists, even as a global service.
    public List<String> named() {
        return Stream.concat(
                        spec.container().mounts().stream()
                                .filter(Mount::isNamedVolume)
                                .map(Mount::source),
                        spec.claims().volumes().stream())
                .map(name -> ClaimLabel.forService(name, service()))
                .distinct()
                .toList();
    }

    /// The volumes that the service's label claims.
    public List<String> listed() {
        return isGlobal() ? List.of() : names(spec.claims().volumes());
    }

    public boolean lists(String volume) {
        return contains(listed(), volume);
    }

    public boolean listsByDefault(String volume) {
        return lists(volume) && contains(names(spec.claims().byDefault()), volume);
    }

    public boolean allowsOverlap(String volume) {
        return contains(names(spec.claims().overlapping()), volume);
    }

    /// Whether tasks of other projects must not start beside a task of this service that writes to the volume.
    public boolean excludesOthersFrom(String volume) {
        return maxTasks() > 0 && !allowsOverlap(volume);
    }

    /// The volumes whose stored claims bind the service's tasks.
    public List<String> used() {
        return isGlobal()
                ? List.of()
                : Stream.concat(
                                listed().stream(),
                                mounts().stream().map(VolumeMount::volume).sorted())
                        .distinct()
                        .toList();
    }

    public boolean uses(String volume) {
        return contains(used(), volume);
    }

    /// Like {@link #uses}, but without the volumes of slots that were scaled away.
    public boolean needs(String volume) {
        return uses(volume)
                && LongStream.rangeClosed(isJob() ? 0 : 1, Math.max(1, maxTasks()))
                        .anyMatch(slot -> usedIn(slot).contains(volume));
    }

    /// The names of the volumes of the task in a slot.
    public List<String> usedIn(long slot) {
        return used().stream().map(name -> ClaimLabel.filled(name, "", slot)).distinct().toList();
    }

    /// How the task in a slot uses its volumes.
    public List<TaskVolume> inSlot(long slot) {
        if (!isClaimable()) {
            return List.of();
        }
        List<String> claimed = spec.claims(slot);
        Map<String, List<VolumeMount>> mounts =
                mounts().stream()
                        .collect(
                                Collectors.groupingBy(
                                        mount -> ClaimLabel.filled(mount.volume(), "", slot)));
        return usedIn(slot).stream()
                .map(name -> {
                    List<VolumeMount> own = mounts.getOrDefault(name, List.of());
                    return new TaskVolume(
                            name,
                            claimed.contains(name),
                            own.stream().allMatch(VolumeMount::local),
                            own.isEmpty() || own.stream().anyMatch(VolumeMount::writable),
                            allowsOverlap(name));
                })
                .toList();
    }

    private List<String> names(List<String> written) {
        return written.stream().map(name -> ClaimLabel.forService(name, service())).toList();
    }

    private static boolean contains(List<String> names, String volume) {
        return names.stream().anyMatch(name -> matches(name, volume));
    }

    /// Whether its tasks have data on their nodes.
    public boolean keepsData() {
        return spec().container().mounts().stream().anyMatch(Mount::holdsLocalData)
                || !listed().isEmpty();
    }
}
