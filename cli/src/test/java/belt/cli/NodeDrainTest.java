package belt.cli;

import static belt.cli.Interruption.CTRL_C;
import static belt.cli.Interruption.KILL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.cli.hosts.ChangeGate.Change;
import belt.daemon.testkit.FakeTask;
import belt.daemon.testkit.FakeTasks;
import belt.model.Availability;
import belt.model.state.OperationRecord;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// `belt node drain` in a real cluster.
@ExtendWith(SharedCluster.Resolver.class)
class NodeDrainTest {
    private static final Change REQUEST = new Change("POST /belt/v1/drains", 1);

    /// Starts a drain in the background, and returns when the leader has drained the first node.
    private static CompletableFuture<Integer> startDrain(
            HostedCluster cluster, BeltRun operator, List<String> nodes) {
        var exit = new CompletableFuture<Integer>();
        Thread.ofVirtual()
                .start(() ->
                        exit.complete(
                                operator.run(
                                        HostedCluster.words(
                                                "node drain " + String.join(" ", nodes)))));
        cluster.await(
                "the drain",
                () -> cluster.node(nodes.getFirst()).availability() == Availability.DRAIN);
        return exit;
    }

    private static FakeTasks.Rule hangStarts(HostedCluster cluster) {
        return cluster.hosts()
                .nodes()
                .tasks()
                .hang(FakeTasks.Step.START, FakeTask.ofService("web"));
    }

    private static String runningDrain(HostedCluster cluster) {
        List<String> running =
                cluster.belt("op ls -o 'template={{state}} {{id}} {{command}}'")
                        .out
                        .lines()
                        .filter(line -> line.startsWith("running "))
                        .toList();
        assertThat(running).singleElement().asString().contains(" drain/", "belt node drain");
        return running.getFirst().split(" ", -1)[1];
    }

    @Test
    void theLeaderFinishesADrainWhoseBeltIsGone(SharedCluster shared) throws Throwable {
        shared.use(cluster -> {
            cluster.deploy("");
            List<String> workers = cluster.workers();
            String names = String.join(" ", workers);
            FakeTasks.Rule hanging = hangStarts(cluster);
            KILL.interrupt(cluster, "node drain " + names, REQUEST, () -> {});

            String id = runningDrain(cluster);
            hanging.lift();
            cluster.belt("op attach " + id);

            assertThat(cluster.tasks().values()).hasSize(5).doesNotContainAnyElementsOf(workers);
            for (String worker : workers) {
                assertThat(cluster.node(worker).availability()).isEqualTo(Availability.DRAIN);
                assertThat(cluster.host(worker).tasks()).isZero();
                cluster.belt("node update --availability active " + worker);
            }
            cluster.assertWhole();
        });
    }

    @Test
    void ctrlCGivesTheAvailabilityBack(SharedCluster shared) throws Throwable {
        shared.use(cluster -> {
            cluster.deploy("");
            String worker = cluster.workers().getFirst();
            cluster.belt("node update --availability pause " + worker);
            FakeTasks.Rule hanging = hangStarts(cluster);
            String again = CTRL_C.cut(cluster, "node drain " + worker, REQUEST);
            assertThat(cluster.node(worker).availability()).isEqualTo(Availability.PAUSE);
            hanging.lift();

            cluster.belt(again);
            cluster.await("the tasks", () -> cluster.tasks().size() == 5);
            assertThat(cluster.tasks().values()).doesNotContain(worker);
            cluster.belt("node update --availability active " + worker);
            cluster.assertWhole();
        });
    }

    @Test
    void anotherOperatorCancelsARunningDrainButCannotUndoIt(SharedCluster shared) throws Throwable {
        shared.use(cluster -> {
            cluster.deploy("");
            FakeTasks.Rule hanging = hangStarts(cluster);
            BeltRun first = cluster.operator();
            CompletableFuture<Integer> exit = startDrain(cluster, first, cluster.workers());
            assertThat(cluster.belt(10, "undo").err).contains("[history.in-progress]");

            cluster.belt("op cancel " + runningDrain(cluster));
            assertThat(exit.get()).isEqualTo(1);
            assertThat(first.err).contains("the drain was cancelled by ");
            hanging.lift();
            cluster.assertWhole();
        });
    }

    @Test
    void aRequestWhoseResponseIsLostIsRepeated(SharedCluster shared) throws Throwable {
        shared.use(cluster -> {
            String worker = cluster.workers().getFirst();
            int drains = cluster.api().drains().list().size();
            cluster.gate().loseResponse(REQUEST.what());
            cluster.belt("node drain " + worker);

            assertThat(cluster.api().drains().list()).hasSize(drains + 1);
            cluster.belt("node update --availability active " + worker);
            cluster.assertWhole();
        });
    }

    @Test
    void resumingADrainWithoutVolumesToMoveFinishesItsRecord(SharedCluster shared)
            throws Throwable {
        shared.use(cluster -> {
            String worker = cluster.workers().getFirst();
            Instant now = Instant.now();
            cluster.api()
                    .resources()
                    .put(
                            OperationRecord.KIND,
                            "900",
                            new OperationRecord(
                                    OperationRecord.State.INTERRUPTED,
                                    "ada@laptop",
                                    "belt node drain " + worker,
                                    now,
                                    now,
                                    ""));
            cluster.belt("op attach 900");

            cluster.belt("node update --availability active " + worker);
            cluster.assertWhole();
        });
    }

    @Test
    void aFinishedDrainIsUndone(SharedCluster shared) throws Throwable {
        shared.use(cluster -> {
            String worker = cluster.workers().getFirst();
            cluster.belt("node drain " + worker);
            assertThat(cluster.node(worker).availability()).isEqualTo(Availability.DRAIN);
            cluster.belt("undo");
            cluster.assertWhole();
        });
    }

    @Test
    void theDrainOfAnOlderCliIsRefused(SharedCluster shared) throws Throwable {
        shared.use(cluster -> {
            assertThatThrownBy(() ->
                            cluster.api()
                                    .nodes()
                                    .change(
                                            cluster.workers().getFirst(),
                                            spec ->
                                                    spec.withLabel("belt.evacuated", "active")
                                                            .withAvailability(Availability.DRAIN)))
                    .hasMessageContaining("upgrade the belt CLI");
            cluster.assertWhole();
        });
    }

    @Tag("full")
    @Test
    void tasksWhosePlaceGoesMeanwhileComeBack(SharedCluster shared) throws Throwable {
        shared.use(cluster -> {
            String worker = cluster.workers().getFirst();
            String other = cluster.workers().getLast();
            cluster.deploy("--constraint node.role==worker");
            cluster.gate().reset();
            cluster.gate()
                    .at(
                            REQUEST,
                            () ->
                                    cluster.api()
                                            .nodes()
                                            .change(
                                                    other,
                                                    spec ->
                                                            spec.withAvailability(
                                                                    Availability.PAUSE)));

            assertThat(cluster.belt(10, "node drain " + worker).err)
                    .contains(
                            "tasks of web cannot run elsewhere",
                            "previous availability was restored");

            cluster.await("the tasks", () -> cluster.tasks().size() == 5);
            cluster.belt("service rm web");
            cluster.belt("node update --availability active " + other);
            cluster.assertWhole();
        });
    }
}
