package belt.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import belt.api.CertificateMessage;
import belt.api.Message;
import belt.client.NodeQuery;
import belt.control.join.CertificateRecovery;
import belt.daemon.membership.ManagerRole;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.TestCluster;
import belt.daemon.testkit.TestNode;
import belt.model.Role;
import belt.model.StoredFile;
import belt.pki.CertificateRequest;
import belt.pki.Challenge;
import belt.pki.Credentials;
import belt.pki.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Certificates that expire while nodes are off, and clocks that are wrong.
@Tag("slow")
class ExpiryTest {
    @Test
    void workersReturnUnlessTheyWereRemovedOrHaveAnOldKey() throws IOException {
        try (var aging = new AgingCluster(1, 3)) {
            TestCluster cluster = aging.cluster;
            aging.mirrorOperatorCa();
            TestNode returning = cluster.node("node2");
            TestNode removed = cluster.node("node3");
            TestNode restored = cluster.node("node4");
            Path file = restored.config().stateDir().resolve("certificates/swarm-node.pem");
            String snapshot = Files.readString(file);
            aging.advance(61);
            aging.awaitRenewed();
            restored.awaitCertificateRecorded(cluster.store());
            removed.powerOff();
            cluster.api().nodes().remove(removed.id(), true);
            String id = returning.id();

            aging.powerOffFor(400);
            Files.writeString(file, snapshot);
            cluster.nodes().forEach(TestNode::start);

            cluster.awaitState(returning, "ready");
            assertThat(returning.id()).isEqualTo(id);
            Await.until("the removed node has left", () -> removed.id().isEmpty());
            Await.until(
                    "the node names the reason",
                    () -> restored.api().system().node().error(),
                    text ->
                            text.contains("expired at")
                                    && text.contains("old copy")
                                    && text.contains("belt repair"));
            Await.until(
                    "the leader names the expiry",
                    () -> cluster.api().nodes().require(restored.id()).message(),
                    text -> text.contains("certificate expired at"));
            assertThat(restored.api().ask(NodeQuery.certificateExpiry()).node().orElseThrow())
                    .isBefore(aging.clock.instant());
        }
    }

    @Test
    void recoveryNeedsTheKeyOfAnAbsentNodeAndGrantsNoPromotion() {
        try (var cluster = TestCluster.start(1, 1)) {
            TestNode worker = cluster.node("node2");
            Credentials own = worker.membership().identity().get().credentials();
            worker.stop();
            cluster.api().nodes().change(worker.id(), spec -> spec.withRole(Role.MANAGER));
            ManagerRole leader = cluster.leader().manager();
            var recovery = new CertificateRecovery(leader.store(), leader.raft(), leader.cas());
            var request = CertificateRequest.create();
            Function<PrivateKey, CertificateMessage.RecoverRequest> signedWith =
                    key ->
                            new CertificateMessage.RecoverRequest(
                                    request.pem(),
                                    Pem.of(own.chain()),
                                    new Challenge(request.pem()).answer(key));

            assertThat(recovery.recover(signedWith.apply(request.privateKey()), _ -> false))
                    .isInstanceOf(Message.Refusal.class);
            assertThat(recovery.recover(signedWith.apply(own.key()), _ -> true))
                    .isInstanceOf(Message.Refusal.class);
            assertThat(recovery.recover(signedWith.apply(own.key()), _ -> false))
                    .isInstanceOfSatisfying(
                            CertificateMessage.RenewReply.class,
                            reply -> assertThat(reply.role()).isEqualTo(Role.WORKER));
        }
    }

    @Test
    void twoOfThreeManagersRecoverAndTheThirdFollowsLater() {
        try (var aging = new AgingCluster(3, 0)) {
            aging.powerOffFor(100);
            aging.cluster.node("node2").start();
            aging.cluster.node("node3").start();
            aging.awaitRenewed();
            aging.cluster.node("node1").start();
            aging.awaitRenewed();
        }
    }

    @Test
    void aLeaderWithAWrongClockStepsDown() {
        try (var aging = new AgingCluster(3, 1)) {
            TestNode wrong = aging.cluster.leader();
            wrong.setClockError(Duration.ofDays(1_000));
            Await.until("another manager leads", () -> !aging.cluster.leader().equals(wrong));
            aging.cluster.awaitState(aging.cluster.node("node4"), "ready");
            wrong.setClockError(Duration.ZERO);
            aging.awaitRenewed();
        }
    }

    @Test
    void certificatesFromTheFutureAreReplacedOnceTheClocksAreCorrected() throws IOException {
        try (var aging = new AgingCluster(3, 1)) {
            aging.mirrorOperatorCa();
            for (boolean restart : List.of(false, true)) {
                aging.advance(1_000);
                awaitUsable(aging);
                if (restart) {
                    aging.powerOffFor(-1_000);
                    aging.cluster.nodes().forEach(TestNode::start);
                } else {
                    aging.advance(-1_000);
                }
                awaitUsable(aging);
                Stored.secret(aging.cluster, "restart-" + restart);
                List<StoredFile> files =
                        aging.cluster.store().read(view -> List.copyOf(view.files()));
                assertThat(files)
                        .isNotEmpty()
                        .allMatch(file -> !file.meta().createdAt().isAfter(aging.clock.instant()));
            }
        }
    }

    /// These are the steps of `belt repair` for a manager that the quorum depends on.
    @Test
    void aRefusedManagerCanBeDemotedAndJoinAgain() throws IOException {
        try (var aging = new AgingCluster(2, 0)) {
            TestCluster cluster = aging.cluster;
            var snapshots = new HashMap<Path, String>();
            for (TestNode node : cluster.nodes()) {
                Path file = node.config().stateDir().resolve("certificates/swarm-node.pem");
                snapshots.put(file, Files.readString(file));
            }
            aging.advance(61);
            aging.awaitRenewed();
            cluster.nodes().forEach(node -> node.awaitCertificateRecorded(cluster.store()));
            aging.powerOffFor(400);
            for (var each : snapshots.entrySet()) {
                Files.writeString(each.getKey(), each.getValue());
            }
            cluster.nodes().forEach(TestNode::start);
            TestNode leader = cluster.leader();
            cluster.awaitState(leader, "ready");
            TestNode refused =
                    cluster.nodes().stream()
                            .filter(node -> !node.equals(leader))
                            .findFirst()
                            .orElseThrow();
            String id = refused.id();

            leader.api().nodes().change(id, spec -> spec.withRole(Role.WORKER));
            Await.until("it is demoted", () -> !leader.api().nodes().require(id).manager());
            refused.api().membership().leave(true);
            refused.api()
                    .membership()
                    .join(
                            List.of(leader.address() + ":" + leader.config().clusterPort()),
                            leader.api().cluster().tokens().manager(),
                            "");

            aging.awaitRenewed();
            assertThat(refused.id()).isEqualTo(id);
        }
    }

    private static void awaitUsable(AgingCluster aging) {
        aging.awaitRenewed();
        Credentials client = aging.issue(aging.cluster.operatorCa(), "ci", Duration.ofDays(1));
        for (TestNode node : aging.cluster.nodes()) {
            Await.until(
                    "the API of " + node + " answers",
                    () -> aging.ping(node, client),
                    head -> head.startsWith("HTTP/1.1 200"));
        }
    }
}
