package belt.engine;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a container of any owner takes from its node.
///
/// @param restarts whether it has a restart policy
/// @param startedAt its last start; null if there was none
/// @param binds the files and folders of the node that it mounts
/// @param addresses the fixed IPv4 addresses that it asks for on its networks
public record ContainerSetup(
        ContainerState state,
        boolean restarts,
        @Nullable Instant startedAt,
        List<Bind> binds,
        List<String> addresses) {
    public ContainerSetup {
        binds = List.copyOf(binds);
        addresses = List.copyOf(addresses);
    }

    /// @param source on the node
    /// @param target in the container
    public record Bind(String source, String target, boolean readOnly) {}
}
