package belt.daemon;

import static belt.daemon.Stored.secret;
import static org.assertj.core.api.Assertions.assertThat;

import belt.daemon.membership.ClusterNode;
import belt.daemon.membership.ManagerRole;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.TestCluster;
import belt.daemon.testkit.TestNode;
import belt.model.OperatorCertificate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Members that start again, with their state or without their log.
@Tag("slow")
class RestartTest {
    @AutoClose private final TestCluster cluster = TestCluster.start(1, 0);
    private final TestNode one = cluster.node("node1");

    @Test
    void membersTakeUpTheirMembership() {
        TestNode two = cluster.addWorker();
        String worker = two.id();
        Instant now = Instant.now();
        cluster.control()
                .addOperator(
                        new OperatorCertificate(
                                "1f", "ada", "admin", now, now.plusSeconds(600), null));
        cluster.control().revokeOperator("1f");
        Await.until("two refuses a revoked operator", () -> two.membership().isRevoked("1f"));
        two.stop();
        one.stop();

        two.start();
        assertThat(two.membership().isRevoked("1f")).as("before it reaches a manager").isTrue();
        one.start();

        assertThat(cluster.leader()).isSameAs(one);
        cluster.awaitState(two, "ready");
        assertThat(two.id()).isEqualTo(worker);
    }

    @Test
    void aDamagedForeignOrMissingLogIsRebuiltOnceTheOthersHaveALeader(@TempDir Path aside)
            throws Exception {
        TestNode two = cluster.addManager();
        TestNode three = cluster.addManager();
        String kept = secret(cluster, "kept");
        three.stop();
        two.stop();
        Path log = ManagerRole.folder(three.config());
        Path segment;
        try (Stream<Path> files = Files.walk(log)) {
            segment =
                    files.filter(each -> each.getFileName().toString().startsWith("log_"))
                            .findFirst()
                            .orElseThrow();
        }
        byte[] damaged = Files.readAllBytes(segment);
        damaged[40] ^= 1;
        Files.write(segment, damaged);

        three.start();
        assertThat(three.membership().manager())
                .as("one of three managers is no majority")
                .isEmpty();
        assertThat(segment).hasBinaryContent(damaged);
        two.start();
        stopOnceItHas(three, kept);

        TestNode foreign = cluster.add("foreign");
        foreign.init();
        foreign.stop();
        Files.move(log, aside.resolve("first"));
        Files.move(ManagerRole.folder(foreign.config()), log);
        three.start();
        stopOnceItHas(three, kept);

        Files.move(log, aside.resolve("second"));
        three.start();
        awaitFileAndVote(three, kept);
    }

    private static void stopOnceItHas(TestNode node, String file) throws InterruptedException {
        awaitFileAndVote(node, file);
        node.stop();
    }

    private static void awaitFileAndVote(TestNode node, String file) throws InterruptedException {
        ClusterNode inside = node.membership();
        Await.until(
                "it has the cluster's state",
                () ->
                        inside.manager()
                                .flatMap(role -> role.store().read(view -> view.file(file)))
                                .isPresent());
        assertThat(inside.worker().orElseThrow().awaitSettled(Duration.ofMinutes(1)))
                .as("it votes")
                .isTrue();
    }
}
