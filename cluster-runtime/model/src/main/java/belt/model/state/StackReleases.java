package belt.model.state;

import belt.model.FileKind;
import belt.model.ResourceAccess;
import belt.model.ResourceType;
import belt.model.Revision;
import belt.model.ServiceSpec;
import belt.model.backup.BackupJobMigration;
import java.util.ArrayList;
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
        List<ServiceSpec> remembered,
        ReleaseLog log) {
    /// Where the latest deployment came from.
    ///
    /// @param directory the project directory on the operator's computer; empty if unknown
    /// @param nameOverridden whether `-p` or the environment named the project
    /// @param files the relative paths of the files behind secrets and configs, by {@link #key}; older versions record none
    public record Origin(
            String directory,
            boolean nameOverridden,
            Map<String, String> files,
            Revision revision) {
        public static final Origin UNKNOWN = new Origin("", false, Map.of(), Revision.NONE);

        public Origin {
            files = Map.copyOf(files);
        }

        public Origin withRevision(Revision other) {
            return new Origin(directory, nameOverridden, files, other);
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
                List.of(),
                ReleaseLog.NONE);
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
        return with(earlier.subList(1, earlier.size()), log).bounded();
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
                remembered,
                log);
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
                remembered,
                log);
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
                remembered,
                log);
    }

    /// The state while a rollback runs. Its target stays among the earlier releases, so that repeating a failed rollback completes it.
    public StackReleases rollingBack(String id, Release target) {
        boolean known = replaced().stream().anyMatch(each -> each.number() == target.number());
        return new StackReleases(
                        known
                                ? earlier
                                : Stream.concat(replaced().stream(), Stream.of(target)).toList(),
                        id,
                        /* finished= */ false,
                        changed,
                        prerequisites,
                        skippedJobs,
                        currentSaved && known,
                        /* running= */ false,
                        origin,
                        remembered,
                        log)
                .bounded();
    }

    /// The state after a complete rollback: its target is the current release, and the later ones are gone.
    public StackReleases rolledBack(Release restored) {
        return new StackReleases(
                earlier.stream().takeWhile(each -> each.number() < restored.number()).toList(),
                deployment,
                /* finished= */ true,
                List.of(),
                restored.prerequisites(),
                restored.jobs(),
                /* currentSaved= */ false,
                /* running= */ false,
                origin,
                remembered,
                new ReleaseLog(log.last(), restored.number(), log.entries()));
    }

    /// Drops the replaced releases that have a higher number.
    public StackReleases upTo(long number) {
        var kept = new ArrayList<>(earlier);
        kept.subList(0, replaced().size()).removeIf(each -> each.number() > number);
        return with(kept, log);
    }

    /// Gives the next numbers to the releases that have none.
    ///
    /// @param deployed whether the stack has services, which then are its current release
    public StackReleases numbered(boolean deployed) {
        long last = log.last();
        var all = new ArrayList<Release>();
        for (Release release : earlier) {
            all.add(release.number() == 0 ? release.withNumber(++last) : release);
        }
        long current = currentSaved ? all.getLast().number() : log.current();
        if (current == 0 && deployed) {
            current = ++last;
        }
        return with(all, new ReleaseLog(last, current, log.entries()));
    }

    /// Drops the entries that no release needs.
    public StackReleases withLog(ReleaseLog other) {
        return with(earlier, other.keeping(earlier.stream().map(Release::number).toList()));
    }

    private StackReleases with(List<Release> releases, ReleaseLog other) {
        return new StackReleases(
                releases,
                deployment,
                finished,
                changed,
                prerequisites,
                skippedJobs,
                currentSaved,
                running,
                origin,
                remembered,
                other);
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
                specs,
                log);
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
                                remembered,
                                new ReleaseLog(log.last(), 0, List.of())));
    }

    /// Whether the latest deployment or rollback is still running, was killed, or has failed.
    public boolean isUnfinished() {
        return running || !finished;
    }

    public boolean isExpired() {
        return deployment.isEmpty() && !remembered.isEmpty();
    }
}
