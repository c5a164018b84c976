package belt.operations.applications.project;

import belt.client.ServiceSummary;
import belt.model.ServiceVolumes;
import belt.operations.applications.stack.BackupSpecs;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.StackPlan;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// What `compose down` removes.
///
/// @param kept the project's services that stay
/// @param mounted the volumes that any remaining service of the cluster mounts, possibly with the slot's template
public record ProjectRemoval(StackPlan plan, List<String> kept, Set<String> mounted) {
    /// A one-off job goes with its service, and backup jobs go with the last service. Networks, secrets and configs stay while they are used.
    ///
    /// @param selected tests the name of a service
    public static ProjectRemoval of(String project, LiveStack live, Predicate<String> selected) {
        LiveStack own = live.of(project);
        Map<Boolean, List<ServiceSummary>> services =
                own.services().stream()
                        .filter(each -> BackupSpecs.findVolume(each.spec()).isEmpty())
                        .collect(
                                Collectors.partitioningBy(each ->
                                        selected.test(
                                                each.labels()
                                                        .getOrDefault(OneOff.LABEL, each.name()))));
        List<String> kept =
                services.getOrDefault(false, List.of()).stream().map(ServiceSummary::name).toList();
        List<ServiceSummary> removed =
                kept.isEmpty() ? own.services() : services.getOrDefault(true, List.of());
        var used = new HashSet<String>();
        var mounted = new HashSet<String>();
        for (ServiceSummary service : live.services()) {
            if (!removed.contains(service)) {
                service.spec().task().networks().forEach(network -> used.add(network.target()));
                service.spec().container().files().forEach(file -> used.add(file.id()));
                new ServiceVolumes(service.spec())
                        .mounts()
                        .forEach(mount -> mounted.add(mount.volume()));
            }
        }
        var objects =
                new LiveStack(
                        own.networks().stream().filter(each -> !used.contains(each.id())).toList(),
                        own.files().stream()
                                .filter(each -> kept.isEmpty() && !used.contains(each.id()))
                                .toList(),
                        // dependents were created last
                        removed.stream()
                                .sorted(Comparator.comparing(ServiceSummary::createdAt).reversed())
                                .toList());
        return new ProjectRemoval(StackPlan.removal(project, objects), kept, mounted);
    }
}
