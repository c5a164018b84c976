package belt.operations.applications.stack;

import belt.model.route.Route;
import belt.operations.applications.bind.Bind;
import belt.operations.applications.image.ServiceBuild;
import belt.operations.applications.service.Dependency;
import belt.operations.applications.stack.merge.Ownership;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// What a stack's files say in addition to the specs of its objects. None of it is stored in the cluster.
///
/// @param places how messages refer to an object: `compose.yaml:3:5: service web`
/// @param dependencies by service name
/// @param builds by service name
/// @param pulls by service name
/// @param binds the bind mounts that the planner has to resolve
/// @param rootPaths for each bind source that depends on the home directory, the path that it has for root
/// @param external the objects that the stack uses but does not create
/// @param unclaimed the volumes that opt out of default claims
/// @param withoutSnapshots the volumes that opt out of snapshots
/// @param inactiveRoutes the routes of the services whose profiles are not enabled
/// @param notices warnings for the operator
/// @param ownership how much of an existing service the files control
public record StackSource(
        Map<ObjectName, String> places,
        Map<String, List<Dependency>> dependencies,
        Map<String, ServiceBuild> builds,
        Map<String, PullPolicy> pulls,
        List<Bind> binds,
        Map<String, String> rootPaths,
        Set<ObjectName> external,
        Set<String> unclaimed,
        SnapshotOptOuts withoutSnapshots,
        List<Route> inactiveRoutes,
        List<String> notices,
        Ownership ownership) {
    static final StackSource NONE = ofDependencies(Map.of());

    /// For objects that come from no file, but are deployed in an order.
    public static StackSource ofDependencies(Map<String, List<Dependency>> dependencies) {
        return new StackSource(
                Map.of(),
                dependencies,
                Map.of(),
                Map.of(),
                List.of(),
                Map.of(),
                Set.of(),
                Set.of(),
                SnapshotOptOuts.NONE,
                List.of(),
                List.of(),
                Ownership.WHOLE);
    }

    public PullPolicy pull(String service) {
        return pulls.getOrDefault(service, PullPolicy.Fixed.MISSING);
    }

    public StackSource withBuilds(Map<String, ServiceBuild> other) {
        return new StackSource(
                places,
                dependencies,
                other,
                pulls,
                binds,
                rootPaths,
                external,
                unclaimed,
                withoutSnapshots,
                inactiveRoutes,
                notices,
                ownership);
    }

    StackSource withPulls(Map<String, PullPolicy> other) {
        return new StackSource(
                places,
                dependencies,
                builds,
                other,
                binds,
                rootPaths,
                external,
                unclaimed,
                withoutSnapshots,
                inactiveRoutes,
                notices,
                ownership);
    }

    public StackSource withBinds(List<Bind> other) {
        return new StackSource(
                places,
                dependencies,
                builds,
                pulls,
                other,
                rootPaths,
                external,
                unclaimed,
                withoutSnapshots,
                inactiveRoutes,
                notices,
                ownership);
    }

    public String place(ObjectName object) {
        return places.getOrDefault(object, object.toString());
    }

    /// The place of one of a service's keys, or else of the service.
    public String place(String service, String key) {
        return places.getOrDefault(
                ObjectName.serviceKey(service, key), place(ObjectName.service(service)));
    }

    public Set<String> externalVolumes() {
        return external.stream()
                .filter(each -> each.kind() == ObjectName.Kind.VOLUME)
                .map(ObjectName::name)
                .collect(Collectors.toSet());
    }
}
