package belt.daemon;

import static belt.daemon.Stored.known;
import static org.assertj.core.api.Assertions.assertThat;

import belt.daemon.membership.LocalState;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.TestCluster;
import belt.daemon.testkit.TestNode;
import belt.model.Role;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// Nodes that leave or are removed, and come back.
class LeavingTest {
    @AutoClose private final TestCluster cluster = TestCluster.start(1, 0);
    private final TestNode one = cluster.node("node1");

    @Test
    void whoIsRemovedForgetsTheCluster() {
        TestNode two = cluster.addWorker();

        one.api().nodes().remove(two.id(), true);

        Await.until("two is in no cluster", () -> two.id().isEmpty());
        Await.until("two says why", () -> two.api().system().node().state(), "error"::equals);
        assertThat(two.membership().worker()).isEmpty();
        assertThat(two.machine().networkRemovals()).isOne();
        assertThat(one.machine().networkRemovals()).isZero();
    }

    @Test
    void aNodeThatLeftIsTheSameOneWhenItReturns() {
        TestNode two = cluster.addWorker();
        String id = two.id();
        one.api().nodes().change(id, spec -> spec.withLabel("disk", "ssd"));

        two.api().membership().leave(false);
        assertThat(two.membership().state()).isEqualTo(LocalState.INACTIVE);
        two.restart();
        awaitState(id, "down");
        two.join(one, cluster.managerToken());

        assertThat(two.id()).isEqualTo(id);
        Await.until("it is a manager now", () -> two.membership().manager().isPresent());
        awaitState(id, "ready");
        assertThat(known(one, id).spec().labels()).containsEntry("disk", "ssd");
        assertThat(one.api().nodes().list()).hasSize(2);

        one.api().nodes().change(id, spec -> spec.withRole(Role.WORKER));
        Await.until(
                "it is a worker again", () -> two.api().system().node().role(), "worker"::equals);
        two.api().membership().leave(false);
        one.api().nodes().remove(id, true);
        two.restart();
        two.join(one, cluster.workerToken());
        assertThat(two.id()).as("it was removed").isNotEqualTo(id);
    }

    @Test
    void aManagerThatLeftByForceIsTheSameNodeWhenItReturns() {
        cluster.addManager();
        TestNode three = cluster.addManager();
        String id = three.id();
        cluster.awaitReady();

        three.api().membership().leave(true);
        three.restart();
        awaitState(id, "down");
        three.join(one, cluster.workerToken());

        assertThat(three.id()).isEqualTo(id);
        assertThat(known(cluster.leader(), id).manager()).isNull();
        assertThat(one.api().nodes().list()).hasSize(3);
    }

    private void awaitState(String id, String state) {
        Await.until(
                "it is " + state, () -> one.api().nodes().require(id).stateText(), state::equals);
    }
}
