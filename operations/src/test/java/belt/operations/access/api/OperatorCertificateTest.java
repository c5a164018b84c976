package belt.operations.access.api;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.Credentials;
import belt.operations.workspace.cluster.ClusterKeys;
import belt.operations.workspace.state.Access;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.Workspace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OperatorCertificateTest {
    @TempDir private Path folder;

    @Test
    void followsACertificateThatTheCommandReplaces() throws Exception {
        ClusterState cluster =
                new Workspace(folder.resolve(Workspace.FOLDER), Access.READ_WRITE)
                        .create("demo", "generic", Map.of());
        var keys = new ClusterKeys(cluster, InstantSource.system());
        keys.ensureClientCertificate("before");
        Path file = cluster.certificates().resolve("cert.pem");
        Files.setLastModifiedTime(file, FileTime.fromMillis(1000));
        var certificate = new OperatorCertificate(cluster, InstantSource.system());
        Credentials first = certificate.credentials();
        assertThat(certificate.credentials()).isSameAs(first);

        Files.delete(file);
        assertThat(certificate.credentials())
                .as("while the file is being replaced")
                .isSameAs(first);

        keys.renewClientCertificate("after");
        assertThat(certificate.credentials().certificate().getSubjectX500Principal().getName())
                .contains("after");
    }
}
