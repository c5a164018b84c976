package belt.control.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.api.VolumeMessage;
import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.control.ops.ClaimOps;
import belt.control.ops.ServiceOps;
import belt.control.volume.BindVolumes;
import belt.control.volume.VolumeReports;
import belt.core.ClaimLabel;
import belt.model.Availability;
import belt.model.BindStatus;
import belt.model.ClaimChange;
import belt.model.ContainerStatus;
import belt.model.LocalVolume;
import belt.model.NodeId;
import belt.model.NodeVolumes;
import belt.model.ProjectMount;
import belt.model.ServiceId;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.model.Task;
import belt.model.TaskState;
import belt.model.UpdateOrder;
import belt.model.VolumeClaim;
import belt.model.VolumeIdentity;
import belt.store.Action;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VolumePlacementTest {
    private static final Map<String, String> CLAIM = Map.of(ClaimLabel.NAME, "data");

    private final SteppedCluster cluster = new SteppedCluster();
    private final ServiceOps services =
            new ServiceOps(cluster.store, cluster.log, (_, _, _) -> List.of(), cluster.clock);
    private final ClaimOps claims = new ClaimOps(cluster.store, cluster.log);
    private final List<NodeId> nodes = new ArrayList<>();

    @BeforeEach
    void threeNodes() {
        for (int i = 1; i <= 3; i++) {
            nodes.add(cluster.join(Specs.node("node" + i)).id());
        }
        cluster.lead();
    }

    private static ServiceSpec spec(String name, Map<String, String> labels) {
        return Specs.mounting(name, labels, List.of("data"));
    }

    private void update(ServiceId id, ServiceSpec spec) {
        services.update(id, cluster.service(id).meta().version(), spec);
    }

    private List<NodeId> places(ServiceId service) {
        cluster.pass(Duration.ofSeconds(20));
        return cluster.running(service).stream()
                .map(task -> Objects.requireNonNull(task.nodeId()))
                .toList();
    }

    private void reportData(NodeId node) {
        report(node, new LocalVolume("data", false, null, false));
    }

    private void report(NodeId node, LocalVolume... volumes) {
        var held = new NodeVolumes(List.of(volumes), List.of());
        new VolumeReports(cluster.store, cluster.log)
                .receive(node, new VolumeMessage.VolumeReport(1, held))
                .join();
    }

    private Optional<VolumeClaim> claim() {
        return cluster.store.read(view -> view.claim("data"));
    }

    private List<String> errors(ServiceId service) {
        return cluster.tasks(service).stream().map(task -> task.status().error()).toList();
    }

    @Test
    void anUnclaimedVolumeKeepsItsNodeThroughUpdatesAndCrashesButFailsOver() {
        ServiceSpec spec =
                Specs.withTask(
                        spec("db", Map.of()),
                        task ->
                                Specs.reserving(
                                        task,
                                        cluster.node(nodes.getFirst()).description().resources()));
        ServiceId db = services.create(spec);
        List<NodeId> home = places(db);
        cluster.crashingImages.add("broken");
        update(db, Specs.release(spec, "broken", UpdateOrder.STOP_FIRST));
        cluster.pass(Duration.ofMinutes(2));
        for (int round = 0; round < 3; round++) {
            update(db, Specs.release(spec, "v" + round, UpdateOrder.STOP_FIRST));
            assertThat(places(db)).hasSize(1).isEqualTo(home);
        }
        cluster.down(home.getFirst());
        assertThat(places(db)).hasSize(1).isNotEqualTo(home);
    }

    private static LocalVolume bind(boolean seedOnly, boolean unchanged) {
        return new LocalVolume(
                "data",
                false,
                null,
                false,
                List.of(),
                new BindStatus(seedOnly, unchanged, true, List.of()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBoundFileFailsOverOnlyIfNoContainerChangedIt(boolean unchanged) {
        ServiceId web = services.create(spec("web", CLAIM));
        NodeId home = places(web).getFirst();
        report(home, bind(false, unchanged));
        cluster.down(home);

        assertThat(places(web)).containsExactly(claim().orElseThrow().node());
        assertThat(claim().orElseThrow().node().equals(home)).isNotEqualTo(unchanged);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBoundFileStaysIfItsServiceCannotShipItAgain(boolean seedOnly) {
        var mount = new ProjectMount("data", seedOnly ? "seed" : "", seedOnly);
        ServiceId web = services.create(spec("web", CLAIM));
        NodeId home = places(web).getFirst();
        services.create(
                spec("other", CLAIM)
                        .changeContainer(container -> container.projectMounts(List.of(mount))));
        report(home, bind(false, true));
        cluster.down(home);

        assertThat(places(web)).containsExactly(home);
    }

    @Test
    void aBoundFileStaysWithTheDataOfAnotherServiceThatMountsIt() {
        ServiceId web = services.create(spec("web", CLAIM));
        NodeId home = places(web).getFirst();
        places(
                services.create(
                        Specs.mounting(
                                "db",
                                Map.of(ClaimLabel.NAME, "data,rows"),
                                List.of("data", "rows"))));
        report(home, bind(false, true));
        cluster.down(home);

        assertThat(places(web)).containsExactly(home);
    }

    @Test
    void aSeedIsDroppedOnceItHasFilledItsVolume() {
        ServiceSpec db =
                spec("db", CLAIM)
                        .changeContainer(container ->
                                container.projectMounts(
                                        List.of(new ProjectMount("data", "seed", true))));
        cluster.propose(new Action.ClaimVolume("data", nodes.getFirst()));
        reportData(nodes.getFirst());
        assertThat(
                        cluster.store
                                .read(view -> BindVolumes.withoutUsedSeeds(view, db))
                                .container()
                                .images())
                .contains("seed");

        report(nodes.getFirst(), bind(true, false));
        assertThat(
                        cluster.store
                                .read(view -> BindVolumes.withoutUsedSeeds(view, db))
                                .container()
                                .images())
                .doesNotContain("seed");
    }

    @Test
    void replicasWithACacheSpread() {
        reportData(nodes.getFirst());
        assertThat(
                        places(
                                services.create(
                                        spec("web", Map.of())
                                                .withMode(new ServiceMode.Replicated(3)))))
                .containsExactlyInAnyOrderElementsOf(nodes);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNewServiceGoesToTheOnlyCopy(boolean claiming) {
        reportData(nodes.get(1));
        assertThat(places(services.create(spec("db", claiming ? CLAIM : Map.of()))))
                .containsExactly(nodes.get(1));
    }

    @Test
    void aStoredClaimBindsAServiceWithoutTheLabel() {
        cluster.propose(new Action.ClaimVolume("data", nodes.get(1)));
        ServiceId db = services.create(spec("db", Map.of()));
        assertThat(places(db)).containsExactly(nodes.get(1));
        cluster.availability(nodes.get(1), Availability.DRAIN);
        assertThat(places(db)).isEmpty();
    }

    @Test
    void aLateClaimWithTwoCopiesIsRefusedUntilOneIsChosen() {
        ServiceId web = services.create(spec("web", Map.of()));
        ServiceId jobs = services.create(spec("jobs", Map.of()));
        NodeId chosen = places(web).getFirst();
        assertThatThrownBy(() -> update(jobs, spec("jobs", CLAIM)))
                .hasMessageContaining("belt volume move --no-copy data NODE");
        claims.put(List.of(new ClaimChange("data", 0, chosen, null, true)));
        update(jobs, spec("jobs", CLAIM));
        assertThat(places(jobs)).containsExactly(chosen);
    }

    @Test
    void anOldClaimDoesNotPullAServiceBackToTheCopyThatItHasLeft() {
        reportData(nodes.get(1));
        ServiceId db = services.create(spec("db", Map.of()));
        places(db);

        cluster.propose(new Action.ClaimVolume("data", nodes.get(0)));
        reportData(nodes.get(0));
        assertThat(claim().orElseThrow().identity()).isNull();
        assertThat(places(db)).containsExactly(nodes.get(1));
        long task = cluster.running(db).getFirst().number();
        cluster.propose(
                new Action.ReportTasks(
                        List.of(
                                new Action.TaskReport(
                                        task,
                                        TaskState.FAILED,
                                        cluster.clock.instant(),
                                        "",
                                        "crashed",
                                        new ContainerStatus("c1", 0, 1),
                                        List.of()))));
        assertThat(places(db)).isEmpty();
        assertThat(errors(db)).anyMatch(text -> text.contains("latest data may be on node2"));
    }

    @Test
    void theLastLabelReleasesAClaimButARollbackDoesNot() {
        ServiceId web = services.create(spec("web", Map.of()));
        places(web);
        update(web, spec("web", CLAIM));
        services.rollback(web, cluster.service(web).meta().version());
        assertThat(claim()).isPresent();
        update(web, spec("web", CLAIM));
        ServiceId jobs = services.create(spec("jobs", CLAIM));
        update(web, spec("web", Map.of()));
        assertThat(claim()).isPresent();
        update(jobs, spec("jobs", Map.of()));
        assertThat(claim()).isEmpty();
    }

    @Test
    void aVolumeThatWasGivenUpWithItsNodeStartsOverElsewhere() {
        cluster.propose(new Action.ClaimVolume("data", nodes.get(0)));
        reportData(nodes.get(0));
        cluster.down(nodes.get(0));
        claims.remove("data", claim().orElseThrow().meta().version());
        assertThat(places(services.create(spec("db", CLAIM)))).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"START_FIRST,none,READY", "STOP_FIRST,none,READY", "START_FIRST,data,RUNNING"})
    void aReplacementWaitsHoweverLongTheStopTakes(
            UpdateOrder order, String overlap, TaskState expected) {
        ServiceSpec spec = spec("db", Map.of(ClaimLabel.NAME, "data", ClaimLabel.OVERLAP, overlap));
        ServiceId db = services.create(spec);
        NodeId node = places(db).getFirst();
        cluster.alive.remove(node);
        update(db, Specs.release(spec, "v2", order));
        cluster.pass(Duration.ofHours(1));
        assertThat(
                        Collections.max(cluster.tasks(db), Comparator.comparingLong(Task::number))
                                .desired())
                .isEqualTo(expected);
        cluster.alive.add(node);
        assertThat(places(db)).containsExactly(node);
    }

    @Test
    void aRestoredClaimDoesNotStartTasksWhileAnotherDataSetHasReplacedIt() {
        claims.put(
                List.of(new ClaimChange("data", 0, nodes.get(0), VolumeIdentity.create(), false)));
        VolumeClaim backedUp = claim().orElseThrow();
        claims.put(
                List.of(
                        new ClaimChange(
                                "data", backedUp.meta().version(), nodes.get(1), null, true)));
        report(
                nodes.get(1),
                new LocalVolume("data", false, claim().orElseThrow().identity(), false));
        cluster.propose(new Action.PutClaim(backedUp, Action.ANY_VERSION));
        ServiceId db = services.create(spec("db", CLAIM));
        assertThat(places(db)).isEmpty();
        assertThat(errors(db)).anyMatch(text -> text.contains("--no-copy data node2"));
    }

    @Test
    void aVolumeThatIsNotOnTheNodesDiskDoesNotHoldATask() {
        nodes.forEach(this::report);
        ServiceId db = services.create(spec("db", Map.of()));
        NodeId first = places(db).getFirst();
        cluster.availability(first, Availability.PAUSE);
        update(db, Specs.release(spec("db", Map.of()), "v2", UpdateOrder.STOP_FIRST));
        assertThat(places(db)).hasSize(1).doesNotContain(first);
    }

    @Test
    void aClaimFollowsAMachineThatReturnsWithAnotherId() {
        var copy = new LocalVolume("data", false, VolumeIdentity.create(), false);
        claims.put(List.of(new ClaimChange("data", 0, nodes.get(0), copy.identity(), false)));
        ServiceId db = services.create(spec("db", CLAIM));
        cluster.propose(new Action.RemoveNode(nodes.get(0)));
        NodeId returned = cluster.join(Specs.node("node1")).id();
        report(returned, new LocalVolume("data", false, null, false));
        assertThat(places(db)).isEmpty();
        report(returned, copy);
        assertThat(places(db)).containsExactly(returned);
    }
}
