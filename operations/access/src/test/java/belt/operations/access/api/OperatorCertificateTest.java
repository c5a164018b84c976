package belt.operations.access.api;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.Credentials;
import belt.model.group.GroupLabels;
import belt.operations.workspace.cluster.ClusterKeys;
import belt.operations.workspace.state.Access;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.Workspace;
import belt.pki.Operator;
import belt.pki.Validity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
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

    @Test
    void threadsOfTheAutoscalerShareOneRenewalAndKeepItsName() throws Exception {
        ClusterState cluster =
                new Workspace(folder.resolve(Workspace.FOLDER), Access.READ_WRITE)
                        .create("demo", "generic", Map.of());
        new ClusterKeys(cluster, InstantSource.system())
                .ensureClientCertificate(GroupLabels.SERVICE);
        var later = InstantSource.offset(InstantSource.system(), Duration.ofDays(46));
        int count = 8;
        var start = new CyclicBarrier(count);
        Callable<X509Certificate> renewal =
                () -> {
                    start.await();
                    return new OperatorCertificate(cluster, later).credentials().certificate();
                };

        try (var threads = Executors.newFixedThreadPool(count)) {
            for (var each : threads.invokeAll(Collections.nCopies(count, renewal))) {
                assertThat(each.get())
                        .isEqualTo(Credentials.read(cluster.certificates()).certificate());
                assertThat(Operator.of(each.get()).name()).isEqualTo(GroupLabels.SERVICE);
            }
        }
    }
}
