package belt.operations.applications.stack.mount;

import belt.core.BeltException;
import belt.model.Mount;
import belt.model.ProjectMount;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.setting.BackupSettings;
import belt.model.setting.Claims;
import belt.model.setting.KeepPolicy;
import belt.operations.applications.bind.Bind;
import belt.operations.applications.service.BackupSpecs;
import belt.operations.applications.stack.ObjectName;
import belt.operations.applications.stack.StackSpec;
import belt.operations.workspace.invocation.Reporter;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// Points the backup job of a bind mount or anonymous volume at the volume or node path that holds its data.
final class MountBackups {
    private final StackSpec stack;

    /// The resolved settings, by job name.
    private final Map<String, BackupSettings> jobs = new LinkedHashMap<>();

    private MountBackups(StackSpec stack) {
        this.stack = stack;
    }

    /// @param stack with its final mounts
    /// @throws BeltException.InvalidInput if a mount has no single place for its data
    static StackSpec resolve(StackSpec stack, Reporter out) {
        var backups = new MountBackups(stack);
        List<ServiceSpec> unresolved =
                stack.services().values().stream()
                        .filter(each -> each.backup().filter(BackupSpecs::namesMount).isPresent())
                        .toList();
        if (unresolved.isEmpty()) {
            return stack;
        }
        unresolved.forEach(backups::add);
        unresolved.stream()
                .flatMap(job -> backups.omissions(job.backup().orElseThrow()))
                .forEach(out::warnOnce);
        return stack.mapServices(spec ->
                unresolved.contains(spec) ? backups.resolved(spec) : backups.withClaims(spec));
    }

    private ServiceSpec user(BackupSettings settings) {
        return Objects.requireNonNull(stack.services().get(settings.service()));
    }

    private void add(ServiceSpec job) {
        BackupSettings settings = job.backup().orElseThrow();
        Path target = Path.of(settings.volume()).normalize();
        String volume =
                user(settings).container().mounts().stream()
                        .filter(mount -> Path.of(mount.target()).normalize().equals(target))
                        .map(this::claimOf)
                        .findFirst()
                        .orElse("");
        if (volume.isEmpty()) {
            throw invalid(job, "the mount at " + target + " holds no persistent data")
                    .withDetail(
                            "uploaded read-only files and the anonymous volumes of a stack cannot be backed up");
        }
        if (ServiceVolumes.isPerSlot(volume)) {
            throw invalid(
                    job,
                    "each replica has its own data at "
                            + target
                            + ", but a backup requires a single volume");
        }
        jobs.put(job.name(), settings.withVolume(volume));
    }

    /// Empty if the mount has no data that could be claimed.
    private String claimOf(Mount mount) {
        if (mount.isNamedVolume() || ServiceVolumes.isPerSlot(mount.source())) {
            return mount.source();
        }
        return mount.source().startsWith("/")
                ? Bind.claimOfNodePath(stack.name(), mount.source())
                : "";
    }

    /// Nested mounts can share a volume. Their jobs then add to one series of snapshots, so their `keep` values add up.
    private ServiceSpec resolved(ServiceSpec job) {
        BackupSettings own = Objects.requireNonNull(jobs.get(job.name()));
        List<BackupSettings> sharing = backupsOf(own.volume());
        if (sharing.stream().anyMatch(each -> !each.repository().equals(own.repository()))) {
            throw invalid(
                    job,
                    "another mount in volume "
                            + own.volume()
                            + " has a different repository; use the same one");
        }
        return BackupSpecs.withSettings(
                job,
                own.withRetention(
                        sharing.stream()
                                .map(BackupSettings::retention)
                                .reduce(KeepPolicy::plus)
                                .orElseThrow()));
    }

    private List<BackupSettings> backupsOf(String volume) {
        return jobs.values().stream().filter(each -> each.volume().equals(volume)).toList();
    }

    /// A backup implies a claim, which keeps the services on the job's node.
    private ServiceSpec withClaims(ServiceSpec spec) {
        var volumes = new ServiceVolumes(spec);
        List<String> added =
                spec.container().mounts().stream()
                        .map(this::claimOf)
                        .filter(name -> !backupsOf(name).isEmpty() && !volumes.uses(name))
                        .toList();
        if (added.isEmpty() || volumes.isGlobal()) {
            return spec;
        }
        Claims claims = spec.claims().withVolumes(union(spec.claims().volumes(), added));
        return spec.withClaims(
                volumes.maxTasks() > 1
                        ? claims.withOverlapping(union(claims.overlapping(), added))
                        : claims);
    }

    private static List<String> union(Collection<String> some, Collection<String> others) {
        return Stream.concat(some.stream(), others.stream()).distinct().sorted().toList();
    }

    private Stream<String> omissions(BackupSettings unresolved) {
        return new ServiceVolumes(user(unresolved))
                .mounts().stream()
                        .filter(mount ->
                                mount.volume().contains(ProjectMount.VOLUME_INFIX)
                                        && Path.of(mount.target()).startsWith(unresolved.volume())
                                        && backupsOf(mount.volume()).isEmpty())
                        .map(mount ->
                                "the backup of %s in %s does not include %s, which is a separate volume; add x-belt.backup to a mount of that path"
                                        .formatted(
                                                unresolved.volume(),
                                                unresolved.service(),
                                                mount.target()));
    }

    private BeltException invalid(ServiceSpec job, String reason) {
        return stack.cannotRun(ObjectName.service(job.name()), reason);
    }
}
