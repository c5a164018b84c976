package belt.operations.up;

import belt.client.ClusterClient;
import belt.core.ClaimLabel;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.operations.access.api.Apis;
import belt.operations.applications.relocation.Forecast;
import belt.operations.applications.relocation.PlannedNode;
import belt.operations.applications.stack.AppliedService;
import belt.operations.applications.stack.ClaimPlan;
import belt.operations.applications.stack.ClaimRequest;
import belt.operations.applications.stack.VolumeState;
import belt.operations.up.clusterfile.ClusterFile;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/// The claims of a cluster file's own services. A service that has the label `belt.claims` in the file claims exactly those volumes.
///
/// @param file the file, with default claims in the labels of its services
record FileClaims(ClusterFile file, ClaimPlan plan) {
    static FileClaims of(ClusterFile file, CurrentState current, Apis apis)
            throws InterruptedException {
        List<ServiceSpec> specs = file.services().stream().map(each -> each.wanted()).toList();
        if (current.nodes().isEmpty() || specs.stream().noneMatch(Forecast::keepsData)) {
            return of(file, VolumeState.EMPTY);
        }
        ClusterClient manager = apis.manager().client();
        return of(file, VolumeState.read(manager, manager.services().list(), specs));
    }

    static FileClaims of(ClusterFile file, VolumeState state) {
        List<ServiceVolumes> services =
                file.services().stream().map(each -> new ServiceVolumes(each.wanted())).toList();
        Set<String> names =
                services.stream().map(ServiceVolumes::service).collect(Collectors.toSet());
        var claiming = new HashSet<>(names);
        var removed = new HashSet<String>();
        for (ServiceVolumes live : state.services()) {
            if (!live.spec().labels().containsKey(ClaimRequest.MARK)) {
                claiming.remove(live.service());
            }
            if (live.spec().labels().containsKey(SpecHash.LABEL)
                    && !names.contains(live.service())) {
                removed.add(live.service());
            }
        }
        Set<String> optedOut =
                services.stream()
                        .filter(each -> each.spec().claims().declared())
                        .flatMap(each -> each.used().stream().filter(volume -> !each.lists(volume)))
                        .collect(Collectors.toSet());
        Map<String, List<String>> manual = manualClaims(state);
        ClaimPlan plan =
                ClaimPlan.of(
                        new ClaimRequest(
                                services.stream()
                                        .map(each -> withManualClaims(each, manual))
                                        .toList(),
                                Set.copyOf(
                                        claiming.stream()
                                                .filter(name -> !manual.containsKey(name))
                                                .toList()),
                                removed,
                                optedOut,
                                Set.of(),
                                ClaimRequest.Origin.CLUSTER_FILE),
                        state.withJoining(nodes(file)));
        List<ClusterFile.Service> labelled =
                file.services().stream()
                        .map(each ->
                                manual.containsKey(each.name())
                                        ? each
                                        : new ClusterFile.Service(
                                                Objects.requireNonNull(
                                                        plan.specs().get(each.name())),
                                                each.given(),
                                                each.where()))
                        .toList();
        return new FileClaims(
                new ClusterFile(
                        file.name(),
                        file.machines(),
                        labelled,
                        file.compose(),
                        file.project(),
                        file.proxy(),
                        file.pool(),
                        file.rules(),
                        file.alerts()),
                plan);
    }

    /// The claim labels that were not set by `up`, by service. Like other such labels, they stay.
    private static Map<String, List<String>> manualClaims(VolumeState state) {
        return state.services().stream()
                .filter(each -> each.spec().claims().declared())
                .filter(each ->
                        !AppliedService.parse(
                                        each.spec().labels().getOrDefault(AppliedService.LABEL, ""))
                                .labels()
                                .contains(ClaimLabel.NAME))
                .collect(
                        Collectors.toMap(
                                ServiceVolumes::service, each -> each.spec().claims().volumes()));
    }

    private static ServiceVolumes withManualClaims(
            ServiceVolumes service, Map<String, List<String>> manual) {
        List<String> volumes = manual.get(service.service());
        return volumes == null || service.spec().claims().declared()
                ? service
                : new ServiceVolumes(
                        service.spec().withClaims(service.spec().claims().declaring(volumes)));
    }

    /// The file's machines as the nodes that they become.
    static List<PlannedNode> nodes(ClusterFile file) {
        return file.machines().stream()
                .flatMap(group ->
                        group.names().stream()
                                .map(name ->
                                        new PlannedNode(
                                                name, group.manager(), group.labels(), null, 0)))
                .toList();
    }

    /// Inserts the steps for claims before the first service that is created or updated.
    List<UpStep> addTo(List<UpStep> steps) {
        int before =
                (int)
                        steps.stream()
                                .takeWhile(step ->
                                        !(step instanceof UpStep.CreateService
                                                || step instanceof UpStep.UpdateService))
                                .count();
        var all = new ArrayList<>(steps);
        if (before < steps.size()) {
            all.addAll(before, plan.steps().stream().map(UpStep.OfClaims::new).toList());
        }
        return all;
    }
}
