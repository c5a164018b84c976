package belt.model.state;

import belt.model.ResourceAccess;
import belt.model.ResourceType;
import belt.model.ServiceSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The earlier releases of a stack and its latest deployment. The resource has the stack's name.
///
/// @param earlier the oldest first
/// @param deployment the id of the latest deployment or rollback; no other one may continue
/// @param finished whether it has executed all its steps
/// @param changed the services that it has created, changed or removed
/// @param prerequisites those of the current release
/// @param skippedJobs the jobs of the current release that a rollback did not restore, because that would have run them again
public record StackReleases(
        List<Release> earlier,
        String deployment,
        boolean finished,
        List<String> changed,
        List<Release.Prerequisite> prerequisites,
        List<ServiceSpec> skippedJobs) {
    public static final ResourceType<StackReleases> KIND =
            new ResourceType<>(
                    "stack-releases",
                    StackReleases.class,
                    ResourceAccess.of(ResourceAccess.Level.READ, ResourceAccess.Level.DEPLOY));
    public static final StackReleases NONE =
            new StackReleases(List.of(), "", true, List.of(), List.of(), List.of());
    public static final int MAX_RELEASES = 5;
    public static final int MAX_BYTES = 500_000;

    public StackReleases {
        earlier = List.copyOf(earlier);
        changed = List.copyOf(changed);
        prerequisites = List.copyOf(prerequisites);
        skippedJobs = List.copyOf(skippedJobs);
    }

    /// The specs whose images, secrets and configs must be kept.
    public Stream<ServiceSpec> specs() {
        return Stream.concat(earlier.stream().flatMap(Release::specs), skippedJobs.stream());
    }

    /// The release that a rollback restores.
    public Optional<Release> findPrevious() {
        return earlier.reversed().stream().findFirst();
    }

    /// Drops the oldest releases until the rest is within the limits.
    public StackReleases bounded() {
        if (earlier.isEmpty()
                || (earlier.size() <= MAX_RELEASES
                        && KIND.encode("", this).payload().length() <= MAX_BYTES)) {
            return this;
        }
        return new StackReleases(
                        earlier.subList(1, earlier.size()),
                        deployment,
                        finished,
                        changed,
                        prerequisites,
                        skippedJobs)
                .bounded();
    }

    public StackReleases withDeployment(String id, boolean hasFinished) {
        return new StackReleases(earlier, id, hasFinished, changed, prerequisites, skippedJobs);
    }

    /// The state after a complete rollback: the previous release is the current one.
    public StackReleases rolledBack() {
        Release restored = earlier.getLast();
        return new StackReleases(
                earlier.subList(0, earlier.size() - 1),
                deployment,
                true,
                List.of(),
                restored.prerequisites(),
                restored.jobs());
    }
}
