package belt.control.drain;

import static belt.model.Availability.ACTIVE;
import static belt.model.Availability.DRAIN;
import static belt.model.Availability.PAUSE;
import static org.assertj.core.api.Assertions.assertThat;

import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.control.migration.StateMigration;
import belt.control.ops.DrainChange;
import belt.model.ClusterRestore;
import belt.model.Edit;
import belt.model.NodeId;
import belt.model.PastChange;
import belt.model.Placement;
import belt.model.ServiceId;
import belt.model.drain.Drain;
import belt.model.drain.Drain.Cause;
import belt.model.drain.Drain.Purpose;
import belt.model.drain.Drain.Stage;
import belt.model.drain.Drain.State;
import belt.model.drain.DrainRequest;
import belt.store.Action;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DrainsTest {
    private final DrainedCluster world = new DrainedCluster(4);
    private final SteppedCluster cluster = world.cluster;

    /// One replica on each node.
    private ServiceId web() {
        return world.deploy(Specs.replicated("web", 4));
    }

    private ServiceId webThatCannotMove() {
        return world.deploy(
                Specs.withTask(
                        Specs.replicated("web", 4),
                        task ->
                                Specs.placed(
                                        task, new Placement(List.of(), List.of(), 1, List.of()))));
    }

    private void assertFailed(String name, Cause cause, String message) {
        assertThat(world.drain(name).state()).isEqualTo(State.FAILED);
        assertThat(world.drain(name).failures().getFirst().cause()).isEqualTo(cause);
        assertThat(world.drain(name).failures().getFirst().message()).contains(message);
    }

    @Test
    void movesEachTaskOnceAndRecordsWhoAsked() {
        ServiceId web = web();
        world.start("a", Purpose.DRAIN, "n1", "n2", "n3");
        world.pass(2);

        assertThat(world.drain("a").state()).isEqualTo(State.DONE);
        assertThat(world.availabilities()).containsExactly(DRAIN, DRAIN, DRAIN, ACTIVE);
        assertThat(cluster.running(web)).hasSize(4);
        assertThat(cluster.tasks(web)).hasSize(7);
        List<PastChange> history = cluster.store.read(view -> List.copyOf(view.history()));
        assertThat(history)
                .hasSize(3)
                .allMatch(change -> change.author().equals("ada"))
                .allMatch(change ->
                        change.edit() instanceof Edit.OfNode(_, _, var before, _)
                                && before != null
                                && before.availability() == ACTIVE);

        cluster.pass(Duration.ofHours(1));
        assertThat(cluster.store.<Optional<Drain>>read(view -> view.find(Drain.KIND, "a")))
                .isEmpty();
    }

    @Test
    void aTaskWithoutAnotherPlaceRestoresAllNodes() {
        ServiceId web = webThatCannotMove();
        cluster.availability(world.id("n2"), PAUSE);
        world.start("a", Purpose.DRAIN, "n1", "n2", "n3");
        world.pass(5);
        assertThat(world.availabilities()).containsExactly(DRAIN, PAUSE, PAUSE, ACTIVE);

        world.pass(10);
        assertFailed("a", Cause.NO_ROOM, "tasks of web cannot run elsewhere: it cannot start");
        assertThat(world.availabilities()).containsExactly(ACTIVE, PAUSE, ACTIVE, ACTIVE);
        assertThat(cluster.running(web)).hasSize(4);
    }

    @Test
    void aTaskThatKeepsFailingElsewhereEndsADrainButNotAReplacement() {
        web();
        cluster.rejecting.addAll(world.nodes.values());
        world.start("a", Purpose.DRAIN, "n1");
        world.pass(30);
        assertFailed("a", Cause.NO_ROOM, "keeps being rejected");

        world.start("b", Purpose.REPLACEMENT, "n2");
        world.pass(30);
        assertThat(world.drain("b").state()).isEqualTo(State.DONE);
        assertThat(world.drain("b").warnings())
                .singleElement()
                .asString()
                .contains("keeps being rejected");
    }

    @Test
    void aRemovalStopsNoSecondReplicaEvenWhenItIsRepeated() {
        ServiceId web = web();
        cluster.rejecting.addAll(world.nodes.values());
        for (String attempt : List.of("a", "b")) {
            world.start(attempt, Purpose.REMOVAL, "n1", "n2");
            world.pass(30);
            assertFailed(attempt, Cause.NO_ROOM, "keeps being rejected");
            assertThat(world.availabilities()).containsExactly(DRAIN, PAUSE, ACTIVE, ACTIVE);
            assertThat(cluster.running(web)).hasSize(3);
        }
    }

    @Test
    void aRemovalWarnsOfTasksThatFindNoNodeOrDoNotStop() {
        webThatCannotMove();
        cluster.alive.remove(world.id("n2"));
        world.start("a", Purpose.REMOVAL, "n1", "n2");
        world.pass(100);

        assertThat(world.drain("a").state()).isEqualTo(State.DONE);
        assertThat(String.join("\n", world.drain("a").warnings()))
                .contains("web cannot run elsewhere", "the tasks on n2 did not stop in time");
    }

    @Test
    void theDeadlineDoesNotCountTheTimeWithoutALeader() {
        web();
        cluster.alive.remove(world.id("n1"));
        world.start("a", Purpose.DRAIN, "n1");
        world.pass(1);
        cluster.stopLeading();
        cluster.clock.advance(Duration.ofHours(1));
        cluster.lead();
        world.pass(110);
        assertThat(world.drain("a").state()).isEqualTo(State.DRAINING);

        world.pass(11);
        assertFailed("a", Cause.TIMEOUT, "did not stop in time");
        assertThat(world.availability("n1")).isEqualTo(ACTIVE);
    }

    @Test
    void aDrainWaitsWhileAnotherKeepsAReplicaOfADatabaseDown() {
        ServiceId db = world.deployDatabase("n1", "n2");
        world.start("a", Purpose.MAINTENANCE, "n1");
        world.pass(1);
        world.start("b", Purpose.MAINTENANCE, "n2");
        world.pass(30);
        assertThat(world.drain("a").state()).isEqualTo(State.HELD);
        assertThat(world.drain("b").waiting())
                .isEqualTo("service db cannot spare more tasks during drain/a");

        cluster.alive.remove(world.id("n1"));
        world.release("n1");
        world.pass(5);
        assertThat(world.drain("a").membersAt(Stage.RETURNING)).hasSize(1);
        assertThat(cluster.running(db)).hasSize(1);

        cluster.alive.add(world.id("n1"));
        world.pass(1);
        assertThat(world.drain("a").state()).isEqualTo(State.DONE);
        assertThat(world.drain("b").state()).isEqualTo(State.HELD);

        world.start("c", Purpose.DRAIN, "n1");
        world.pass(121);
        assertFailed("c", Cause.OTHER_DRAIN, "during drain/b");
        assertThat(world.availabilities()).containsExactly(ACTIVE, DRAIN, ACTIVE, ACTIVE);
    }

    @Test
    void aRepeatedMaintenanceKeepsTheFormerAvailabilityAndADrainOverridesIt() {
        web();
        world.start("a", Purpose.MAINTENANCE, "n1", "n2");
        world.pass(1);
        world.start("b", Purpose.MAINTENANCE, "n1");
        world.start("c", Purpose.DRAIN, "n2");
        world.pass(1);
        world.release("n1");
        world.release("n2");
        world.pass(1);

        assertThat(world.availabilities()).containsExactly(ACTIVE, DRAIN, ACTIVE, ACTIVE);
        assertThat(List.of("a", "b", "c"))
                .allMatch(name -> world.drain(name).state() == State.DONE);
    }

    @Test
    void aChangeOfAvailabilityOverrulesTheDrain() {
        web();
        cluster.alive.remove(world.id("n1"));
        world.start("a", Purpose.DRAIN, "n1", "n2");
        world.pass(1);
        cluster.availability(world.id("n1"), PAUSE);
        world.pass(1);

        assertFailed("a", Cause.INTERFERENCE, "the availability of n1 was changed");
        assertThat(world.availabilities()).containsExactly(PAUSE, ACTIVE, ACTIVE, ACTIVE);
    }

    @Test
    void aSlotThatIsScaledAwayIsNotWaitedFor() {
        ServiceId web = webThatCannotMove();
        world.start("a", Purpose.DRAIN, "n1");
        world.pass(1);
        cluster.scale(web, 3);
        world.pass(1);
        assertThat(world.drain("a").state()).isEqualTo(State.DONE);
    }

    @Test
    void manyNodesAreDrainedAndRestoredInSeveralTransactions() {
        var large = new DrainedCluster(450);
        large.start("a", Purpose.MAINTENANCE, large.nodes.keySet().toArray(String[]::new));
        large.pass(1);
        assertThat(large.drain("a").state()).isEqualTo(State.HELD);

        large.ops.cancel("a");
        assertThat(large.drain("a").state()).isEqualTo(State.FAILED);
        assertThat(large.availabilities()).containsOnly(ACTIVE);
    }

    private void startReassigning(String name) {
        world.start(
                new DrainRequest(
                        name,
                        Purpose.DRAIN,
                        List.of(world.id("n1")),
                        DrainedCluster.TIMEOUT,
                        List.of(
                                new Drain.Reassignment(
                                        List.of("data1"), world.id("n1"), world.id("n2")))));
    }

    private NodeId holderOfData() {
        return cluster.store.read(view -> view.claim("data1")).orElseThrow().node();
    }

    @Test
    void aRestoredClusterEndsTheDrainsOfItsBackup() {
        world.deployDatabase("n1");
        cluster.alive.remove(world.id("n1"));
        startReassigning("a");
        world.start("b", Purpose.MAINTENANCE, "n3");
        world.pass(1);
        assertThat(world.availabilities()).containsExactly(DRAIN, ACTIVE, DRAIN, ACTIVE);

        cluster.stopLeading();
        cluster.propose(
                new Action.PutResource(
                        ClusterRestore.KIND.encode(
                                ClusterRestore.NAME, ClusterRestore.of(List.of(), false)),
                        Action.ANY_VERSION));
        cluster.alive.add(world.id("n1"));
        cluster.lead();
        world.pass(1);
        assertFailed("a", Cause.INTERFERENCE, "restored from a backup");
        assertFailed("b", Cause.INTERFERENCE, "restored from a backup");
        assertThat(world.availabilities()).containsOnly(ACTIVE);
        assertThat(holderOfData()).isEqualTo(world.id("n1"));

        startReassigning("c");
        world.pass(1);
        assertThat(holderOfData()).isEqualTo(world.id("n2"));
    }

    @Test
    void noClaimGoesToANodeThatIsDown() {
        world.deployDatabase("n1");
        cluster.down(world.id("n2"));
        startReassigning("a");
        world.pass(1);

        assertFailed("a", Cause.INTERFERENCE, "its new node n2 is down");
        assertThat(holderOfData()).isEqualTo(world.id("n1"));
        assertThat(world.availability("n1")).isEqualTo(ACTIVE);
    }

    @Test
    void aFinishedRemovalIsKeptWhileItsNodeWaits() {
        world.start("a", Purpose.REMOVAL, "n1");
        cluster.pass(Duration.ofHours(2));
        assertThat(world.drain("a").state()).isEqualTo(State.DONE);

        cluster.availability(world.id("n1"), ACTIVE);
        world.pass(1);
        assertThat(cluster.store.<Optional<Drain>>read(view -> view.find(Drain.KIND, "a")))
                .isEmpty();
    }

    @Test
    void repeatingTheDrainOfAnOlderBeltEndsItsMigratedHold() {
        cluster.stopLeading();
        NodeId node = world.id("n1");
        cluster.propose(
                new Action.SetNodeSpec(
                        node,
                        cluster.node(node)
                                .spec()
                                .withLabel("belt.evacuated", "active")
                                .withAvailability(DRAIN),
                        Action.ANY_VERSION));
        StateMigration.run(cluster.store, cluster.log);
        cluster.lead();
        world.start("a", Purpose.DRAIN, "n1");
        world.pass(1);

        assertThat(cluster.store.read(DrainChange::listOpen)).isEmpty();
        assertThat(world.availability("n1")).isEqualTo(DRAIN);
    }

    @Test
    void theLabelOfAnInterruptedDrainBecomesAMaintenance() {
        ServiceId db = world.deployDatabase("n1");
        cluster.stopLeading();
        Map.of("n1", "active", "n2", "pause", "n3", "standby", "n4", "pause")
                .forEach((node, former) ->
                        cluster.propose(
                                new Action.SetNodeSpec(
                                        world.id(node),
                                        cluster.node(world.id(node))
                                                .spec()
                                                .withLabel("belt.evacuated", former)
                                                .withAvailability(
                                                        node.equals("n4") ? ACTIVE : DRAIN),
                                        Action.ANY_VERSION)));
        StateMigration.run(cluster.store, cluster.log);
        cluster.lead();
        world.pass(1);
        assertThat(world.nodes.values()).allMatch(id -> cluster.node(id).spec().labels().isEmpty());
        assertThat(cluster.running(db)).isEmpty();

        world.ops.release(Set.copyOf(world.nodes.values()));
        assertThat(cluster.store.read(DrainChange::listOpen))
                .as("the drain that waits for the database")
                .hasSize(1);
        world.pass(1);
        assertThat(world.availabilities()).containsExactly(ACTIVE, PAUSE, DRAIN, ACTIVE);
        assertThat(cluster.store.read(DrainChange::listOpen)).isEmpty();
        assertThat(cluster.running(db)).hasSize(1);
    }
}
