package belt.control.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import belt.control.FakeClock;
import belt.control.Specs;
import belt.core.StackLabel;
import belt.model.Node;
import belt.model.Service;
import belt.model.ServiceSpec;
import belt.model.StoredResource;
import belt.model.VolumeClaim;
import belt.model.VolumeIdentity;
import belt.model.backup.VolumeHandover;
import belt.model.backup.VolumeHandover.State;
import belt.model.deploy.DeploymentKind;
import belt.model.deploy.DeploymentState;
import belt.model.deploy.Failure;
import belt.model.deploy.request.DeploymentStep;
import belt.model.deploy.request.DeploymentStep.ReturnData;
import belt.model.state.DataSnapshot;
import belt.model.state.Release;
import belt.model.state.ReleaseLog;
import belt.model.state.StackReleases;
import belt.pki.ClusterCa;
import belt.store.Action;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A rollback returns two volumes on two nodes. The test decides their handovers. `-Dsimulation.count=N` runs more seeds.
class DataReturnTest {
    private static final ClusterCa CA = ClusterCa.create(new FakeClock());
    private static final List<String> VOLUMES = List.of("db", "files");

    private DeployingCluster shop = cluster();
    private final List<String> returned = new ArrayList<>();

    private static DeployingCluster cluster() {
        var shop = new DeployingCluster(CA);
        List<Node> nodes =
                Stream.of("node2", "node3")
                        .map(name -> shop.cluster.join(Specs.withHandovers(Specs.node(name))))
                        .toList();
        shop.finish(
                shop.submit(
                        DeploymentKind.DEPLOYMENT,
                        List.of(
                                new DeploymentStep.StoreReleases(
                                        new StackReleases(
                                                        List.of(
                                                                Release.of(List.of()),
                                                                Release.of(List.of())),
                                                        "d1",
                                                        false,
                                                        List.of(),
                                                        List.of(),
                                                        List.of())
                                                .numbered(false)),
                                new DeploymentStep.CreateService(web("app:2"))),
                        List.of()));
        var volumes = new ArrayList<DataSnapshot.Volume>();
        for (String volume : VOLUMES) {
            Node node = nodes.get(volumes.size());
            VolumeIdentity identity = VolumeIdentity.create();
            shop.cluster.propose(
                    new Action.PutClaim(VolumeClaim.of(volume, node).withIdentity(identity), 0));
            volumes.add(
                    new DataSnapshot.Volume(
                            volume,
                            node.id(),
                            node.description().hostname(),
                            identity,
                            1,
                            "copy-of-" + volume,
                            false));
        }
        shop.cluster.propose(
                new Action.PutResource(
                        DataSnapshot.KIND.encode(
                                "d1",
                                new DataSnapshot(
                                        "shop", 1, Instant.EPOCH, Duration.ZERO, volumes, "")),
                        0));
        return shop;
    }

    private static ServiceSpec web(String image) {
        return Specs.withImage(Specs.replicated("web", 2), image)
                .withLabels(Map.of(StackLabel.NAME, "shop"));
    }

    private Service web() {
        return shop.find("web").orElseThrow();
    }

    private String rollBack(List<String> volumes) {
        return shop.submit(
                DeploymentKind.ROLLBACK,
                List.of(
                        new DeploymentStep.KeepCreated(),
                        new ReturnData(
                                1,
                                3,
                                volumes.stream()
                                        .map(volume -> new ReturnData.Part("d1", volume))
                                        .toList(),
                                true),
                        new DeploymentStep.UpdateService(web().id(), web("app:1"))),
                List.of());
    }

    /// @param decision gives the next state of an undecided handover
    private DeploymentState finish(String id, Function<VolumeHandover, State> decision) {
        for (int round = 0; !shop.state(id).hasEnded(); round++) {
            assertThat(round).isLessThan(1_000);
            shop.pass(Duration.ofSeconds(1));
            for (StoredResource stored :
                    shop.cluster.store.read(
                            view -> List.copyOf(view.resources(VolumeHandover.KIND)))) {
                VolumeHandover handover = VolumeHandover.KIND.decode(stored);
                if (handover.isUndecided()) {
                    assertThat(shop.cluster.tasks(web().id()))
                            .allMatch(task -> task.state().terminal());
                    State next = decision.apply(handover);
                    if (next == State.COMMITTED || next == State.ACTIVATING) {
                        handover.parts().forEach(part -> returned.add(part.retained()));
                    }
                    shop.cluster.propose(
                            new Action.PutResource(
                                    VolumeHandover.KIND.encode(
                                            stored.name(), handover.withState(next)),
                                    stored.meta().version()));
                }
            }
        }
        shop.pass(Duration.ofSeconds(10));
        return shop.state(id);
    }

