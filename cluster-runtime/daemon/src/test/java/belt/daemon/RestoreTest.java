package belt.daemon;

import static belt.daemon.Stored.cluster;
import static belt.daemon.Stored.known;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.api.Message;
import belt.core.BeltException;
import belt.daemon.membership.LocalState;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.TestCluster;
import belt.daemon.testkit.TestNode;
import belt.model.Cluster;
import belt.model.NodeId;
import belt.model.Role;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// A cluster that continues from a backup.
class RestoreTest {
    @AutoClose private final TestCluster cluster = TestCluster.builder().start();
    private final TestNode one = cluster.add();

    @Test
    void aClusterContinuesFromItsBackupOnAnotherMachine() {
        one.init();
        TestNode two = cluster.addWorker();
        byte[] backup = one.api().backup();
        Cluster before = cluster(one);
        two.stop();
        one.stop();

        TestNode three = cluster.add();
        three.api().restore(backup);

        assertThat(three.membership().identity().get().clusterId()).isEqualTo(before.id().value());
        assertThat(known(three, one.id()).role()).isEqualTo(Role.WORKER);
        assertThat(known(three, two.id()).description().hostname()).isEqualTo("node2");
        assertThat(three.manager().directory().managers())
                .extracting(Message.ManagerAddress::nodeId)
                .containsExactly(new NodeId(three.id()));
        cluster.add().join(three, before.managerToken());
        Await.until(
                "the old token makes a manager", () -> three.manager().raft().peers().size() == 1);

        three.restart();
        Await.until("it has kept the cluster", () -> three.membership().manager().isPresent());
    }

    @Test
    void damagedBackupsAndMembersAreLeftAlone() {
        assertThatThrownBy(() -> one.membership().restore(new byte[] {1, 2, 3}))
                .isInstanceOf(BeltException.class);
        assertThat(one.membership().state()).isEqualTo(LocalState.INACTIVE);

        one.init();
        String id = one.id();
        assertThatThrownBy(one::init).hasMessageContaining("already part of a swarm");
        assertThat(one.id()).isEqualTo(id);
        assertThat(one.manager().raft().isLeader()).isTrue();
    }
}
