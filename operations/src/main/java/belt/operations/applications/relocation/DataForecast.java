package belt.operations.applications.relocation;

import belt.client.ClaimSummary;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.model.LocalVolume;
import belt.model.NodeVolumes;
import belt.model.ProjectMount;
import belt.model.VolumeIdentity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Collects the data that stays behind in a {@link Forecast}.
final class DataForecast {
    private final ClusterClient client;
    private final Workload workload;
    private final ForecastClaims claims;
    private final Set<Relocation.Data> data = new LinkedHashSet<>();
    private final Set<String> recreated = new HashSet<>();
    private @Nullable Map<String, NodeVolumes> reports;

    DataForecast(ClusterClient client, Workload workload, ForecastClaims claims) {
        this.client = client;
        this.workload = workload;
        this.claims = claims;
    }

    List<Relocation.Data> result() {
        return List.copyOf(data);
    }

    /// Describes the disk of a deleted machine. Call it after all tasks have left the node.
    Relocation.DeletedDisk describeDisk(NodeSummary deleted) {
        var node = PlannedNode.of(deleted);
        Set<String> named =
                data.stream()
                        .filter(each -> each.node().equals(node.name()))
                        .map(each -> each.mount().source())
                        .collect(Collectors.toSet());
        NodeVolumes report = report(node);
        var other = new ArrayList<String>();
        for (LocalVolume volume : report.volumes()) {
            if (!volume.empty()
                    && !volume.hasOnlyShippedFiles()
                    && !named.contains(volume.name())) {
                other.add(
                        (volume.superseded() ? "a replaced copy of volume " : "volume ")
                                + volume.name());
            }
        }
        List<String> paths = report.paths().stream().filter(path -> !named.contains(path)).toList();
        other.addAll(new NodeVolumes(List.of(), report.retained(), paths).describeData());
        return new Relocation.DeletedDisk(
                node.name(),
                deleted.ready()
                        ? claims.on(node).stream().map(ClaimSummary::volume).toList()
                        : List.of(),
                other);
    }

    void leave(LocalMount mount, String service, PlannedNode node) {
        data.add(new Relocation.Data(mount, service, node.name()));
    }

    void leave(PlacedTask task, PlannedNode node) {
        PlannedService service = workload.find(task.serviceId()).orElseThrow();
        if (task.nodeId().equals(node.key())) { // else only this forecast has put it there
            task.mounts(service.name(), node.name())
                    .filter(mount ->
                            !recreated.contains(mount.source()) && !isMoved(mount, service, node))
                    .map(mount ->
                            new Relocation.Data(
                                    mount,
                                    service.name(),
                                    node.name(),
                                    isClaimedElsewhere(mount, service, node)))
                    .forEach(data::add);
        }
    }

    private boolean isClaimedElsewhere(LocalMount mount, PlannedService service, PlannedNode node) {
        return claims.of(mount)
                .anyMatch(claim ->
                        claim.holds(service.present()) && !claim.nodeId().equals(node.key()));
    }

    /// A node that leaves also takes along what ended tasks have written, and the data of services that can only have run there.
    void abandon(PlannedNode node, List<PlannedNode> remaining) {
        if (!claims.moving()) {
            for (ClaimSummary claim : claims.on(node)) {
                String user =
                        workload.services().stream()
                                .filter(each -> claim.holds(each.present()))
                                .min(Comparator.comparing(each -> each.present().isJob()))
                                .map(PlannedService::name)
                                .orElse("");
                leave(new LocalMount("volume", claim.volume()), user, node);
            }
        }
        List<PlacedTask> started = workload.tasks().started(node.key());
        for (PlannedService service : workload.services()) {
            List<PlacedTask> own =
                    started.stream().filter(task -> task.serviceId().equals(service.id())).toList();
            own.forEach(task -> leave(task, node));
            if (own.isEmpty()
                    && service.isPinnedTo(
                            node, remaining.stream().filter(each -> each.present() != null))) {
                LocalMount.in(service.present().spec().task())
                        .forEach(mount -> leave(mount, service.name(), node));
            }
        }
    }

    /// Whether a volume has left a node, or will.
    private boolean isMoved(LocalMount mount, PlannedService service, PlannedNode node) {
        return claims.find(mount.source())
                .filter(claim -> claim.holds(service.present()))
                .filter(claim ->
                        claim.nodeId().equals(node.key())
                                ? claims.moving()
                                : !hasOtherData(node, claim))
                .isPresent();
    }

    /// Whether a node still has the data that a claim left behind when it was reassigned without a copy.
    private boolean hasOtherData(PlannedNode node, ClaimSummary claim) {
        VolumeIdentity claimed = claim.identity();
        return claimed != null
                && report(node)
                        .find(claim.volume())
                        .filter(copy -> !copy.empty())
                        .filter(copy ->
                                copy.identity() == null
                                        || !copy.identity().id().equals(claimed.id()))
                        .isPresent();
    }

    /// Releases the claims that the leader abandons when their node is down.
    void failOver(PlannedNode node) {
        for (VolumeGroup group : claims.groupsOn(node)) {
            if (group.volumes().stream().allMatch(volume -> canRecreate(volume, group, node))) {
                recreate(group.volumes());
            }
        }
    }

    /// These volumes are filled again on another node.
    void recreate(List<String> volumes) {
        volumes.forEach(claims::release);
        recreated.addAll(volumes);
    }

    private boolean canRecreate(String volume, VolumeGroup group, PlannedNode node) {
        return volume.contains(ProjectMount.VOLUME_INFIX)
                && report(node).find(volume).filter(LocalVolume::isReplaceable).isPresent()
                && group.services().stream()
                        .flatMap(service -> service.spec().container().projectMounts().stream())
                        .filter(mount -> mount.source().equals(volume))
                        .allMatch(ProjectMount::canRefill);
    }

    private NodeVolumes report(PlannedNode node) {
        if (reports == null) {
            reports = client.volumes().reported();
        }
        return reports.getOrDefault(node.key(), NodeVolumes.NONE);
    }
}
