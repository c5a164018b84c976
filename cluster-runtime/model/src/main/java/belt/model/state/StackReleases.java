package belt.model.state;

import belt.model.FileKind;
import belt.model.ResourceAccess;
import belt.model.ResourceType;
import belt.model.ServiceSpec;
import belt.model.backup.BackupJobMigration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The earlier releases of a stack and its latest deployment. The resource has the stack's name.
///
/// @param earlier the oldest first
/// @param deployment the id of the latest deployment or rollback
/// @param finished whether it has succeeded
/// @param changed the services that it has created, changed or removed; nothing reads them
/// @param prerequisites those of the current release
/// @param skippedJobs the jobs of the current release that a rollback did not restore, because that would have run them again
/// @param currentSaved whether the last of `earlier` is still the current release, which `compose down` saved before it removed services
/// @param running set only by version 0.4.0, for a deployment that was executing its steps or was killed
/// @param remembered the last image and mounts of each Compose service, the most recent first; they outlast the releases, and are never restored
public record StackReleases(
        List<Release> earlier,
        String deployment,
        boolean finished,
        List<String> changed,
        List<Release.Prerequisite> prerequisites,
        List<ServiceSpec> skippedJobs,
        boolean currentSaved,
        boolean running,
        Origin origin,
        List<ServiceSpec> remembered) {
    /// Where the latest deployment came from.
    ///
    /// @param directory the project directory on the operator's computer; empty if unknown
    /// @param nameOverridden whether `-p` or the environment named the project
    /// @param files the relative paths of the files behind secrets and configs, by {@link #key}; older versions record none
    public record Origin(String directory, boolean nameOverridden, Map<String, String> files) {
        public static final Origin UNKNOWN = new Origin("", false, Map.of());

        public Origin {
            files = Map.copyOf(files);
        }

        public static String key(FileKind kind, String name) {
            return kind + " " + name;
        }
    }

    public static final ResourceType<StackReleases> KIND =
            new ResourceType<>(
                    "stack-releases",
                    StackReleases.class,
                    ResourceAccess.of(ResourceAccess.Level.DEPLOY, ResourceAccess.Level.DEPLOY));
    public static final StackReleases NONE =
            new StackReleases(List.of(), "", true, List.of(), List.of(), List.of());
    public static final int MAX_RELEASES = 5;
    public static final int MAX_BYTES = 500_000;

    public StackReleases {
        earlier = List.copyOf(earlier);
        currentSaved = currentSaved && !earlier.isEmpty();
        changed = List.copyOf(changed);
        prerequisites = List.copyOf(prerequisites);
        skippedJobs = skippedJobs.stream().map(BackupJobMigration::apply).toList();
        remembered = List.copyOf(remembered);
    }

    public StackReleases(
            List<Release> earlier,
            String deployment,
            boolean finished,
            List<String> changed,
            List<Release.Prerequisite> prerequisites,
            List<ServiceSpec> skippedJobs) {
        this(
                earlier,
                deployment,
                finished,
                changed,
                prerequisites,
                skippedJobs,
                /* currentSaved= */ false,
                /* running= */ false,
                Origin.UNKNOWN,
                List.of());
    }

    /// The releases before the current one, the oldest first.
    public List<Release> replaced() {
        return currentSaved ? earlier.subList(0, earlier.size() - 1) : earlier;
    }

    /// The specs of the current release, if it is saved.
    public Stream<ServiceSpec> savedSpecs() {
        return currentSaved ? earlier.getLast().specs() : Stream.empty();
    }

    /// The specs whose images, secrets and configs must be kept.
    public Stream<ServiceSpec> specs() {
        return Stream.concat(earlier.stream().flatMap(Release::specs), skippedJobs.stream());
    }

    /// The release that a rollback restores.
    public Optional<Release> findPrevious() {
        return replaced().reversed().stream().findFirst();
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
                        skippedJobs,
                        currentSaved,
                        running,
                        origin,
                        remembered)
                .bounded();
    }

    /// The state after a rollback or removal has taken over.
    public StackReleases withDeployment(String id) {
        return new StackReleases(
                earlier,
                id,
                finished,
                changed,
                prerequisites,
                skippedJobs,
                currentSaved,
                /* running= */ false,
                origin,
                remembered);
    }

    public StackReleases withFinished(boolean succeeded) {
        return new StackReleases(
                earlier,
                deployment,
                succeeded,
                changed,
                prerequisites,
                skippedJobs,
                currentSaved,
                /* running= */ false,
                origin,
                remembered);
    }

    public StackReleases withCurrentSaved(Release current) {
        return new StackReleases(
                Stream.concat(replaced().stream(), Stream.of(current)).toList(),
                deployment,
                finished,
                changed,
                prerequisites,
                skippedJobs,
                /* currentSaved= */ true,
                running,
                origin,
                remembered);
    }

    /// The state after a complete rollback: the previous release is the current one.
    public StackReleases rolledBack() {
        Release restored = replaced().getLast();
        return new StackReleases(
                earlier.subList(0, replaced().size() - 1),
                deployment,
                /* finished= */ true,
                List.of(),
                restored.prerequisites(),
                restored.jobs(),
                /* currentSaved= */ false,
                /* running= */ false,
                origin,
                remembered);
    }

    public StackReleases withRemembered(List<ServiceSpec> specs) {
        return new StackReleases(
                earlier,
                deployment,
                finished,
                changed,
                prerequisites,
                skippedJobs,
                currentSaved,
                running,
                origin,
                specs);
    }

    /// What remains when the releases are deleted to make room; empty if no service had a mount.
    public Optional<StackReleases> expired() {
        return remembered.stream().allMatch(spec -> spec.container().mounts().isEmpty())
                ? Optional.empty()
                : Optional.of(
                        new StackReleases(
                                List.of(),
                                "",
                                /* finished= */ true,
                                List.of(),
                                List.of(),
                                List.of(),
                                /* currentSaved= */ false,
                                /* running= */ false,
                                origin,
                                remembered));
    }

    /// Whether the latest deployment or rollback is still running, was killed, or has failed.
    public boolean isUnfinished() {
        return running || !finished;
    }

    public boolean isExpired() {
        return deployment.isEmpty() && !remembered.isEmpty();
    }
}
