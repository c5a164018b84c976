package belt.operations.workspace.cluster;

import belt.operations.workspace.state.ClusterState;
import belt.provider.DefaultImage;
import java.util.Map;

/// Keeps a cluster's {@link DefaultImage} the same, also while it has no machines at a provider.
public final class ClusterImage {
    /// The file whose presence says that a cluster's default is Debian.
    public static final String MARK = "default-image";

    private ClusterImage() {}

    /// Called before machines are added.
    public static void begin(ClusterState cluster) {
        if (cluster.inventory().isEmpty()) {
            cluster.write(MARK, "debian-13\n");
        }
    }

    static Map<String, String> labels(ClusterState cluster, String provider) {
        return DefaultImage.labels(
                provider, cluster.read(MARK).isPresent(), cluster.inventory().machines());
    }
}
