package belt.operations.access.api;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.Credentials;
import belt.operations.workspace.cluster.ClusterKeys;
import belt.operations.workspace.state.Access;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.Workspace;
import belt.pki.Validity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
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

    @Test
    void aProcessThatRunsForYearsAlwaysHasAValidCertificate() {
        ClusterState cluster =
                new Workspace(folder.resolve(Workspace.FOLDER), Access.READ_WRITE)
                        .create("demo", "generic", Map.of());
        Instant start = Instant.now();
        var now = new AtomicReference<>(start);
        InstantSource clock = () -> Objects.requireNonNull(now.get());
        new ClusterKeys(cluster, clock).ensureClientCertificate("autoscaler");
        var certificate = new OperatorCertificate(cluster, clock);
        for (int day : List.of(0, 46, 91, 500, 1_095, 600)) {
            now.set(start.plus(Duration.ofDays(day)));
            assertThat(
                            Validity.of(certificate.credentials().certificate())
                                    .needsRenewal(clock.instant()))
                    .as("day %d", day)
                    .isFalse();
        }
    }
}
