package belt.operations.applications.bind;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.client.TaskGroup;
import belt.client.TaskSamples;
import belt.core.BeltException;
import belt.model.FileConflict;
import belt.model.LocalVolume;
import belt.model.Mount;
import belt.model.NodeVolumes;
import belt.model.ProjectMount;
import belt.model.ServiceSpec;
import belt.operations.access.api.VolumeSurvey;
import belt.operations.workspace.invocation.Reporter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Tells the operator about files that both the project and a container have changed. Only the nodes know them, once tasks have started.
public final class BindConflicts {
    private BindConflicts() {}

    /// @param services the names of those that were deployed
    /// @return the files that were not updated, each as a path that starts with the name of its volume
    public static List<Path> report(
            ClusterClient manager, Collection<String> services, Reporter out)
            throws InterruptedException {
        return report(manager, services, services, out, out::warnOnce);
    }

    /// Like {@link #report}, but an edit that was not applied is an error.
    public static void requireNone(ClusterClient manager, Collection<String> services, Reporter out)
            throws InterruptedException {
        requireNone(manager, services, services, out);
    }

    /// @param changed the services that the command has changed. A slow node of the others is not waited for, unless it has reported a conflict
    public static void requireNone(
            ClusterClient manager,
            Collection<String> services,
            Collection<String> changed,
            Reporter out)
            throws InterruptedException {
        var lost = new TreeSet<String>();
        report(manager, services, changed, out, lost::add);
        if (!lost.isEmpty()) {
            throw new BeltException.OperationFailed(BindProblem.CONFLICT, String.join("; ", lost))
                    .withDetail("the other changes were applied, and both versions are kept")
                    .withRemedy("belt help bind.conflict");
        }
    }

    /// For a change that does not come from the project's files. Its conflicts are errors only where it has replaced a version of the files.
    public static void requireNoNew(
            ClusterClient manager, Collection<String> services, Reporter out)
            throws InterruptedException {
        List<String> replaced =
                manager.services().list().stream()
                        .filter(each -> services.contains(each.name()) && hasOtherFiles(each))
                        .map(ServiceSummary::name)
                        .toList();
        report(manager, services.stream().filter(name -> !replaced.contains(name)).toList(), out);
        requireNone(manager, replaced, out);
    }

    private static boolean hasOtherFiles(ServiceSummary service) {
        return !versions(service.spec())
                .equals(service.previousSpec().map(BindConflicts::versions).orElse(List.of()));
    }

    private static List<String> versions(ServiceSpec spec) {
        return spec.container().projectMounts().stream().map(ProjectMount::image).toList();
    }

