package belt.operations.up;

import belt.client.PublishedPort;
import belt.model.PublishMode;
import belt.model.ServiceSpec;
import belt.operations.up.clusterfile.ClusterFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;

/// Ports of the routing mesh that move from one service of a file to another: the first has to release them before the
/// other gets them.
final class PortOwners {
    private PortOwners() {}

    /// One step for each service that has a port that the file gives to another.
    static List<UpStep> releases(ClusterFile file, CurrentState currentState) {
        var owners = new HashMap<String, String>();
        for (ClusterFile.Service owner : file.services()) {
            for (PublishedPort port : PublishedPort.in(owner.wanted())) {
                if (port.everywhere()) {
                    owners.put(port.key(), owner.name());
                }
            }
        }
        var steps = new ArrayList<UpStep>();
        for (ClusterFile.Service wanted : file.services()) {
            CurrentState.PresentService service = currentState.services().get(wanted.name());
            if (service == null) {
                continue;
            }
            List<String> moving =
                    PublishedPort.in(service.live()).stream()
                            .filter(port -> !port.host())
                            .map(PublishedPort::key)
                            .filter(owners::containsKey)
                            .filter(key -> !Objects.equals(owners.get(key), wanted.name()))
                            .toList();
            if (!moving.isEmpty()) {
                steps.add(new UpStep.ReleasePorts(service.id(), wanted.name(), moving));
            }
        }
        return steps;
    }

    /// A service's spec without these ports.
    static ServiceSpec without(ServiceSpec spec, List<String> ports) {
        return spec.withPorts(
                spec.ports().stream()
                        .filter(port ->
                                port.mode() == PublishMode.HOST
                                        || !ports.contains(PublishedPort.of(port).key()))
                        .toList());
    }
}
