package belt.model;

import belt.core.ClaimLabel;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A claim keeps all replicas on one node, so several replicas of a database would run on the same files. The leader and the plans of the
/// CLI both refuse that, unless the volume allows overlap or another service writes it too.
///
/// @param lastRun see {@link #lastRun(ServiceSpec, ServiceSpec)}; null for a new service
/// @param services all services after the change; the one with the name of `wanted` is ignored
/// @param stored whether a volume has a stored claim that outlasts the change
public record SingleWriterRule(
        ServiceVolumes wanted,
        @Nullable ServiceVolumes lastRun,
        Supplier<Stream<ServiceVolumes>> services,
        Predicate<String> stored) {
    /// The spec with which a service last had tasks, as far as the cluster remembers.
    public static ServiceVolumes lastRun(ServiceSpec current, @Nullable ServiceSpec previous) {
        return new ServiceVolumes(current.replicas() == 0 && previous != null ? previous : current);
    }

    /// Finds a claimed volume that would get several writers.
    public Optional<String> findViolation() {
        return findScaledUp().or(this::findNewlyMounted);
    }

    /// Finds a claimed volume whose only writer gets more replicas. Services from before default claims may scale as they always could.
    public Optional<String> findScaledUp() {
        // replicas never shared the volumes of an image
        boolean guarded =
                wanted.claimsByDefault() || !wanted.spec().container().imageVolumes().isEmpty();
        return guarded && lastRun != null && lastRun.maxTasks() <= 1
                ? find(volume -> wrote(volume) && (wanted.lists(volume) || stored.test(volume)))
                : Optional.empty();
    }

    /// A service without default claims that lists the volume has asked for all its replicas to be with it.
    private Optional<String> findNewlyMounted() {
        return find(volume ->
                !wrote(volume)
                        && stored.test(volume)
                        && (wanted.claimsByDefault() || !wanted.lists(volume)));
    }

    private boolean wrote(String volume) {
        return lastRun != null && lastRun.writes(volume);
    }

    private Optional<String> find(Predicate<String> applies) {
        if (wanted.maxTasks() <= 1) {
            return Optional.empty();
        }
        return wanted.exclusiveMounts().stream()
                .map(ServiceVolumes.VolumeMount::volume)
                .filter(volume ->
                        !ServiceVolumes.isPerSlot(volume)
                                && applies.test(volume)
                                && !hasOtherWriter(volume))
                .findFirst();
    }

    private boolean hasOtherWriter(String volume) {
        return services.get()
                .anyMatch(other ->
                        !other.service().equals(wanted.service())
                                && !other.isJob()
                                && !other.isGlobal()
                                && other.writes(volume));
    }

    public String describe(String volume) {
        return "several replicas of %s would write volume %s at the same time, which corrupts a database"
                .formatted(wanted.service(), volume);
    }

    /// The label, as `NAME=VALUE`, that lets the replicas share this volume in addition to those that they share already.
    public String overlapLabel(String volume) {
        return Stream.concat(wanted.spec().claims().overlapping().stream(), Stream.of(volume))
                .collect(Collectors.joining(",", ClaimLabel.OVERLAP + "=", ""));
    }
}
