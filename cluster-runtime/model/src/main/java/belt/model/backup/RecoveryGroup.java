package belt.model.backup;

import belt.model.LocalVolume;
import belt.model.NodeVolumes;
import belt.model.ProjectMount;
import belt.model.RestartCondition;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.VolumeIdentity;
import belt.model.placement.HostGroup;
import belt.model.placement.HostGroups;
import belt.model.setting.RecoveryPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Claimed volumes of one node that are recovered together, because their services share volumes or a host. At least one has a backup job.
///
/// @param members sorted by name
/// @param services those that use the volumes, including the backup jobs
public record RecoveryGroup(List<Member> members, List<ServiceSpec> services) {
    /// @param job null if the volume has no backup job
    /// @param refillable whether the project's files fill the volume again without any loss
    /// @param drop a drop in size that a restore of the snapshot would keep
    public record Member(
            VolumeHandover.Part part,
            @Nullable ServiceSpec job,
            boolean refillable,
            @Nullable SizeDrop drop) {
        public String volume() {
            return part.volume();
        }

        public Optional<RecoveryPolicy> policy() {
            return Optional.ofNullable(job).flatMap(each -> each.settings().recovery());
        }

        /// Why no service may start on its snapshot without the operator's consent.
        public Optional<String> findInconsistency() {
            VolumeSnapshot snapshot = part.snapshot();
            return snapshot == null || job == null
                    ? Optional.empty()
                    : job.backup()
                            .flatMap(snapshot::findInconsistency)
                            .map(reason -> "the last snapshot of " + volume() + " " + reason);
        }

        /// Whether all of its data is lost with the node.
        public boolean unprotected() {
            return part.snapshot() == null && !refillable;
        }
    }

    /// @param claims the volumes that are claimed on the node, with their identities
    /// @param specs all services
    /// @param report the node's last one
    public static List<RecoveryGroup> of(
            Map<String, Optional<VolumeIdentity>> claims,
            List<ServiceSpec> specs,
            Function<String, Optional<BackupStatus>> statuses,
            NodeVolumes report) {
        List<ServiceVolumes> users =
                specs.stream()
                        .sorted(Comparator.comparing(ServiceSpec::name))
                        .map(ServiceVolumes::new)
                        .filter(each ->
                                each.isClaimable() && claims.keySet().stream().anyMatch(each::uses))
                        .toList();
        var hosts = new HostGroups(specs.stream());
        var remaining = new TreeSet<>(claims.keySet());
        var groups = new ArrayList<RecoveryGroup>();
        while (!remaining.isEmpty()) {
            List<String> volumes = takeConnected(remaining, users, hosts);
            List<ServiceSpec> services =
                    users.stream()
                            .filter(each -> volumes.stream().anyMatch(each::uses))
                            .map(ServiceVolumes::spec)
                            .toList();
            var members = new ArrayList<Member>();
            for (String volume : volumes) {
                VolumeIdentity identity =
                        claims.getOrDefault(volume, Optional.empty()).orElse(null);
                Optional<ServiceSpec> job = findJob(volume, services);
                Optional<BackupStatus> backups =
                        job.flatMap(ServiceSpec::backup)
                                .flatMap(settings ->
                                        statuses.apply(volume)
                                                .filter(status ->
                                                        status.repository()
                                                                .equals(settings.repository())));
                VolumeSnapshot snapshot =
                        backups.map(BackupStatus::lastGood)
                                .filter(last ->
                                        identity != null && last.dataSet().equals(identity.id()))
                                .orElse(null);
                members.add(
                        new Member(
                                new VolumeHandover.Part(volume, identity, snapshot),
                                job.orElse(null),
                                isRefillable(volume, services, report),
                                snapshot == null ? null : backups.orElseThrow().drop()));
            }
            if (members.stream().anyMatch(each -> each.job() != null)) {
                groups.add(new RecoveryGroup(members, services));
            }
        }
        return groups;
    }

    /// Removes and returns the first volume and those that are connected to it.
    private static List<String> takeConnected(
            TreeSet<String> remaining, List<ServiceVolumes> users, HostGroups hosts) {
        var volumes = new ArrayList<>(List.of(remaining.removeFirst()));
        for (int i = 0; i < volumes.size(); i++) {
            for (ServiceVolumes user : users) {
                if (user.uses(volumes.get(i))) {
                    List<String> onHost =
                            hosts.find(user.service()).map(HostGroup::volumes).orElse(List.of());
                    remaining.stream()
                            .filter(other -> user.uses(other) || onHost.contains(other))
                            .forEach(volumes::add);
                    volumes.forEach(remaining::remove);
                }
            }
        }
        return volumes.stream().sorted().toList();
    }

    /// Several mounts in one volume each have a job. The strictest policy applies.
    private static Optional<ServiceSpec> findJob(String volume, List<ServiceSpec> services) {
        return services.stream()
                .filter(each ->
                        each.backup().filter(backup -> backup.volume().equals(volume)).isPresent())
                .min(
                        Comparator.comparing(each ->
                                each.settings()
                                        .recovery()
                                        .map(RecoveryPolicy::maxAge)
                                        .orElse(Duration.ZERO)));
    }

    private static boolean isRefillable(
            String volume, List<ServiceSpec> services, NodeVolumes report) {
        return report.find(volume).filter(LocalVolume::hasOnlyShippedFiles).isPresent()
                && services.stream()
                        .flatMap(each -> each.container().projectMounts().stream())
                        .filter(mount -> mount.source().equals(volume))
                        .allMatch(ProjectMount::canRefill);
    }

    public List<VolumeHandover.Part> parts() {
        return members.stream().map(Member::part).toList();
    }

    public List<String> volumes() {
        return members.stream().map(Member::volume).toList();
    }

    /// Why the leader cannot restore the group, even on request.
    public Optional<String> findObstacle() {
        Optional<String> path = volumes().stream().filter(ProjectMount::isNodePath).findFirst();
        if (path.isPresent()) {
            return Optional.of(path.get() + " is a path on the node");
        }
        if (parts().stream().allMatch(part -> part.snapshot() == null)) {
            return Optional.of("no backup of the current data is on record");
        }
        for (Member member : members) {
            SizeDrop drop = member.drop();
            if (drop != null) {
                return Optional.of(drop.describe() + ", so a snapshot must be chosen");
            }
            if (member.findInconsistency().isPresent()) {
                return member.findInconsistency();
            }
        }
        return services.stream()
                .filter(each ->
                        !each.job() && each.task().restart().condition() == RestartCondition.NONE)
                .findFirst()
                .map(each -> "the restart condition of " + each.name() + " is none");
    }
}
