package belt.operations.applications.project;

import belt.client.ServiceSummary;
import belt.core.ClaimLabel;
import belt.core.StackLabel;
import belt.model.ProjectMount;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.state.Release;
import belt.operations.applications.compose.Compose;
import belt.operations.applications.compose.ProjectImages;
import belt.operations.applications.compose.ProjectVolumes;
import belt.operations.applications.compose.ServiceGraph;
import belt.operations.applications.service.BackupSpecs;
import belt.operations.applications.service.Dependency;
import belt.operations.applications.stack.AnonymousVolumes;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What the command line of `compose down` selects.
///
/// @param services the names of the selected services
/// @param defined the names of all services that are not orphans
/// @param volumes tests whether `-v` deletes a volume that nothing uses
/// @param images the services whose images `--rmi` removes if nothing uses them
public record RemovalScope(
        Set<String> services,
        Set<String> defined,
        ServiceGraph graph,
        Predicate<String> volumes,
        List<ServiceSpec> images) {
    /// @param keys the services on the command line
    /// @param deployed the latest specs of the project's services
    public static RemovalScope ofFiles(
            Compose compose, List<String> keys, List<ServiceSpec> deployed) {
        Collection<String> selected = keys.isEmpty() ? compose.services() : keys;
        Set<String> services = compose.serviceNames(compose.name(), selected);
        return new RemovalScope(
                services,
                compose.serviceNames(
                        compose.name(),
                        Stream.concat(
                                        compose.services().stream(),
                                        compose.inactiveServices().stream())
                                .toList()),
                ServiceGraph.of(compose),
                ProjectVolumes.of(compose, selected),
                Stream.concat(
                                ProjectImages.of(compose, services).services().values().stream(),
                                deployed.stream().filter(spec -> services.contains(spec.name())))
                        .toList());
    }

    /// Without files, Compose also removes the dependents of the named services, and ignores unknown names.
    public static RemovalScope ofName(
            Predicate<String> named,
            List<ServiceSpec> deployed,
            List<Release.Prerequisite> prerequisites) {
        var dependencies = new HashMap<String, List<Dependency>>();
        for (ServiceSpec spec : deployed) {
            dependencies.put(
                    spec.name(),
                    prerequisites.stream()
                            .filter(each -> each.dependent().equals(spec.name()))
                            .map(each ->
                                    new Dependency(
                                            each.service(), Dependency.Condition.SERVICE_UP, false))
                            .toList());
        }
        var graph = new ServiceGraph(dependencies);
        Set<String> services =
                graph.withDependents(
                        dependencies.keySet().stream().filter(named).collect(Collectors.toSet()));
        List<ServiceSpec> specs =
                deployed.stream().filter(spec -> services.contains(spec.name())).toList();
        return new RemovalScope(
                services,
                dependencies.keySet(),
                graph,
                volume ->
                        !volume.contains(ProjectMount.VOLUME_INFIX)
                                && specs.stream().anyMatch(spec -> creates(spec, volume)),
                specs);
    }

    /// The mount of an external volume has no stack label.
    private static boolean creates(ServiceSpec spec, String volume) {
        return AnonymousVolumes.belongsTo(spec.name(), volume)
                || (BackupSpecs.findVolume(spec).isEmpty()
                        && spec.container().mounts().stream()
                                .anyMatch(mount ->
                                        mount.volume() != null
                                                && mount.volume()
                                                        .labels()
                                                        .containsKey(StackLabel.NAME)
                                                && ServiceVolumes.matches(
                                                        ClaimLabel.forService(
                                                                mount.source(), spec.name()),
                                                        volume)));
    }

    /// One-off containers count as orphans.
    public boolean selects(ServiceSummary service, boolean orphans) {
        String name = service.labels().getOrDefault(OneOff.LABEL, service.name());
        return (services.contains(name) || (orphans && !defined.contains(name)))
                && (orphans || !OneOff.isOne(service.spec()));
    }
}
