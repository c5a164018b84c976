package belt.operations.access.mirror;

import belt.client.ChangePolicy;
import belt.client.ClusterClient;
import belt.client.Credentials;
import belt.client.link.Patience;
import belt.client.link.UnixLink;
import belt.core.RandomId;
import belt.model.group.GroupLabels;
import belt.operations.workspace.cluster.ClusterKeys;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.Workspace;
import belt.provision.system.NodePaths;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;

/// Makes a cluster's folder for a belt that runs as root on one of its managers.
public final class OwnNodeFolder {
    private final Workspace workspace;
    private final InstantSource clock;
    private final Duration timeout;

    public OwnNodeFolder(Workspace workspace, InstantSource clock, Duration timeout) {
        this.workspace = workspace;
        this.clock = clock;
        this.timeout = timeout;
    }

    /// @throws BeltException.NotFound if the cluster has no mirror
    public void fill() {
        // the socket asks for no certificate, but a client has one
        ClusterState scratch = workspace.prepare("scratch-" + RandomId.next());
        MirroredFolder mirrored;
        try {
            new ClusterKeys(scratch, clock).ensureClientCertificate("nobody");
            try (var client =
                    ClusterClient.of(
                            Credentials.read(scratch.certificates()),
                            "localhost",
                            ClusterClient.PORT,
                            _ -> UnixLink.open(Path.of(NodePaths.SOCKET)),
                            Patience.of(timeout, timeout),
                            ChangePolicy.READ_ONLY)) {
                mirrored = MirroredFolder.fetch(client);
            }
        } finally {
            scratch.remove();
        }
        new ClusterKeys(mirrored.writeOwn(workspace, clock), clock)
                .ensureClientCertificate(GroupLabels.SERVICE);
    }
}
