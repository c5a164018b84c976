package belt.operations.up;

import belt.model.FileKind;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.placement.HostFacts;
import belt.operations.applications.relocation.PlannedNode;
import belt.operations.applications.stack.ObjectName;
import belt.operations.applications.stack.SnapshotOptOuts;
import belt.operations.applications.stack.StackSource;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.merge.PartialOwnership;
import belt.operations.up.clusterfile.ClusterFile;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Converts the `services` of a cluster file to the input of a deployment.
final class FileServices {
    private FileServices() {}

    /// A service that lists its claims opts out of default claims for its other volumes.
    static StackSpec convert(ClusterFile file) {
        var specs = new LinkedHashMap<String, ServiceSpec>();
        var given = new HashMap<String, Set<String>>();
        var places = new HashMap<ObjectName, String>();
        var unclaimed = new HashSet<String>();
        for (ClusterFile.Service service : file.services()) {
            specs.put(service.name(), service.wanted());
            given.put(service.name(), service.given());
            places.put(
                    ObjectName.service(service.name()),
                    service.where() + ": service " + service.name());
            if (service.wanted().claims().declared()) {
                var volumes = new ServiceVolumes(service.wanted());
                volumes.used().stream()
                        .filter(each -> !volumes.lists(each))
                        .forEach(unclaimed::add);
            }
        }
        return new StackSpec(
                "",
                Map.of(),
                List.of(),
                specs,
                new StackSource(
                        places,
                        Map.of(),
                        Map.of(),
                        Map.of(),
                        List.of(),
                        Map.of(),
                        references(specs.values()),
                        unclaimed,
                        SnapshotOptOuts.NONE,
                        List.of(),
                        List.of(),
                        new PartialOwnership(given)));
    }

    /// The file cannot define networks, secrets or configs, so all that it uses must exist.
    private static Set<ObjectName> references(Collection<ServiceSpec> specs) {
        var objects = new LinkedHashSet<ObjectName>();
        for (ServiceSpec spec : specs) {
            spec.task().networks().forEach(each -> objects.add(ObjectName.network(each.target())));
            spec.container()
                    .secrets()
                    .forEach(each -> objects.add(ObjectName.file(FileKind.SECRET, each.name())));
            spec.container()
                    .configs()
                    .forEach(each -> objects.add(ObjectName.file(FileKind.CONFIG, each.name())));
        }
        return objects;
    }

    /// The file's machines as the active nodes that they become.
    static List<PlannedNode> nodes(ClusterFile file) {
        return file.machines().stream()
                .filter(ClusterFile.Machines::schedulable)
                .flatMap(group ->
                        group.names().stream()
                                .map(name ->
                                        PlannedNode.joining(
                                                name,
                                                group.manager(),
                                                group.labels(),
                                                HostFacts.unknown(group.engine()))))
                .toList();
    }
}
