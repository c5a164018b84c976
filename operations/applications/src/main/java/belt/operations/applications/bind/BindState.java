package belt.operations.applications.bind;

import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.client.TaskSamples;
import belt.core.StackLabel;
import belt.model.BindStatus;
import belt.model.LocalVolume;
import belt.model.Mount;
import belt.model.NodeVolumes;
import belt.model.ProjectMount;
import belt.model.ServiceSpec;
import belt.model.TaskState;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What earlier deployments have made of a project's binds.
///
/// @param services the cluster's services by name, except those whose node paths have never worked
/// @param volumes the names of all volumes that are claimed, mounted or have data
/// @param populated those that a node reports to have data
/// @param nodePaths the paths on nodes to which containers have written
/// @param statuses of the populated volumes
/// @param hasImage tests whether the cluster has a pinned image
public record BindState(
        Map<String, ServiceSpec> services,
        Set<String> volumes,
        Set<String> populated,
        Set<String> nodePaths,
        Map<String, BindStatus> statuses,
        Predicate<String> hasImage,
        StoredVersions stored) {
    public static final BindState EMPTY = new BindState(Map.of(), Set.of(), Set.of(), Set.of());

    BindState(
            Map<String, ServiceSpec> services,
            Set<String> volumes,
            Set<String> populated,
            Set<String> nodePaths) {
        this(services, volumes, populated, nodePaths, Map.of(), _ -> true, StoredVersions.NONE);
    }

    public static BindState read(
            ClusterClient manager, List<ServiceSummary> live, List<Bind> binds) {
        if (binds.isEmpty()) {
            return EMPTY;
        }
        var services = new TreeMap<String, ServiceSpec>();
        var volumes = new TreeSet<String>();
        var populated = new HashSet<String>();
        var paths = new HashSet<String>();
        var statuses = new TreeMap<String, BindStatus>();
        Predicate<ServiceSummary> mountsNodePath =
                service ->
                        binds.stream()
                                .anyMatch(bind -> findNodeMount(service.spec(), bind).isPresent());
        TaskSamples tasks =
                manager.tasks().samples(live.stream().filter(mountsNodePath).toList(), Map.of());
        for (ServiceSummary service : live) {
            service.spec().container().projectMounts().forEach(each -> volumes.add(each.source()));
            if (!mountsNodePath.test(service) || !isRejected(tasks, service)) {
                services.put(service.name(), service.spec());
            }
        }
        manager.volumes().claims().forEach(claim -> volumes.add(claim.volume()));
        for (NodeVolumes report : manager.volumes().reported().values()) {
            report.volumes().stream()
                    .filter(LocalVolume::hasCurrentData)
                    .forEach(each -> {
                        populated.add(each.name());
                        if (each.bind() != null) {
                            statuses.put(each.name(), each.bind());
                        }
                    });
            paths.addAll(report.paths());
        }
        volumes.addAll(populated);
        var digests = new HashSet<String>();
        return new BindState(
                services,
                volumes,
                populated,
                paths,
                statuses,
                image -> {
                    if (digests.isEmpty()) {
                        manager.images().list().forEach(each -> digests.add(each.digest()));
                    }
                    return image.isEmpty()
                            || digests.contains(image.substring(image.indexOf('@') + 1));
                },
                new ManagerVersions(manager));
    }

    /// Without the other volumes.
    public BindState only(Predicate<String> volume) {
        return new BindState(
                services,
                volumes.stream().filter(volume).collect(Collectors.toCollection(TreeSet::new)),
                populated,
                nodePaths,
                statuses,
                hasImage,
                stored);
    }

    private static boolean isRejected(TaskSamples samples, ServiceSummary service) {
        var states = EnumSet.noneOf(TaskState.class);
        var hadContainer = new AtomicBoolean();
        samples.forEach(
                service,
                task -> {
                    if (task.spec()
                            .container()
                            .mounts()
                            .equals(service.spec().container().mounts())) {
                        states.add(task.state());
                        if (task.running() || !task.containerId().isEmpty()) {
                            hadContainer.set(true);
                        }
                    }
                });
        return states.contains(TaskState.REJECTED) && !hadContainer.get();
    }

    /// The plain bind mount with which the service already runs, possibly deployed from another checkout.
    Optional<Mount> findNodeMount(Bind bind) {
        return Optional.ofNullable(services.get(bind.service()))
                .flatMap(spec -> findNodeMount(spec, bind));
    }

    private static Optional<Mount> findNodeMount(ServiceSpec spec, Bind bind) {
        String suffix = bind.relative(bind.source()).replaceFirst("^(\\.\\.?(/|$))+", "");
        return spec.container().mounts().stream()
                .filter(mount ->
                        spec.name().equals(bind.service())
                                && mount.type().equals("bind")
                                && mount.source().startsWith("/")
                                && !mount.createMountpoint())
                .filter(mount ->
                        mount.source().equals(bind.mount().source())
                                || (bind.local()
                                        && mount.target().equals(bind.mount().target())
                                        && (suffix.isEmpty()
                                                || mount.source().endsWith("/" + suffix))))
                .findFirst();
    }

    Optional<BindStatus> findStatus(String volume) {
        return Optional.ofNullable(statuses.get(volume));
    }

    List<BindStatus.User> users(String volume) {
        return findStatus(volume).map(BindStatus::users).orElse(List.of());
    }

    /// The deployed projects that mount a volume.
    List<String> projects(String volume) {
        return services.values().stream()
                .filter(spec ->
                        spec.container().projectMounts().stream()
                                .anyMatch(each -> each.source().equals(volume)))
                .map(spec -> spec.labels().getOrDefault(StackLabel.NAME, ""))
                .distinct()
                .toList();
    }

    /// What one service has mounted from a source.
    Optional<ProjectMount> findDeployed(String service, String source) {
        return Optional.ofNullable(services.get(service)).stream()
                .flatMap(spec -> spec.container().projectMounts().stream())
                .filter(each -> each.source().equals(source))
                .findFirst();
    }

    /// What the services that mount a volume have put into it.
    Optional<ProjectMount> findDeployed(String volume) {
        return deployed(volume).findFirst();
    }

    /// The version of a volume's files that was deployed last.
    Optional<ProjectMount> findNewest(String volume) {
        return deployed(volume).max(Comparator.comparingLong(ProjectMount::sequence));
    }

    Stream<ProjectMount> deployed(String volume) {
        return services.values().stream()
                .flatMap(spec -> spec.container().projectMounts().stream())
                .filter(each -> each.source().equals(volume));
    }

    boolean exists(String volume) {
        return populated.contains(volume) || findDeployed(volume).isPresent();
    }
}
