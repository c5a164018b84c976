package belt.spec.check;

import belt.model.PortConfig;
import belt.model.Protocol;
import belt.model.PublishMode;
import belt.model.ServiceSpec;
import belt.spec.Rpc;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/// Ports that every node needs itself: those of sshd, the engine and beltd. The routing mesh would find them in use on
/// every node, and the service would run but never be reachable. In host mode the engine rejects them itself.
public final class NodePortCheck {
    public static final List<Integer> PORTS = List.of(22, 2375, 2376, 2377, 2378);

    private NodePortCheck() {}

    /// Rejects such a port if the spec newly publishes it.
    ///
    /// @param before the service's previous spec; null for a new one
    /// @param taken whether the leader listens on a port: sshd may listen elsewhere
    /// @throws belt.spec.ApiError 400
    public static void check(ServiceSpec spec, @Nullable ServiceSpec before, IntPredicate taken) {
        List<PortConfig> old = before == null ? List.of() : before.ports();
        for (PortConfig port : spec.ports()) {
            if (port.mode() == PublishMode.INGRESS
                    && port.protocol() == Protocol.TCP
                    && PORTS.contains(port.published())
                    && !old.contains(port)
                    && taken.test(port.published())) {
                throw Rpc.invalidArgument(
                        "EndpointSpec: port "
                                + port.published()
                                + "/tcp is reserved for the nodes");
            }
        }
    }
}
