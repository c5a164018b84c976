package belt.operations.applications.stack.claim;

import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.core.ClaimLabel;
import belt.model.ProjectMount;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.operations.applications.relocation.PlannedNode;
import belt.operations.applications.stack.AnonymousVolumes;
import belt.operations.applications.stack.StackProblem;
import belt.operations.applications.stack.VolumeState;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The rules that let the tasks of a project see the same files in a named volume, as containers on one host do.
public record SharedVolumes(ClaimRequest request, VolumeState state) {
    /// The nodes of each volume that a project writes, and that has several copies although it is not a cache.
    public static Map<String, List<String>> findSplit(
            ClusterClient manager, List<ServiceSummary> live) {
        List<ServiceVolumes> projects =
                live.stream()
                        .map(each -> new ServiceVolumes(each.spec()))
                        .filter(each -> each.expectsSharing() && !each.isJob() && !each.isGlobal())
                        .toList();
        VolumeState state =
                VolumeState.read(
                        manager, live, projects.stream().map(ServiceVolumes::spec).toList());
        var split = new TreeMap<String, List<String>>();
        for (ServiceVolumes service : projects) {
            localVolumes(service)
                    .filter(volume ->
                            service.writes(volume)
                                    && !service.isCache(volume)
                                    && state.holders(volume).size() > 1)
                    .forEach(volume ->
                            split.put(
                                    volume,
                                    state.holders(volume).stream()
                                            .map(PlannedNode::name)
                                            .toList()));
        }
        return split;
    }

    /// Whether these rules apply to a volume of these services. Bind mounts have their own.
    static boolean applyTo(String volume, List<ServiceVolumes> users) {
        return !volume.contains(ProjectMount.VOLUME_INFIX)
                && users.stream().anyMatch(ServiceVolumes::expectsSharing);
    }

    /// @throws BeltException.Refused if a service has to run on several nodes, and the file does not say what that means for its volume
    void requireNoSpread() {
        for (ServiceVolumes service : request.services()) {
            if (service.expectsSharing() && service.mustSpread()) {
                for (String volume : localVolumes(service).toList()) {
                    if (!request.optedOut().contains(volume)
                            && request.services().stream().noneMatch(each -> each.lists(volume))
                            && request.services().stream().anyMatch(each -> each.writes(volume))) {
                        throw refusal(
                                volume,
                                "service "
                                        + service.service()
                                        + (service.isGlobal()
                                                ? " is global"
                                                : " has max_replicas_per_node"));
                    }
                }
            }
        }
    }

    static BeltException refusal(String volume, String reason) {
        return new BeltException.Refused(
                        StackProblem.SPLIT_VOLUME,
                        "each node would have its own copy of volume %s, because %s"
                                .formatted(volume, reason))
                .withDetail(
                        "nothing was changed. Let its services run on one node. If it is a cache or a network file system, set x-belt: {claim: false} on the volume");
    }

    /// Lets a service's replicas write its claimed volumes together, and records its caches. A volume that has had a single writer is
    /// left to the {@link belt.model.SingleWriterRule}.
    ServiceVolumes labelled(ServiceVolumes service) {
        if (!service.expectsSharing()) {
            return service;
        }
        ServiceSpec spec = service.spec();
        List<String> shared =
                localVolumes(service)
                        .filter(volume ->
                                service.maxTasks() > 1
                                        && service.lists(volume)
                                        && isOnlyWriter(service, volume)
                                        && !service.allowsOverlap(volume)
                                        && !state.hadSingleWriter(volume))
                        .toList();
        if (!shared.isEmpty()) {
            spec =
                    spec.withClaims(
                            spec.claims()
                                    .withOverlapping(
                                            Stream.concat(
                                                            spec.claims().overlapping().stream(),
                                                            shared.stream())
                                                    .sorted()
                                                    .toList()));
        }
        List<String> caches =
                service.mounts().stream()
                        .map(ServiceVolumes.VolumeMount::volume)
                        .filter(request.optedOut()::contains)
                        .distinct()
                        .sorted()
                        .toList();
        return new ServiceVolumes(
                caches.isEmpty()
                        ? spec
                        : spec.withLabel(ClaimLabel.CACHES, String.join(",", caches)));
    }

    private boolean isOnlyWriter(ServiceVolumes service, String volume) {
        return service.writes(volume)
                && Stream.concat(request.services().stream(), request.others(state).stream())
                        .filter(each -> !each.isJob() && !each.isGlobal() && each.writes(volume))
                        .allMatch(each -> each.service().equals(service.service()));
    }

    /// Anonymous volumes belong to one replica, and bind mounts have their own rules.
    private static Stream<String> localVolumes(ServiceVolumes service) {
        return service.mounts().stream()
                .filter(ServiceVolumes.VolumeMount::local)
                .map(ServiceVolumes.VolumeMount::volume)
                .filter(volume ->
                        !ServiceVolumes.isPerSlot(volume)
                                && !AnonymousVolumes.isAnonymous(volume)
                                && !volume.contains(ProjectMount.VOLUME_INFIX))
                .distinct();
    }
}
