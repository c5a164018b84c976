package belt.daemon;

import static belt.daemon.Stored.cluster;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.core.Secret;
import belt.daemon.config.DaemonConfig;
import belt.daemon.config.DaemonProblem;
import belt.daemon.membership.ClusterNode;
import belt.daemon.membership.LocalState;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.TestCluster;
import belt.daemon.testkit.TestNode;
import belt.http.swarm.node.ClusterControl;
import belt.model.Cluster;
import belt.pki.storage.UnlockKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// Managers whose keys are locked on their disks.
class AutolockTest {
    @AutoClose private final TestCluster cluster = TestCluster.start(2, 0);

    private void lockManagers(boolean wanted) {
        Cluster now = cluster(cluster.leader());
        cluster.control()
                .updateCluster(
                        now.meta().version(),
                        now.spec().withAutoLock(wanted),
                        ClusterControl.Rotation.NONE);
    }

    /// Whether a text is readable in any file of a node's keys and log.
    private static boolean isOnDisk(DaemonConfig config, String text) {
        for (String part : List.of("certificates", "raft")) {
            try (Stream<Path> files = Files.walk(config.stateDir().resolve(part))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
                        return true;
                    }
                }
            } catch (IOException | UncheckedIOException _) {
                return true; // a file was replaced meanwhile: the next look is right
            }
        }
        return false;
    }

    @Test
    void lockedManagersNeedTheirKeyAfterARestart() throws Exception {
        TestNode one = cluster.node("node1");
        TestNode two = cluster.node("node2");
        DaemonConfig ofOne = one.config();
        DaemonConfig ofTwo = two.config();
        assertThat(isOnDisk(ofOne, "PRIVATE KEY")).isTrue();

        for (boolean locked : List.of(true, false, true)) {
            lockManagers(locked);
            for (DaemonConfig each : List.of(ofOne, ofTwo)) {
                Await.until(
                        "keys are readable only if they are not locked",
                        () -> isOnDisk(each, "PRIVATE KEY") != locked);
            }
        }
        assertThat(isOnDisk(ofOne, cluster(one).workerToken().reveal())).isFalse();
        assertThat(isOnDisk(ofTwo, cluster(one).workerToken().reveal())).isFalse();
        Secret key = Objects.requireNonNull(cluster(one).lock()).key();

        two.restart();
        ClusterNode again = two.membership();
        assertThat(again.state()).isEqualTo(LocalState.LOCKED);
        assertThatThrownBy(two::init).hasMessageContaining("needs to be unlocked");
        Secret other = UnlockKey.create(new SecureRandom()).text();
        assertThatThrownBy(() -> again.stored().unlock(other))
                .isInstanceOf(BeltException.MissingCredentials.class)
                .hasMessage("swarm could not be unlocked: invalid key provided");
        assertThatThrownBy(() -> again.stored().unlock(Secret.of("SWMKEY-1-x")))
                .isInstanceOf(BeltException.InvalidInput.class)
                .hasMessage("invalid key string");
        assertThat(again.state()).isEqualTo(LocalState.LOCKED);

        try (var _ = new ServerSocket(ofTwo.raftPort(), 1, InetAddress.ofLiteral(two.address()))) {
            assertThatThrownBy(() -> again.stored().unlock(key))
                    .isInstanceOf(BeltException.Conflict.class);
        }
        assertThat(again.state()).as("after a start that failed").isEqualTo(LocalState.LOCKED);
        again.stored().unlock(key);
        String worker = cluster(one).workerToken().reveal();
        Await.until(
                "it has read its log",
                () ->
                        two.manager()
                                .store()
                                .<Boolean>read(view -> {
                                    Cluster read = view.cluster();
                                    return read != null
                                            && read.workerToken().reveal().equals(worker);
                                }));
        assertThatThrownBy(() -> again.stored().unlock(key))
                .hasMessage("swarm is not locked")
                .hasFieldOrPropertyWithValue("code", DaemonProblem.NOT_LOCKED);
    }
}
