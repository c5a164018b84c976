package belt.overlay.names;

import belt.linux.NetNamespace;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;

/// The name servers for external names.
@FunctionalInterface
public interface Upstreams {
    /// The name servers to use on behalf of a task, in order of preference.
    ///
    /// @param endpoint the task's or attachment's id; empty if it is not known
    List<InetAddress> of(String endpoint);

    /// The network namespace of a task, from which name servers on its own networks can be reached.
    default Optional<NetNamespace> findNamespace(String endpoint) {
        return Optional.empty();
    }
}
