package belt.operations.applications.stack;

import belt.client.PublishedPort;
import belt.model.PrivatePort;
import belt.model.ServiceSpec;
import belt.model.exposure.Entrances;
import belt.operations.workspace.invocation.Reporter;
import java.util.ArrayList;
import java.util.List;

/// Tells which clients the ports of a service admit.
public final class PortExposure {
    private PortExposure() {}

    /// Applies {@link ProjectPorts}, and reports the {@link #warnings} of each service.
    public static StackSpec resolve(StackSpec stack, LiveStack live, Reporter out) {
        StackSpec resolved = new ProjectPorts(stack, live, out).resolve();
        resolved.services().values().forEach(spec -> warnings(spec).forEach(out::warnOnce));
        return resolved;
    }

    /// Where the private ports differ from what the file means on a single machine.
    public static List<String> warnings(ServiceSpec spec) {
        var warnings = new ArrayList<String>();
        for (PrivatePort port : spec.privatePorts()) {
            if (port.published() == 0) {
                warnings.add(
                        "%s: %s has no port number, so nothing listens on the node; use belt port-forward %s %s"
                                .formatted(spec.name(), port, spec.name(), port.target()));
            } else if (!port.socketAddress().getAddress().isLoopbackAddress()
                    && spec.constraints().isEmpty()) {
                warnings.add(
                        "%s can run only on the node with the address %s; add a placement constraint for that node"
                                .formatted(spec.name(), port.address()));
            }
        }
        return warnings.stream().distinct().toList();
    }

    /// The published ports of a service, except those that lead past a protected route. Only these are opened in a firewall.
    public static List<PublishedPort> unguardedPorts(ServiceSpec spec) {
        return PublishedPort.in(spec).stream()
                .filter(port ->
                        !port.protocol().equals("tcp")
                                || Entrances.guards(spec)
                                        .noneMatch(guard -> guard.port() == port.target()))
                .toList();
    }
}
