package belt.operations.data.volume;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.core.StackLabel;
import belt.model.Mount;
import belt.model.NodeVolumes;
import belt.model.ServiceVolumes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The volumes that get the snapshots of other volumes, and their node. Changes nothing.
///
/// @param volumes in the order of their sources; a claim of version 0 stands for none
/// @param occupied the names of those whose data is replaced
/// @param kept the other volumes of the same tasks
public record RestoreTargets(
        List<ClaimedVolume> volumes, NodeSummary node, List<String> occupied, List<String> kept) {
    /// @param chosen the node that the operator has named
    /// @throws BeltException.Refused if a volume cannot be replaced, or its services would not run afterwards
    public static RestoreTargets of(
            ClusterClient manager,
            SnapshotSource source,
            List<String> names,
            Optional<NodeSummary> chosen) {
        List<ClaimedVolume> claimed = ClaimedVolume.list(manager);
        Map<String, NodeVolumes> reports = manager.volumes().reported();
        NodeSummary fallback =
                chosen.or(() -> findHolder(manager, reports, names))
                        .orElseGet(() -> BackupRepository.defaultNode(manager, source.claim()));
        List<ClaimedVolume> tentative = resolve(manager, claimed, names, fallback);
        List<ClaimedVolume> anchors =
                claimed.stream()
                        .filter(other ->
                                names.contains(other.name())
                                        || tentative.stream()
                                                .anyMatch(
                                                        each -> VolumeMove.shareTask(each, other)))
                        .toList();
        NodeSummary node =
                chosen.or(() -> anchors.stream().flatMap(each -> each.node().stream()).findFirst())
                        .orElse(fallback);
        anchors.forEach(each -> requireOn(each, node));
        List<ClaimedVolume> volumes = resolve(manager, claimed, names, node);
        List<ServiceSummary> services = manager.services().list();
        for (ClaimedVolume volume : volumes) {
            services.forEach(service -> requireReplaceable(volume, service));
            VolumeMove.requireRestarts(volume);
        }
        VolumeMove.requireFit(
                manager, volumes.stream().filter(each -> !claimed.contains(each)).toList(), node);
        return new RestoreTargets(
                volumes,
                node,
                volumes.stream()
                        .filter(each ->
                                claimed.contains(each)
                                        || reports.values().stream()
                                                .anyMatch(report -> hasData(report, each.name())))
                        .map(ClaimedVolume::name)
                        .toList(),
                anchors.stream()
                        .map(ClaimedVolume::name)
                        .filter(name -> !names.contains(name))
                        .toList());
    }

    private static List<ClaimedVolume> resolve(
            ClusterClient manager,
            List<ClaimedVolume> claimed,
            List<String> names,
            NodeSummary node) {
        return names.stream()
                .map(name ->
                        claimed.stream()
                                .filter(each -> each.name().equals(name))
                                .findFirst()
                                .orElseGet(() -> ClaimedVolume.unclaimed(manager, name, node)))
                .toList();
    }

    /// A node that has data under one of the names. Only there would it be retained.
    private static Optional<NodeSummary> findHolder(
            ClusterClient manager, Map<String, NodeVolumes> reports, List<String> names) {
        return manager.nodes().list().stream()
                .filter(node ->
                        names.stream()
                                .anyMatch(name ->
                                        hasData(
                                                reports.getOrDefault(node.id(), NodeVolumes.NONE),
                                                name)))
                .findFirst();
    }

    private static boolean hasData(NodeVolumes report, String volume) {
        return report.find(volume).filter(local -> !local.empty()).isPresent();
    }

    private static void requireOn(ClaimedVolume volume, NodeSummary node) {
        String holder = volume.claim().hostname();
        if (!volume.reachable()) {
            throw new BeltException.Refused(
                            VolumeProblem.CANNOT_MOVE,
                            "volume %s is on %s, which is down or has left the cluster"
                                    .formatted(volume.name(), holder))
                    .withDetail("give it another node first")
                    .withRemedy("belt volume move --no-copy " + volume.name() + " NODE");
        }
        if (!volume.claim().nodeId().equals(node.id())) {
            throw new BeltException.Refused(
                            VolumeProblem.CANNOT_MOVE,
                            "volume %s is on %s, but the restore is to %s"
                                    .formatted(volume.name(), holder, node.hostname()))
                    .withDetail("a restore with --to moves no volume")
                    .withRemedy("belt volume move " + volume.name() + " " + node.hostname());
        }
    }

    /// The leader stops only the tasks that a claim binds.
    private static void requireReplaceable(ClaimedVolume volume, ServiceSummary service) {
        for (ServiceVolumes.VolumeMount mount : new ServiceVolumes(service.spec()).mounts()) {
            if (!ServiceVolumes.matches(/* name= */ mount.volume(), /* volume= */ volume.name())) {
                continue;
            }
            if (!mount.plain()) {
                throw new BeltException.Refused(
                        VolumeProblem.CANNOT_MOVE,
                        "volume %s has a driver or options of its own, so its data cannot be replaced"
                                .formatted(volume.name()));
            }
            if (volume.claim().version() == 0 && service.running() > 0) {
                throw new BeltException.Refused(
                                VolumeProblem.NOT_CLAIMED,
                                "service %s is using volume %s, which has no claim"
                                        .formatted(service.name(), volume.name()))
                        .withDetail("stop the service, or claim the volume on its node")
                        .withRemedy("belt volume move --no-copy " + volume.name() + " NODE");
            }
        }
    }

    /// What the operator has to accept.
    public Optional<String> findLoss() {
        return Optional.of("the data in " + String.join(", ", occupied) + " is replaced")
                .filter(_ -> !occupied.isEmpty());
    }

    /// The stack that would create a volume or backs it up; empty for none.
    static String stackOf(ClaimedVolume volume) {
        return Stream.concat(
                        volume.services().stream()
                                .flatMap(each -> each.spec().container().mounts().stream())
                                .filter(mount ->
                                        ServiceVolumes.matches(mount.source(), volume.name()))
                                .flatMap(mount -> Stream.ofNullable(mount.volume()))
                                .map(Mount.VolumeOptions::labels),
                        BackupJob.find(volume.services(), volume.name()).stream()
                                .map(BackupJob::stackLabels))
                .flatMap(labels -> Stream.ofNullable(labels.get(StackLabel.NAME)))
                .findFirst()
                .orElse("");
    }
}
