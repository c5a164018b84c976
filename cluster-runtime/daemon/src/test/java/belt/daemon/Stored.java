package belt.daemon;

import belt.core.Bytes;
import belt.daemon.testkit.TestCluster;
import belt.daemon.testkit.TestNode;
import belt.model.Cluster;
import belt.model.FileKind;
import belt.model.FileSpec;
import belt.model.Node;
import belt.model.NodeId;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;

/// What a manager has in its store.
final class Stored {
    private Stored() {}

    static Cluster cluster(TestNode manager) {
        return manager.manager().store().read(view -> Objects.requireNonNull(view.cluster()));
    }

    static Node known(TestNode manager, String id) {
        return manager.manager().store().read(view -> view.node(new NodeId(id)).orElseThrow());
    }

    /// Stores a secret whose content is `NAME-content`.
    ///
    /// @return its id
    static String secret(TestCluster cluster, String name) {
        byte[] content = (name + "-content").getBytes(StandardCharsets.UTF_8);
        return cluster.control()
                .createFile(new FileSpec(FileKind.SECRET, name, Map.of(), "", Bytes.of(content)));
    }
}
