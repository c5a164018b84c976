package belt.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import belt.daemon.membership.ClusterNode;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.TestCluster;
import belt.daemon.testkit.TestNode;
import belt.model.NodeId;
import belt.model.Role;
import belt.pki.CertificateRole;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// Promotion and demotion of a running node.
class RoleChangeTest {
    @AutoClose private final TestCluster cluster = TestCluster.start(1, 0);
    private final TestNode one = cluster.node("node1");

    @Test
    void aWorkerBecomesAManagerAndAWorkerAgain() {
        TestNode two = cluster.addWorker();
        ClusterNode inside = two.membership();
        assertThat(inside.manager()).isEmpty();

        one.api().nodes().change(two.id(), spec -> spec.withRole(Role.MANAGER));
        Await.until(
                "two is in the Raft group",
                () -> inside.manager().isPresent() && one.manager().raft().peers().size() == 1);
        Await.until(
                "two has the cluster's state",
                () ->
                        two.manager()
                                .store()
                                .read(view -> view.node(new NodeId(one.id())))
                                .isPresent());
        assertThat(inside.identity().get().role()).isEqualTo(CertificateRole.MANAGER);

        one.api().nodes().change(two.id(), spec -> spec.withRole(Role.WORKER));
        Await.until(
                "two has left the Raft group",
                () -> inside.manager().isEmpty() && one.manager().raft().peers().isEmpty());
        Await.until(
                "two has a worker's certificate",
                () -> inside.identity().get().role() == CertificateRole.WORKER);
    }
}
