package belt.control.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import belt.api.CertificateMessage;
import belt.api.Message;
import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.model.Cluster;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.RootRotation;
import belt.pki.ClusterCa;
import belt.store.Action;
import belt.store.Change;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CertificateFeedTest {
    private final SteppedCluster cluster = new SteppedCluster();
    private final ClusterCa former = ClusterCa.create(cluster.clock);
    private final ClusterCa next = ClusterCa.create(cluster.clock);
    private final RootRotation rotation =
            new RootRotation(next.rootPem(), next.keyPem(), former.crossSign(next));
    private final CertificateFeed feed = new CertificateFeed(cluster.store);
    private final Map<NodeId, Session> sessions = new HashMap<>();
    private final List<Message> sent = new ArrayList<>();
    private long now;

    @BeforeEach
    void aCluster() {
        cluster.propose(new Action.PutCluster(Specs.cluster(former), 0));
    }

    private Node connect(String name) {
        Node node = cluster.join(Specs.withCa(Specs.node(name), former, former));
        sessions.put(node.id(), new Session(new FakeLink(node.id(), sent::add)));
        return node;
    }

    private Cluster stored() {
        return cluster.store.read(view -> Objects.requireNonNull(view.cluster()));
    }

    private void change(Cluster after) {
        Cluster before = stored();
        cluster.propose(new Action.PutCluster(after, Action.ANY_VERSION));
        feed.observe(List.of(new Change.OfCluster(before, stored())), now);
    }

    private void describe(Node node, ClusterCa trusted, ClusterCa issuer) {
        Node after = Specs.withCa(node, trusted, issuer);
        cluster.propose(new Action.DescribeNode(node.id(), after.description(), "10.0.0.1"));
        feed.observe(List.of(new Change.OfNode(node, cluster.node(node.id()))), now);
    }

    private List<Message> publish() {
        sent.clear();
        feed.publish(sessions, now);
        return List.copyOf(sent);
    }

    @Test
    void aNodeRenewsItsCertificateAndThenDropsTheFormerRoot() {
        Node node = connect("node1");
        feed.open(now);
        assertThat(publish()).isEmpty();

        change(stored().withRotation(rotation));
        assertThat(publish()).containsExactly(new CertificateMessage.RenewCertificate());
        assertThat(publish()).as("it was told").isEmpty();
        now += CertificateFeed.REPEAT.toNanos();
        assertThat(publish()).as("it has not followed").hasSize(1);
        describe(node, former, next);
        now += CertificateFeed.REPEAT.toNanos();
        assertThat(publish()).as("it has followed").isEmpty();

        change(stored().rotated(rotation, stored().workerToken(), stored().managerToken()));
        assertThat(publish()).containsExactly(new CertificateMessage.TrustRoot(next.rootPem()));
        describe(node, next, next);
        now += CertificateFeed.REPEAT.toNanos();
        assertThat(publish()).isEmpty();
    }

    @Test
    void whoComesBackIsToldAtOnce() {
        Node node = cluster.join(Specs.withCa(Specs.node("node1"), former, former));
        feed.open(now);
        change(stored().withRotation(rotation));
        assertThat(publish()).isEmpty();

        sessions.put(node.id(), new Session(new FakeLink(node.id(), sent::add)));

        assertThat(publish()).containsExactly(new CertificateMessage.RenewCertificate());
    }

    @Test
    void manyNodesAreToldInTurns() {
        for (int i = 0; i < CertificateFeed.BATCH + 10; i++) {
            connect("node" + i);
        }
        feed.open(now);
        change(stored().withRotation(rotation));
        assertThat(publish()).hasSize(CertificateFeed.BATCH);
        assertThat(publish()).isEmpty();
        now += CertificateFeed.PAUSE.toNanos();
        assertThat(publish()).hasSize(10);
    }

    @Test
    void moreNodesAreToldOnlyAsOthersFollow() {
        for (int i = 0; i < 2 * CertificateFeed.MAX_PENDING; i++) {
            connect("node" + i);
        }
        feed.open(now);
        change(stored().withRotation(rotation));
        int told = 0;
        for (int i = 0; i < 5; i++) {
            told += publish().size();
            now += CertificateFeed.PAUSE.toNanos();
        }
        assertThat(told).isEqualTo(CertificateFeed.MAX_PENDING);

        describe(cluster.store.read(view -> view.nodes().iterator().next()), former, next);
        assertThat(publish()).hasSize(1);
    }
}