    private StackReleases releases() {
        return shop.cluster.store.read(view -> new Releases(view, "shop").find()).orElseThrow();
    }

    private ReleaseLog.Data logged() {
        return releases().log().find(3).orElseThrow().data();
    }

    private void assertRuns(String image) {
        assertThat(web().spec().image()).isEqualTo(image);
        assertThat(shop.cluster.running(web().id())).hasSize(2);
    }

    @Test
    void eachVolumeReturnsOnceAlsoIfTheLeaderIsKilledAtAnyTransaction() {
        for (int seed = 1; seed <= Integer.getInteger("simulation.count", 8); seed++) {
            var random = new Random(seed * 7919L);
            shop = cluster();
            returned.clear();
            shop.kills = () -> random.nextDouble() < 0.4;
            shop.commitsAnyway = random::nextBoolean;

            assertThat(finish(rollBack(VOLUMES), _ -> State.COMMITTED).failure())
                    .as("seed %d", seed)
                    .isNull();
            assertThat(returned).containsExactly("copy-of-db", "copy-of-files");
            assertThat(logged().returnedTo()).isEqualTo(1);
            assertRuns("app:1");
        }
    }

    @Test
    void theServicesStartAgainIfNoVolumeHasChanged() {
        assertThat(finish(rollBack(VOLUMES), _ -> State.FAILED).failure())
                .extracting(Failure::aftermath)
                .isEqualTo("no data was changed");
        assertThat(releases().finished()).isTrue();
        assertThat(releases().earlier()).extracting(Release::number).containsExactly(1L, 2L);

        assertRuns("app:2");
    }

    @Test
    void theyStayStoppedBetweenTheVolumesUntilTheRollbackIsRepeated() {
        DeploymentState end =
                finish(
                        rollBack(VOLUMES),
                        handover ->
                                handover.volumes().contains("db") ? State.COMMITTED : State.FAILED);

        assertThat(end.failure())
                .extracting(Failure::remedy)
                .isEqualTo("belt stack rollback --to 1 --with-data shop");
        assertThat(shop.cluster.running(web().id())).isEmpty();
        assertThat(logged().returned()).containsExactly("db");
        assertThat(logged().returnedTo()).isZero();
        assertThat(releases().finished()).isFalse();
        assertThat(releases().earlier()).extracting(Release::number).containsExactly(1L);

        assertThat(finish(rollBack(List.of("files")), _ -> State.COMMITTED).failure()).isNull();
        assertThat(logged().returnedTo()).isEqualTo(1);
        assertRuns("app:1");
    }

    @Test
    void aCancellationCancelsTheHandover() {
        String id = rollBack(VOLUMES);
        finish(
                id,
                handover -> {
                    shop.ops().cancel(id, "ada");
                    return handover.cause() == VolumeHandover.Cause.CANCELED
                            ? State.FAILED
                            : handover.state();
                });

        assertRuns("app:2");
    }

    @Test
    void aCancellationThatComesTooLateStartsNothing() {
        String id = rollBack(VOLUMES);
        finish(
                id,
                _ -> {
                    shop.ops().cancel(id, "ada");
                    return State.ACTIVATING;
                });

        assertThat(logged().returned()).containsExactly("db");
        assertThat(shop.cluster.running(web().id())).isEmpty();
    }

    @Test
    void nothingStopsIfAVolumeCannotReturn() {
        shop.cluster.propose(new Action.RemoveClaim("files", Action.ANY_VERSION));
        long version = web().meta().version();

        assertThat(finish(rollBack(VOLUMES), _ -> State.COMMITTED).failure())
                .extracting(Failure::remedy)
                .isEqualTo("belt volume move files node3");
        assertThat(returned).isEmpty();
        assertThat(web().meta().version()).isEqualTo(version);
    }
}
