package belt.overlay.desired;

import belt.api.NetworkMessage.Backend;
import belt.api.NetworkMessage.MeshPort;

/// How a process of the node that holds a published port reaches the port's tasks on the ingress network, to whose
/// addresses the node has no route.
public final class MeshEntrance {
    private MeshEntrance() {}

    /// A connection to this address and the published port is redirected like a client's, and never back to the process.
    public static String address() {
        return MeshRules.ingressAddress("ip");
    }

    /// Whether one of a port's other backends has an address of the ingress network. Such a port exists on the task's
    /// node alone, and has the task's id in place of a service's.
    public static boolean isOnIngress(MeshPort port, Backend other) {
        return other.taskId().value().equals(port.service().value());
    }
}
