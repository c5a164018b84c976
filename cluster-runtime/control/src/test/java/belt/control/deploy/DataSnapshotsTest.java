package belt.control.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import belt.api.VolumeMessage;
import belt.control.FakeClock;
import belt.control.Specs;
import belt.control.volume.VolumeReports;
import belt.core.StackLabel;
import belt.model.Deployment;
import belt.model.DiskOrder;
import belt.model.LocalVolume;
import belt.model.NodeVolumes;
import belt.model.ResourceType;
import belt.model.ServiceSpec;
import belt.model.SnapshotCopy;
import belt.model.StoredResource;
import belt.model.VolumeClaim;
import belt.model.VolumeIdentity;
import belt.model.deploy.DeploymentKind;
import belt.model.deploy.DeploymentState;
import belt.model.deploy.Expectation;
import belt.model.deploy.Expectation.Goal;
import belt.model.deploy.PendingSnapshot;
import belt.model.deploy.Report;
import belt.model.deploy.request.DeploymentStep;
import belt.model.state.DataSnapshot;
import belt.model.state.StackReleases;
import belt.pki.ClusterCa;
import belt.store.Action;
import belt.store.ChangeAuthor;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Deployments with a snapshot, against a node whose disk is in memory. `-Dsimulation.count=N` runs more seeds.
class DataSnapshotsTest {
    private static final ClusterCa CA = ClusterCa.create(new FakeClock());
    private static final VolumeIdentity IDENTITY = VolumeIdentity.create();

    private DeployingCluster shop = cluster();

    /// For each copy on the node, the image that the service had when it was made.
    private final Map<String, String> copies = new TreeMap<>();

    private boolean hasVolume = true;
    private boolean answers = true;
    private String error = "";

    private static DeployingCluster cluster() {
        var shop = new DeployingCluster(CA);
        shop.cluster.crashingImages.add("broken");
        shop.cluster.propose(
                new Action.PutClaim(
                        VolumeClaim.of("data", shop.cluster.node(shop.node)).withIdentity(IDENTITY),
                        0));
        shop.finish(
                shop.submit(
                        DeploymentKind.DEPLOYMENT,
                        List.of(new DeploymentStep.CreateService(service("db:0"))),
                        List.of()));
        return shop;
    }

    private static ServiceSpec service(String image) {
        return Specs.withImage(Specs.replicated("db", 1), image)
                .withLabels(Map.of(StackLabel.NAME, "shop"));
    }

    private String image() {
        return shop.find("db").orElseThrow().spec().image();
    }

    private String submit(String image) {
        return shop.submit(
                DeploymentKind.DEPLOYMENT,
                List.of(
                        new DeploymentStep.StoreReleases(
                                StackReleases.NONE
                                        .withDeployment(shop.nextId())
                                        .withFinished(false)),
                        new DeploymentStep.TakeSnapshot(List.of("data")),
                        new DeploymentStep.UpdateService(
                                shop.find("db").orElseThrow().id(), service(image)),
                        new DeploymentStep.FinishRelease(shop.nextId())),
                Expectation.of(List.of("db"), Goal.CONVERGED, true));
    }

    private VolumeMessage.VolumeClaims report(List<DiskOrder.Result> results) {
        var held =
                new NodeVolumes(
                        hasVolume
                                ? List.of(new LocalVolume("data", false, IDENTITY, false))
                                : List.of(),
                        List.of(),
                        List.of(),
                        null,
                        copies.keySet().stream()
                                .map(id ->
                                        new SnapshotCopy(
                                                id,
                                                Instant.EPOCH,
                                                Duration.ofMillis(120),
                                                100 << 20))
                                .toList());
        var reply =
                new VolumeReports(shop.cluster.store, shop.cluster.log)
                        .receive(shop.node, new VolumeMessage.VolumeReport(0, held, results));
        shop.cluster.log.commitAll();
        copies.keySet().retainAll(Objects.requireNonNull(reply.join().snapshots()).ids());
        return reply.join();
    }

    private void syncNode() {
        for (DiskOrder order : report(List.of()).orders()) {
            if (error.isEmpty()) {
                order.parts().forEach(part -> copies.putIfAbsent(part.copy(), image()));
            }
            if (answers) {
                report(List.of(new DiskOrder.Result(order.id(), error)));
            }
        }
    }

    private void pass(int rounds) {
        for (int round = 0; round < rounds; round++) {
            shop.pass(Duration.ofSeconds(1));
            syncNode();
        }
    }

