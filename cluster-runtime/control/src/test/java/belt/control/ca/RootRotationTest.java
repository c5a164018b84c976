package belt.control.ca;

import static org.assertj.core.api.Assertions.assertThat;

import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.control.ops.ClusterOps;
import belt.control.ops.NodeOps;
import belt.control.roles.RaftMembership;
import belt.model.Cluster;
import belt.model.ClusterSpec;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.RootRotation;
import belt.model.SigningCa;
import belt.model.state.RootSuccession;
import belt.pki.ClusterCa;
import belt.pki.JoinToken;
import belt.pki.tls.CurrentIdentity;
import belt.store.Action;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RootRotationTest {
    private final SteppedCluster cluster = new SteppedCluster();
    private final ClusterCa former = ClusterCa.create(cluster.clock);
    private final ClusterOps ops =
            new ClusterOps(
                    cluster.store, cluster.log, new CaLoader(new CurrentIdentity(), cluster.clock));
    private final NodeOps nodes = new NodeOps(cluster.store, cluster.log, new NoGroup());
    private Node one;
    private Node two;

    /// A Raft group without members.
    private static final class NoGroup implements RaftMembership {
        @Override
        public Map<NodeId, Boolean> members() {
            return Map.of();
        }

        @Override
        public void add(NodeId id, String address) {}

        @Override
        public void transferLeadership(NodeId target) {}

        @Override
        public void remove(NodeId id) {}
    }

    @BeforeEach
    void twoNodes() {
        cluster.propose(new Action.PutCluster(Specs.cluster(former), 0));
        one = cluster.join(Specs.withCa(Specs.node("one"), former, former));
        two = cluster.join(Specs.withCa(Specs.node("two"), former, former));
        cluster.lead();
    }

    private Cluster stored() {
        return cluster.store.read(view -> Objects.requireNonNull(view.cluster()));
    }

    private RootRotation rotate() {
        ClusterSpec now = stored().spec();
        ClusterSpec wanted = now.withForceRotate(now.forceRotate() + 1);
        ops.update(
                stored().meta().version(),
                wanted,
                new ClusterOps.Rotation(false, false, false, SigningCa.NONE));
        cluster.settle();
        return Objects.requireNonNull(stored().rotation());
    }

    /// The node reports a certificate of the CA that signs now.
    private void renew(Node node) {
        ClusterCa issuer = new CaLoader(new CurrentIdentity(), cluster.clock).issuing(stored());
        cluster.propose(
                new Action.DescribeNode(
                        node.id(), Specs.withCa(node, former, issuer).description(), "10.0.0.1"));
        cluster.settle();
    }

    @Test
    void theCaIsReplacedOnceEveryNodeHasACertificateOfTheNewOne() {
        Cluster before = stored();
        RootRotation rotation = rotate();
        assertThat(stored().rootCertificate()).isEqualTo(former.rootPem());
        renew(one);
        assertThat(stored().rotation()).isEqualTo(rotation);
        assertThat(stored().workerToken()).isEqualTo(before.workerToken());

        renew(two);

        Cluster after = stored();
        assertThat(after.rotation()).isNull();
        assertThat(after.rootCertificate()).isEqualTo(rotation.rootCertificate());
        assertThat(after.rootKey()).isEqualTo(rotation.rootKey());
        String digest = JoinToken.digestOf(rotation.rootCertificate());
        assertThat(JoinToken.parse(after.workerToken()).digest()).isEqualTo(digest);
        assertThat(JoinToken.parse(after.managerToken()).digest()).isEqualTo(digest);
        assertThat(after.workerToken()).isNotEqualTo(after.managerToken());
    }

    @Test
    void theNextLeaderFinishesWithoutAWorkerThatIsDown() {
        RootRotation rotation = rotate();
        cluster.down(two.id());
        cluster.stopLeading();
        cluster.lead();
        assertThat(stored().rotation()).isNotNull();
        renew(one);
        assertThat(stored().rotation()).isNull();
        Optional<RootSuccession> proof =
                cluster.store.read(view -> view.find(RootSuccession.KIND, RootSuccession.NAME));
        assertThat(proof).contains(new RootSuccession(rotation.crossSigned()));
    }

    @Test
    void aConnectedWorkerThatNeverRenewsIsLeftBehind() {
        rotate();
        renew(one);
        cluster.pass(RootRotationReconciler.STALLED.minusSeconds(1));
        assertThat(stored().rotation()).isNotNull();
        cluster.pass(Duration.ofSeconds(2));
        assertThat(stored().rotation()).isNull();
    }

    @Test
    void aSecondRotationBeginsAnew() {
        RootRotation first = rotate();
        renew(one);
        RootRotation second = rotate();
        assertThat(second.rootCertificate()).isNotEqualTo(first.rootCertificate());
        renew(two);
        assertThat(stored().rotation()).as("one has a certificate of the first").isNotNull();

        renew(one);

        assertThat(stored().rootCertificate()).isEqualTo(second.rootCertificate());
    }

    @Test
    void removingANodeDoesNotBringAReplacedCaBack() throws InterruptedException {
        cluster.down(two.id());
        ClusterCa next = ClusterCa.create(cluster.clock);
        var rotation = new RootRotation(next.rootPem(), next.keyPem(), former.crossSign(next));
        Cluster replaced =
                stored().rotated(rotation, stored().workerToken(), stored().managerToken());
        cluster.log.atOnce(false);
        Thread removal = Thread.ofVirtual().start(() -> nodes.remove(two.id(), false));
        while (cluster.log.waiting() == 0) {
            Thread.onSpinWait();
        }
        cluster.propose(new Action.PutCluster(replaced, Action.ANY_VERSION));
        cluster.log.atOnce(true);
        cluster.log.commitAll();
        removal.join();

        assertThat(stored().rootCertificate()).isEqualTo(next.rootPem());
        assertThat(cluster.store.<Boolean>read(view -> view.node(two.id()).isPresent())).isFalse();
    }
}
