package belt.control.update;

import static org.assertj.core.api.Assertions.assertThat;

import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.control.slot.ImagePreparer;
import belt.control.slot.ImagePreparer.Result;
import belt.model.Availability;
import belt.model.EndpointMode;
import belt.model.EndpointSpec;
import belt.model.FailureAction;
import belt.model.NodeId;
import belt.model.NodeVolumes;
import belt.model.Placement;
import belt.model.PortConfig;
import belt.model.Protocol;
import belt.model.PublishMode;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.Task;
import belt.model.UpdateOrder;
import belt.model.UpdateStatus;
import belt.model.UpdateStatus.State;
import belt.model.VolumeWriter;
import belt.model.VolumeWriters;
import belt.store.Action;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class PrefetchTest {
    private record Pull(NodeId node, CompletableFuture<Result> result) {}

    private final SteppedCluster cluster = new SteppedCluster();
    private final Deque<Pull> pulls = new ArrayDeque<>();
    private VolumeWriters writers = VolumeWriters.NONE;

    @BeforeEach
    void oneNode() {
        ImagePreparer images =
                (node, _, _) -> {
                    pulls.add(new Pull(node, new CompletableFuture<>()));
                    return pulls.getLast().result();
                };
        cluster.images =
                new WriterCheck(
                        images,
                        cluster.store,
                        nodes ->
                                Map.of(
                                        nodes.iterator().next(),
                                        NodeVolumes.NONE.withWriters(writers)),
                        Runnable::run);
        join();
        cluster.lead();
    }

    private NodeId join() {
        return cluster.join(
                        Specs.withRegistryImages(Specs.node("node" + (cluster.alive.size() + 1))))
                .id();
    }

    private void pass() {
        cluster.pass(Duration.ofMinutes(2));
    }

    private ServiceId create(ServiceSpec spec) {
        ServiceId id = cluster.create(spec);
        pass();
        return id;
    }

    private void update(ServiceId id) {
        cluster.update(
                id, cluster.service(id).spec().changeContainer(each -> each.image("hello:2")));
        pass();
    }

    private NodeId finishPull(Result result) {
        Pull pull = pulls.remove();
        pull.result().complete(result);
        pass();
        return pull.node();
    }

    private UpdateStatus status(ServiceId id) {
        return Objects.requireNonNull(cluster.service(id).updateStatus());
    }

    private void assertUpdatedOn(ServiceId id, NodeId... nodes) {
        assertThat(cluster.running(id))
                .allMatch(task -> task.specVersion() == cluster.service(id).specVersion())
                .map(Task::nodeId)
                .containsExactlyInAnyOrder(nodes);
        assertThat(status(id).state()).isEqualTo(State.COMPLETED);
    }

    static List<ServiceSpec> specs() {
        ServiceSpec web = Specs.replicated("web", 1);
        var hostPort =
                new EndpointSpec(
                        EndpointMode.VIP,
                        List.of(new PortConfig("", Protocol.TCP, 80, 80, PublishMode.HOST)));
        return List.of(
                web,
                Specs.withEndpoint(web, hostPort),
                Specs.withEndpoint(Specs.global("web"), hostPort),
                Specs.withTask(web, task -> Specs.reserving(task, Specs.resources(4, 8192))),
                Specs.withTask(
                        web,
                        task ->
                                Specs.placed(
                                        task, new Placement(List.of(), List.of(), 1, List.of()))),
                Specs.withEndpoint(Specs.mounting("web", Map.of(), List.of("data")), hostPort));
    }

    @ParameterizedTest
    @MethodSource("specs")
    void theOldTaskRunsUntilItsNodeHasTheImageAndIsReplacedThere(ServiceSpec spec) {
        ServiceId web = create(spec);
        List<Task> old = cluster.running(web);
        if (!spec.global()) {
            join();
        }
        update(web);
        assertThat(cluster.running(web)).hasSize(1).isEqualTo(old);
        assertUpdatedOn(web, finishPull(new Result.Ready()));
    }

    @Test
    void theImageGoesToTheClaimedVolumeAlthoughAnotherNodeIsIdle() {
        create(Specs.replicated("load", 3));
        ServiceId db = create(Specs.mounting("db", Map.of(), List.of("data")));
        NodeId home = cluster.alive.iterator().next();
        cluster.propose(new Action.ClaimVolume("data", home));
        join();
        update(db);
        assertThat(finishPull(new Result.Ready())).isEqualTo(home);
        assertUpdatedOn(db, home);
    }

    @Test
    void aParallelUpdateSpreadsTasksToNewNodes() {
        ServiceId web =
                create(
                        Specs.withUpdate(
                                Specs.replicated("web", 3),
                                Specs.update(0, UpdateOrder.STOP_FIRST, FailureAction.PAUSE)));
        join();
        join();
        update(web);
        assertThat(pulls).map(Pull::node).containsExactlyInAnyOrderElementsOf(cluster.alive);
        assertUpdatedOn(
                web,
                finishPull(new Result.Ready()),
                finishPull(new Result.Ready()),
                finishPull(new Result.Ready()));
    }

    @ParameterizedTest
    @CsvSource({"PAUSE, PAUSED", "CONTINUE, PAUSED", "ROLLBACK, ROLLBACK_COMPLETED"})
    void aFailedPullStopsNothing(FailureAction action, State end) {
        ServiceId web =
                create(
                        Specs.withUpdate(
                                Specs.replicated("web", 1),
                                Specs.update(1, UpdateOrder.STOP_FIRST, action)));
        List<Task> old = cluster.running(web);
        update(web);
        finishPull(new Result.Failed("denied"));
        assertThat(cluster.tasks(web)).isEqualTo(old);
        assertThat(status(web).state()).isEqualTo(end);
        assertThat(status(web).message()).endsWith("node1: denied");
        assertThat(pulls).isEmpty();
    }

    private ServiceId createDatabase(FailureAction action) {
        ServiceId db =
                create(
                        Specs.withUpdate(
                                Specs.mounting("db", Map.of(), List.of("data")),
                                Specs.update(1, UpdateOrder.STOP_FIRST, action)));
        cluster.propose(new Action.ClaimVolume("data", cluster.alive.iterator().next()));
        return db;
    }

    @ParameterizedTest
    @CsvSource({"PAUSE, PAUSED", "CONTINUE, PAUSED", "ROLLBACK, ROLLBACK_COMPLETED"})
    void aForeignWriterThatAppearsDuringThePullStopsNothing(FailureAction action, State end) {
        ServiceId db = createDatabase(action);
        List<Task> old = cluster.running(db);
        update(db);
        writers =
                new VolumeWriters(
                        List.of(new VolumeWriter("data", "shell", false, "", "")), List.of());
        finishPull(new Result.Ready());
        assertThat(cluster.tasks(db)).hasSize(1).isEqualTo(old);
        assertThat(status(db).state()).isEqualTo(end);
        assertThat(status(db).findObstacle())
                .contains("container shell on node1 is writing to volume data");

        writers = VolumeWriters.NONE;
        update(db);
        assertUpdatedOn(db, finishPull(new Result.Ready()));
    }

    @Test
    void writersThatTheNodeToleratesDoNotPauseTheUpdate() {
        ServiceId db = createDatabase(FailureAction.PAUSE);
        var own = new VolumeWriter("data", "db.1.a", true, "db", "");
        var earlier = new VolumeWriter("data", "backup", false, "", "");
        var removed = new VolumeWriter("data", "old_db.1.b", true, "old_db", "old");
        var elsewhere = new VolumeWriter("logs", "shell", false, "", "");
        writers =
                new VolumeWriters(List.of(own, earlier, removed, elsewhere), List.of(own, earlier));
        update(db);
        assertUpdatedOn(db, finishPull(new Result.Ready()));
    }

    @Test
    void anotherNodeIsPreparedIfTheChosenOneIsDrainedOrFails() {
        create(Specs.replicated("load", 3));
        ServiceId web = create(Specs.replicated("web", 1));
        Task old = cluster.running(web).getFirst();
        join();
        join();
        update(web);
        cluster.availability(pulls.element().node(), Availability.DRAIN);
        finishPull(new Result.Ready());
        finishPull(new Result.Failed("no space left on device"));
        assertThat(cluster.running(web)).containsExactly(old);
        assertThat(pulls.element().node()).isEqualTo(old.nodeId());
        assertUpdatedOn(web, finishPull(new Result.Ready()));
    }

    @Test
    void aLostSessionAndANewLeaderRepeatTheRequest() {
        ServiceId web = create(Specs.replicated("web", 1));
        List<Task> old = cluster.running(web);
        update(web);
        finishPull(new Result.Unanswered());
        cluster.stopLeading();
        pulls.remove();
        cluster.lead();
        pass();
        assertThat(cluster.running(web)).isEqualTo(old);
        assertUpdatedOn(web, finishPull(new Result.Ready()));
    }

    @Test
    void aSlotThatIsRemovedDuringThePullStaysRemoved() {
        ServiceId web = create(Specs.replicated("web", 1));
        update(web);
        cluster.scale(web, 0);
        finishPull(new Result.Ready());
        assertThat(cluster.running(web)).isEmpty();
    }

    @Test
    void aNewLeaderKeepsTheOldTaskWhileAStartFirstReplacementPulls() {
        ServiceId web = create(Specs.replicated("web", 1));
        List<Task> old = cluster.running(web);
        cluster.update(
                web,
                Specs.release(cluster.service(web).spec(), "hello:2", UpdateOrder.START_FIRST));
        cluster.step();
        cluster.step();
        cluster.stopLeading();
        cluster.lead();
        cluster.step();
        assertThat(cluster.tasks(web)).hasSize(2);
        assertThat(cluster.running(web)).isEqualTo(old);
    }
}
