package belt.model.placement;

import belt.model.Protocol;
import belt.model.PublishMode;
import belt.model.Resources;
import belt.model.ServiceSpec;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// What one task occupies on its node.
///
/// @param hostPorts only one task of a node can use each
/// @param privatePorts the tasks of one service can share each
/// @param maxReplicas on one node; 0 for any number
public record Demand(
        Resources resources,
        List<HostPort> hostPorts,
        List<SharedPort> privatePorts,
        long maxReplicas) {
    sealed interface Port {}

    public record HostPort(Protocol protocol, int port) implements Port {
        @Override
        public String toString() {
            return port + "/" + protocol.name().toLowerCase(Locale.ROOT);
        }
    }

    /// @param service null to count the tasks of all services
    public record SharedPort(Protocol protocol, InetSocketAddress address, @Nullable String service)
            implements Port {
        SharedPort ofAnyService() {
            return new SharedPort(protocol, address, null);
        }
    }

    /// @param service its id, or its name if it has none yet
    public static Demand of(String service, ServiceSpec spec) {
        return new Demand(
                spec.task().reservations(),
                spec.ports().stream()
                        .filter(port -> port.mode() == PublishMode.HOST && port.published() != 0)
                        .map(port -> new HostPort(port.protocol(), port.published()))
                        .toList(),
                spec.privatePorts().stream()
                        .filter(port -> port.published() != 0)
                        .map(port -> new SharedPort(port.protocol(), port.socketAddress(), service))
                        .toList(),
                spec.task().placement().maxReplicas());
    }

    /// Whether the other tasks of a node matter.
    public boolean needsRoom() {
        return resources.nanoCpus() != 0
                || resources.memoryBytes() != 0
                || !resources.generic().isEmpty()
                || !hostPorts.isEmpty()
                || !privatePorts.isEmpty()
                || maxReplicas != 0;
    }
}
