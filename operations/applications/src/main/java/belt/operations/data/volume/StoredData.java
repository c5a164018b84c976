package belt.operations.data.volume;

import belt.client.BackupSummary;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.NaturalOrder;
import belt.model.LocalVolume;
import belt.model.NodeVolumes;
import belt.model.ProjectMount;
import belt.model.ServiceVolumes;
import belt.model.VolumeIdentity;
import belt.model.backup.VolumeSnapshot;
import belt.operations.applications.bind.BindVolume;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A piece of data on a node's disk, and its last backup.
///
/// @param node its hostname; the node may have left the cluster
/// @param name of a volume or its claim, or a path
/// @param backup its last good backup; empty if there is none
public record StoredData(
        String nodeId, String node, Kind kind, String name, Optional<Backup> backup) {
    private static final String OWN_DISK = "on the node's own disk";

    /// @param flaw why it may not bring the data back; empty if nothing is known against it
    public record Backup(Instant time, String flaw) {
        static Optional<Backup> of(BackupSummary summary) {
            return summary.time()
                    .map(time -> new Backup(time.truncatedTo(ChronoUnit.SECONDS), flawOf(summary)));
        }

        static String flawOf(BackupSummary summary) {
            VolumeSnapshot.Conditions conditions = summary.conditions().orElse(null);
            if (conditions == null) {
                return summary.repository().matches("(local:)?/.*") ? "possibly " + OWN_DISK : "";
            }
            if (conditions.ownDisk()) {
                return OWN_DISK;
            }
            return conditions.paused() ? "" : "inconsistent";
        }

        String describe() {
            return "last backup " + time + (flaw.isEmpty() ? "" : ", but " + flaw);
        }
    }

    public enum Kind {
        CLAIMED,
        UNCLAIMED,
        /// A volume with `claim: false`.
        CACHE,
        /// A volume whose claim names another node.
        REPLACED,
        RETAINED,
        /// An unclaimed bind mount or anonymous volume.
        PATH
    }

    /// All data that the cluster knows of, by its claims and the last reports of its nodes.
    public static List<StoredData> list(ClusterClient manager) {
        List<ClaimedVolume> claimed = ClaimedVolume.list(manager);
        Map<String, NodeVolumes> reports = manager.volumes().reported();
        if (claimed.isEmpty()
                && reports.values().stream().allMatch(each -> each.describeData().isEmpty())) {
            return List.of();
        }
        return list(
                claimed,
                reports,
                manager.nodes().list(),
                manager.services().list().stream()
                        .map(each -> new ServiceVolumes(each.spec()))
                        .toList(),
                manager.volumes().backups());
    }

    /// @param reports by node id
    static List<StoredData> list(
            List<ClaimedVolume> claimed,
            Map<String, NodeVolumes> reports,
            List<NodeSummary> nodes,
            List<ServiceVolumes> services,
            List<BackupSummary> backups) {
        var all = new ArrayList<StoredData>();
        var holders = new HashMap<String, String>();
        for (ClaimedVolume volume : claimed) {
            String id = volume.claim().nodeId();
            holders.put(volume.name(), id);
            // Reports lag behind containers, so a claimed volume counts even if it was empty.
            if (reports.getOrDefault(id, NodeVolumes.NONE)
                    .find(volume.name())
                    .filter(LocalVolume::hasOnlyShippedFiles)
                    .isEmpty()) {
                all.add(
                        new StoredData(
                                id,
                                volume.claim().hostname(),
                                Kind.CLAIMED,
                                volume.name(),
                                findBackup(volume, backups)));
            }
        }
        for (NodeSummary node : nodes) {
            NodeVolumes report = reports.getOrDefault(node.id(), NodeVolumes.NONE);
            for (LocalVolume volume : report.volumes()) {
                String name = volume.name();
                if (!volume.empty()
                        && !volume.hasOnlyShippedFiles()
                        && !node.id().equals(holders.get(name))) {
                    all.add(
                            of(
                                    node,
                                    volume.superseded() || holders.containsKey(name)
                                            ? Kind.REPLACED
                                            : services.stream().anyMatch(each -> each.isCache(name))
                                                    ? Kind.CACHE
                                                    : Kind.UNCLAIMED,
                                    name));
                }
            }
            report.retained().forEach(name -> all.add(of(node, Kind.RETAINED, name)));
            report.paths().stream()
                    .filter(path ->
                            report.volumes().stream()
                                    .noneMatch(each -> leadsInto(path, each.name())))
                    .filter(path ->
                            holders.entrySet().stream()
                                    .noneMatch(claim ->
                                            claim.getValue().equals(node.id())
                                                    && ProjectMount.isClaimFor(
                                                            claim.getKey(), Path.of(path))))
                    .forEach(path -> all.add(of(node, Kind.PATH, path)));
        }
        all.sort(
                Comparator.comparing(StoredData::node, NaturalOrder.INSTANCE)
                        .thenComparing(StoredData::kind)
                        .thenComparing(StoredData::name));
        return all;
    }

    /// Adopted directories are mounted by a path, as is any part of a volume by engines before 26.
    private static boolean leadsInto(String path, String volume) {
        return path.contains("/" + volume + "/_data/")
                || (path + "/").contains("/belt-adopted/" + volume + "/");
    }

    private static StoredData of(NodeSummary node, Kind kind, String name) {
        return new StoredData(node.id(), node.hostname(), kind, name, Optional.empty());
    }

    /// The result outlasts its job. It does not count if the repository is damaged, or the operator has started over with other data.
    private static Optional<Backup> findBackup(ClaimedVolume volume, List<BackupSummary> backups) {
        VolumeIdentity identity = volume.claim().identity();
        return backups.stream()
                .filter(each -> each.volume().equals(volume.name()) && !each.damaged())
                .filter(each ->
                        identity == null
                                || each.dataSet().isEmpty()
                                || each.dataSet().equals(identity.id()))
                .flatMap(each -> Backup.of(each).stream())
                .findFirst();
    }

    /// Whether it is the current copy of data that nobody has declared dispensable, and has never been backed up.
    public boolean lacksBackup() {
        return backup.isEmpty()
                && switch (kind) {
                    case CLAIMED, UNCLAIMED, PATH -> true;
                    case CACHE, REPLACED, RETAINED -> false;
                };
    }

    /// Whether its backups are, or may be, lost together with it.
    public boolean hasOnlyLocalBackup() {
        return backup.filter(each -> each.flaw().endsWith(OWN_DISK)).isPresent();
    }

    /// `volume shop_data`.
    public String subject() {
        return switch (kind) {
            case CLAIMED, UNCLAIMED ->
                    ProjectMount.isNodePath(name)
                            ? BindVolume.find(name)
                                    .map(each -> "data in /" + each.path())
                                    .orElse(name)
                            : "volume " + name;
            case CACHE -> "the cache " + name;
            case REPLACED -> "a replaced copy of volume " + name;
            case RETAINED -> "a retained copy of volume " + name;
            case PATH -> "data in " + name;
        };
    }

    /// `volume shop_data (no backup)`.
    public String describe() {
        return subject()
                + backup.map(last -> " (" + last.describe() + ")")
                        .orElse(lacksBackup() ? " (no backup)" : "");
    }
}