    private DeploymentState finish(String id) {
        for (int round = 0; !shop.state(id).hasEnded(); round++) {
            assertThat(round).isLessThan(1_000);
            pass(1);
        }
        return shop.state(id);
    }

    private List<String> stored(ResourceType<?> kind) {
        return shop.cluster.store.read(
                view -> view.resources(kind).stream().map(StoredResource::name).sorted().toList());
    }

    @Test
    void oneSnapshotPrecedesTheStepAlsoIfTheLeaderIsKilledAtAnyTransaction() {
        for (int seed = 1; seed <= Integer.getInteger("simulation.count", 8); seed++) {
            var random = new Random(seed * 7919L);
            shop = cluster();
            copies.clear();
            shop.kills = () -> random.nextDouble() < 0.4;
            shop.commitsAnyway = random::nextBoolean;

            DeploymentState end = finish(submit("db:1"));

            assertThat(end.failure()).as("seed %d", seed).isNull();
            assertThat(end.traces().notices())
                    .containsExactly(
                            Report.Line.note(
                                    "snapshot of data on node1: 100MiB, paused for 120 ms"));
            assertThat(copies.values()).containsExactly("db:0");
            DataSnapshot snapshot =
                    shop.cluster
                            .store
                            .read(view -> view.find(DataSnapshot.KIND, "d2"))
                            .orElseThrow();
            assertThat(snapshot.volumes())
                    .extracting(DataSnapshot.Volume::copy)
                    .containsExactlyElementsOf(copies.keySet());
            assertThat(snapshot.settledBy()).isEqualTo("d2");
            assertThat(stored(PendingSnapshot.KIND)).isEmpty();
        }
    }

    private void assertStopped(String id, String reason) {
        assertThat(Objects.requireNonNull(finish(id).failure()).message()).contains(reason);
        syncNode();
        assertThat(image()).isEqualTo("db:0");
        assertThat(copies).isEmpty();
        assertThat(stored(PendingSnapshot.KIND)).isEmpty();
        assertThat(stored(DataSnapshot.KIND)).isEmpty();
    }

    @Test
    void aFailureStopsTheDeploymentBeforeTheStep() {
        error = "the disk is broken";

        assertStopped(submit("db:1"), "the disk is broken");
    }

    @Test
    void aCancellationWithdrawsTheOrder() {
        answers = false;
        String id = submit("db:1");
        pass(5);
        assertThat(copies).hasSize(1);

        shop.ops().cancel(id, "ada");

        assertStopped(id, "canceled");
    }

    @Test
    void theLossOfTheNodeStopsTheDeployment() {
        answers = false;
        String id = submit("db:1");
        pass(5);

        shop.cluster.down(shop.node);

        assertStopped(id, "node1 is down");
    }

    @Test
    void theLastSuccessAndTheFirstSnapshotSinceStay() {
        Stream.of("db:1", "db:2", "db:3").forEach(image -> finish(submit(image)));
        assertThat(stored(DataSnapshot.KIND)).containsExactly("d3", "d4");

        for (int failure = 0; failure < 4; failure++) {
            assertThat(finish(submit("broken")).failure()).isNotNull();
        }
        assertThat(stored(DataSnapshot.KIND)).containsExactly("d4", "d5", "d8");
        assertThat(copies.values()).containsExactlyInAnyOrder("db:2", "db:3", "broken");
    }

    @Test
    void aFailureThatOnlyTheClientSeesIsNoSuccess() {
        finish(submit("db:1"));
        String id = submit("db:2");
        finish(id);

        shop.ops()
                .recordFailure(
                        new ChangeAuthor("ada", "belt deploy", new Deployment("shop", id, false)));
        finish(submit("db:3"));

        assertThat(stored(DataSnapshot.KIND)).containsExactly("d2", "d3", "d4");
    }

    @Test
    void aSnapshotEndsWithItsCopyOrItsVolume() {
        finish(submit("db:1"));
        finish(submit("db:2"));

        copies.values().remove("db:0");
        syncNode();
        assertThat(stored(DataSnapshot.KIND)).containsExactly("d3");

        shop.cluster.propose(new Action.RemoveClaim("data", Action.ANY_VERSION));
        syncNode();
        assertThat(copies).as("a released claim deletes no data").hasSize(1);

        hasVolume = false;
        shop.cluster.propose(new Action.ClaimVolume("data", shop.node));
        syncNode();
        assertThat(stored(DataSnapshot.KIND)).isEmpty();
        assertThat(copies).isEmpty();
    }
}
