package belt.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.core.RandomId;
import belt.model.ClusterId;
import belt.pki.CertificateRequest;
import belt.pki.CertificateRole;
import belt.pki.ClusterCa;
import belt.pki.Member;
import belt.pki.NodeIdentity;
import belt.pki.tls.CheckingTrustManager;
import belt.pki.tls.CurrentIdentity;
import belt.pki.tls.CurrentKeyManager;
import belt.pki.tls.MemberCheck;
import belt.raft.pace.Slowness;
import belt.store.TxResult;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// Managers speak TLS to each other, and only managers of this cluster are admitted.
@Isolated("the manager that started last resolves addresses for the whole process")
class PeerTlsIT {
    private final ClusterId cluster = new ClusterId(RandomId.next());
    private final ClusterCa ca = ClusterCa.create(InstantSource.system());
    @TempDir Path directory;

    private NodeIdentity identity(CertificateRole role, String id) {
        var request = CertificateRequest.create();
        var issued =
                ca.sign(
                        request.pem(),
                        new Member(cluster.value(), role, id),
                        List.of("127.0.0.1"),
                        ClusterCa.DEFAULT_VALIDITY);
        return request.identity(issued.pem(), ca.rootPem());
    }

    private TestManager manager(String name, CertificateRole role) {
        RaftSettings plain = TestManager.settings(cluster, directory.resolve(name));
        var current = new CurrentIdentity(identity(role, plain.member().id().value()));
        return new TestManager(withTls(plain, current));
    }

    private static RaftSettings withTls(RaftSettings plain, CurrentIdentity current) {
        var tls =
                new RaftSettings.PeerTls(
                        CurrentKeyManager.of(current),
                        new CheckingTrustManager(
                                MemberCheck.managersOnly(current, InstantSource.system())));
        return new RaftSettings(
                plain.member(),
                plain.directory(),
                tls,
                plain.elections(),
                plain.log(),
                plain.snapshots());
    }

    /// As one of another site: nothing listens at the address that the log has for it.
    private TestManager elsewhere(String name) {
        RaftSettings plain = TestManager.settings(cluster, directory.resolve(name));
        RaftSettings.Member own = plain.member();
        var member =
                new RaftSettings.Member(
                        cluster,
                        own.id(),
                        "127.0.0.99:" + own.bindPort(),
                        own.bindHost(),
                        own.bindPort(),
                        stored -> stored.replace("127.0.0.99:", "127.0.0.1:"));
        var current = new CurrentIdentity(identity(CertificateRole.MANAGER, own.id().value()));
        return new TestManager(
                withTls(
                        RaftSettings.of(member, plain.directory(), null)
                                .withElections(plain.elections()),
                        current));
    }

    @Test
    void managersAreCalledAtOtherAddressesThanTheStoredOnes() throws Exception {
        try (var first = elsewhere("a").start(StartMode.NEW_CLUSTER);
                var second = elsewhere("b").start(StartMode.JOIN)) {
            first.leading();
            first.add(second);

            // needs the vote of both
            assertThat(Samples.put(first.node(), "a")).isInstanceOf(TxResult.Committed.class);
            assertThat(first.node().status().peers())
                    .singleElement()
                    .satisfies(peer -> assertThat(peer.address()).startsWith("127.0.0.99:"));
        }
    }

    @Test
    void managersReplicateAndAWorkerIsRefused() throws Exception {
        try (var first = manager("a", CertificateRole.MANAGER).start(StartMode.NEW_CLUSTER);
                var second = manager("b", CertificateRole.MANAGER).start(StartMode.JOIN);
                var worker = manager("w", CertificateRole.WORKER).start(StartMode.JOIN)) {
            first.leading();
            first.add(second);
            assertThat(Samples.put(first.node(), "a")).isInstanceOf(TxResult.Committed.class);
            second.awaitApplied(first.node().status().position().applied());
            assertThat(second.snapshot()).isEqualTo(first.snapshot());

            // the leader rejects a worker
            assertThatThrownBy(() -> first.add(worker))
                    .isInstanceOfSatisfying(
                            BeltException.Unreachable.class,
                            e -> assertThat(e.code()).isEqualTo(RaftProblem.MEMBER_UNREACHABLE));
            // a worker's requests are rejected
            assertRefused(worker.settings, first);
            // so are those of a peer without a certificate
            assertRefused(TestManager.settings(cluster, directory.resolve("plain")), first);
            assertRefused(second.settings, first, false);
            assertThat(first.node().status().peers()).hasSize(1);
            assertThat(worker.node().status().position().term()).isZero();
        }
    }

    private static void assertRefused(RaftSettings asking, TestManager asked) {
        assertRefused(asking, asked, true);
    }

    private static void assertRefused(RaftSettings asking, TestManager asked, boolean refused) {
        var member = asked.settings.member();
        var probe = new PeerProbe(asking, new Slowness(asking.elections().min()));
        if (refused) {
            assertThatThrownBy(() -> probe.requireGroup(member.id(), member.address()))
                    .isInstanceOf(BeltException.Unreachable.class);
        } else {
            probe.requireGroup(member.id(), member.address());
        }
    }
}
