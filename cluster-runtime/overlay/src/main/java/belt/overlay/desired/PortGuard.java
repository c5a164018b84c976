package belt.overlay.desired;

import belt.overlay.table.NetworkTable.PortKey;

/// Decides which published ports belt may use on this node: other processes of the host keep their ports.
@FunctionalInterface
public interface PortGuard {
    /// All ports are free.
    PortGuard ALL = _ -> true;

    /// Whether connections to the port may be forwarded to the cluster's tasks. Must be quick.
    boolean isOurs(PortKey port);
}