    private static List<Path> report(
            ClusterClient manager,
            Collection<String> services,
            Collection<String> changed,
            Reporter out,
            Consumer<String> lostEdits)
            throws InterruptedException {
        var volumes = new HashMap<String, Path>();
        var nodes = new TreeSet<String>();
        var awaited = new TreeSet<String>();
        List<ServiceSummary> updated =
                manager.services().list().stream()
                        .filter(each ->
                                services.contains(each.name())
                                        && !updatedVolumes(each.spec()).isEmpty())
                        .toList();
        TaskSamples tasks = manager.tasks().samples(updated, Map.of());
        for (ServiceSummary service : updated) {
            volumes.putAll(updatedVolumes(service.spec()));
            tasks.groups(service).stream()
                    .map(TaskGroup::key)
                    .filter(task ->
                            !task.nodeId().isEmpty()
                                    && (service.isJob()
                                            || task.running()
                                            || !task.desired().terminal()))
                    .forEach(task -> {
                        nodes.add(task.nodeId());
                        if (changed.contains(service.name())) {
                            awaited.add(task.nodeId());
                        }
                    });
        }
        if (nodes.isEmpty()) {
            return List.of();
        }
        Map<Boolean, List<NodeSummary>> byAwaited =
                manager.nodes().list().stream()
                        .filter(node -> nodes.contains(node.id()))
                        .collect(Collectors.partitioningBy(node -> awaited.contains(node.id())));
        Predicate<NodeVolumes> hasNoConflict =
                report ->
                        report.volumes().stream()
                                .filter(each -> volumes.containsKey(each.name()))
                                .allMatch(each -> each.conflicts().isEmpty());
        var reports = new HashMap<String, NodeVolumes>();
        for (var group : byAwaited.entrySet()) {
            reports.putAll(
                    VolumeSurvey.of(
                                    manager,
                                    group.getValue(),
                                    "check whether the files of the bind mounts were updated",
                                    report -> !group.getKey() && hasNoConflict.test(report),
                                    out)
                            .answers());
        }
        if (!reports.keySet().containsAll(nodes)) {
            out.warnOnce(
                    "a node did not report whether it has updated all files of the bind mounts; deploy again to check");
        }
        var kept = new ArrayList<Path>();
        for (NodeVolumes report : reports.values()) {
            for (LocalVolume volume : report.volumes()) {
                Path source = volumes.get(volume.name());
                if (source != null && volume.hasCurrentData()) {
                    describe(source, volume, lostEdits).forEach(out::warnOnce);
                    volume.conflicts().stream()
                            .filter(FileConflict::kept)
                            .forEach(each -> kept.add(Path.of(volume.name(), each.path())));
                }
            }
        }
        return kept;
    }

    /// Refuses to give a command another version of a file than the one that its command line names.
    ///
    /// @param kept the result of {@link #report}
    /// @param named tests a path in the container
    public static void requireUpdated(Mount mount, List<Path> kept, Predicate<Path> named) {
        Path root = Path.of(mount.source(), mount.volume() == null ? "" : mount.volume().subpath());
        for (Path file : kept) {
            if (file.startsWith(root)
                    && named.test(Path.of(mount.target()).resolve(root.relativize(file)))) {
                throw new BeltException.OperationFailed(
                        BindProblem.CONFLICT,
                        "the command was not run, because "
                                + Path.of(mount.target()).resolve(root.relativize(file))
                                + " has a container's version instead of yours");
            }
        }
    }

    /// The source in the project of each volume that gets new versions.
    private static Map<String, Path> updatedVolumes(ServiceSpec spec) {
        var sources = new HashMap<String, Path>();
        spec.container().projectMounts().stream()
                .filter(mount -> !mount.seedOnly())
                .flatMap(mount -> BindVolume.find(mount.source()).stream())
                .forEach(volume -> sources.put(volume.name(), volume.path()));
        return sources;
    }

    /// @param lostEdits receives its lines instead of the result
    private static List<String> describe(
            Path source, LocalVolume volume, Consumer<String> lostEdits) {
        var lines = new ArrayList<String>();
        for (FileConflict conflict : volume.conflicts()) {
            String path =
                    Path.of(".").resolve(source)
                            + conflict.path().replaceFirst("^" + ProjectMount.CONTENT, "");
            if (conflict.isRemoval()) {
                lines.add(
                        "the files that were deleted from %s are also gone from the containers. They remain for 30 days in %s in volume %s"
                                .formatted(path, conflict.copy(), volume.name()));
                continue;
            }
            Consumer<String> receiver = conflict.isLostEdit() ? lostEdits : lines::add;
            receiver.accept(
                    conflict.kept()
                            ? path + " was not updated, because a container has changed it"
                            : "%s replaced a container's version, which is now %s in volume %s"
                                    .formatted(path, conflict.copy(), volume.name()));
        }
        if (volume.conflicts().size() >= FileConflict.MAX_REPORTED) {
            lines.add(
                    "volume "
                            + volume.name()
                            + " may have more such files; the log of beltd on its node lists all");
        }
        if (volume.conflicts().stream().anyMatch(FileConflict::kept)) {
            lines.add(
                    "mount such a path with x-belt: {bind: data} to keep the container's version, or with {bind: files} to replace it unless it is a database");
        }
        return lines;
    }
}
