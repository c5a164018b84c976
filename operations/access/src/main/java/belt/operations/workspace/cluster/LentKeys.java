package belt.operations.workspace.cluster;

import belt.core.Secret;
import belt.operations.workspace.invocation.Connections;
import belt.operations.workspace.state.ClusterState;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The cluster's own keys for a command in a personal folder. They come from a manager when they are first needed and stay in memory,
/// so that a lost laptop holds nothing that `operator revoke` does not end. Thread-safe: the object's lock guards the fields.
public final class LentKeys implements Connections.Kept {
    public static final String CA = "pki/ca.pem";
    public static final String CA_KEY = "pki/ca-key.pem";
    public static final String SSH_KEY = "id_ed25519";
    public static final String SSH_PUBLIC_KEY = "id_ed25519.pub";

    private Supplier<Map<String, String>> lender = Map::of;
    private @Nullable Map<String, String> files;

    LentKeys() {}

    private record Of(Path folder) {}

    /// Those of this command.
    public static LentKeys of(Connections connections, ClusterState cluster) {
        return connections.of(new Of(cluster.folder()), LentKeys.class, LentKeys::new);
    }

    /// Says where they come from; it is asked once.
    ///
    /// @param source gives the keys by the names of their files; none if no manager does
    public synchronized void from(Supplier<Map<String, String>> source) {
        lender = source;
        if (files != null && files.isEmpty()) {
            files = null;
        }
    }

    /// By the names of their files in the owner's folder; none if no manager lends them.
    public synchronized Map<String, String> all() {
        if (files == null) {
            files = Map.copyOf(lender.get());
        }
        return files;
    }

    /// The content of one of those files.
    public Optional<Secret> find(String file) {
        return Optional.ofNullable(all().get(file)).map(Secret::of);
    }

    @Override
    public synchronized void end() {
        files = null;
    }
}
