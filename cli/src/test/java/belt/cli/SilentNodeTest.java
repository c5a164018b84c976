package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.ClientProblem;
import belt.core.BeltException;
import belt.daemon.testkit.TestNode;
import belt.model.ComposeContainer;
import belt.model.LocalVolume;
import belt.model.NodeId;
import belt.model.NodeVolumes;
import belt.model.VolumeWriters;
import belt.model.state.OpenAdoption;
import belt.store.Action;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Commands that need to know what is on a node, while that node does not answer and is not yet down.
@Tag("slow")
class SilentNodeTest {
    private static final String UP = "compose up -d --pull never";
    private static final NodeVolumes DATA =
            new NodeVolumes(List.of(new LocalVolume("shop_data", false, null, false)), List.of());
    private static final ComposeContainer DATABASE =
            new ComposeContainer(
                    "db",
                    "shop-db-1",
                    "shop",
                    "db",
                    1,
                    "db:1",
                    "sha256:" + "1".repeat(64),
                    "running",
                    List.of(new ComposeContainer.Data("shop_data", "/data", true)),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    Map.of());

    @AutoClose private HostedCluster cluster;
    private TestNode server;
    private volatile NodeVolumes disk = NodeVolumes.NONE;
    private volatile boolean engineFails;

    @BeforeEach
    void start() throws Exception {
        cluster = HostedCluster.start(2, "swarm join node1 node2");
        Files.writeString(
                cluster.folder().resolve("compose.yaml"),
                """
                name: shop
                services: {db: {image: "db:1", volumes: ["data:/data"]}}
                volumes: {data: {}}
                """);
        server = cluster.hosts().nodes().node("node2");
        server.stop();
        server.machine().holding(this::readDisk);
        server.start();
        awaitReport(NodeVolumes.NONE);
    }

    private NodeVolumes readDisk() {
        if (engineFails) {
            throw new BeltException.Unreachable(ClientProblem.UNREACHABLE, "the engine is busy");
        }
        return disk;
    }

    private void awaitReport(NodeVolumes expected) {
        String id = cluster.node("node2").id();
        cluster.await(
                "the node answers and has reported its disk",
                () ->
                        !cluster.api().volumes().survey(List.of(id)).isEmpty()
                                && expected.equals(cluster.api().volumes().reported().get(id)));
    }

    /// Kills the node's daemon, and runs the action after the node has missed several surveys.
    private void silenceUntil(Runnable action) {
        server.kill();
        var surveys = new AtomicInteger();
        cluster.hosts()
                .observe(request -> {
                    if (request.endsWith("/node-volumes/live") && surveys.incrementAndGet() == 5) {
                        action.run();
                    }
                });
    }

    private void declareDown() {
        Action down =
                new Action.SetNodeDown(
                        new NodeId(cluster.node("node2").id()), true, "heartbeat failure");
        cluster.hosts().nodes().leader().manager().raft().propose(List.of(down)).join();
    }

    @Test
    void findsAProjectThatIsNewerThanTheLastReport() {
        silenceUntil(server::start);
        disk =
                DATA.withWriters(
                        new VolumeWriters(List.of(), List.of(), List.of(DATABASE), List.of()));

        assertThat(cluster.belt(UP + " --plan").out).contains("keeps image db:1", "node2");
    }

    @Test
    void findsAVolumeToDeleteThatIsNewerThanTheLastReport() {
        silenceUntil(server::start);
        disk = DATA;

        assertThat(cluster.belt("compose down -v --plan").out).contains("volume shop_data");
    }

    @Test
    void deploysOnceANodeWithoutDataIsDown() {
        silenceUntil(this::declareDown);

        cluster.belt(UP);

        assertThat(cluster.tasks().values()).containsExactly("node1");
    }

    @Test
    void deploysNothingIfANodeWithDataGoesDown() {
        disk = DATA;
        awaitReport(DATA);
        silenceUntil(this::declareDown);

        assertThat(cluster.belt(7, UP).err).contains("is down and has data in shop_data");
        assertThat(cluster.api().services().list()).isEmpty();
    }

    @Test
    void deploysNothingIfANodeGoesDownBeforeItsFirstReport() {
        silenceUntil(this::declareDown);
        Action forget =
                new Action.RemoveResource(
                        NodeVolumes.KIND.name(), cluster.node("node2").id(), Action.ANY_VERSION);
        cluster.hosts().nodes().leader().manager().raft().propose(List.of(forget)).join();

        assertThat(cluster.belt(7, UP).err).contains("is down and has never reported its data");
        assertThat(cluster.api().services().list()).isEmpty();
    }

    @Test
    void doesNotUndoAnAdoptionWhoseOldContainersAreGone() {
        leaveAdoptionUnfinished();
        silenceUntil(server::start);

        assertThat(cluster.belt(10, "compose down").err).contains("were removed");
        assertThat(cluster.api().services().list()).hasSize(1);
    }

    @Test
    void doesNotUndoAnAdoptionIfItsNodeGoesDown() {
        OpenAdoption open = leaveAdoptionUnfinished();
        silenceUntil(this::declareDown);

        assertThat(cluster.belt(7, "compose down").err).contains("node node2 is not responding");
        assertThat(cluster.api().services().list()).hasSize(1);
        assertThat(cluster.api().resources().find(OpenAdoption.KIND, "shop")).contains(open);
    }

    private OpenAdoption leaveAdoptionUnfinished() {
        cluster.belt(UP);
        var open =
                new OpenAdoption(
                        cluster.node("node2").id(), "killed", List.of(), List.of(), false, true);
        cluster.hosts().nodes().node("node1").store(OpenAdoption.KIND, "shop", open);
        return open;
    }

    @Test
    @Tag("full")
    void deploysWithoutTheAnswerOfAReadyNodeThatHasReportedNoData() {
        engineFails = true;

        assertThat(cluster.belt(UP + " --plan").err).contains("using its last report");
    }

    @Test
    @Tag("full")
    void deploysNothingIfAReadyNodeWithDataNeverAnswers() {
        disk = DATA;
        awaitReport(DATA);
        engineFails = true;

        assertThat(cluster.belt(7, UP + " --timeout 25s").err)
                .contains("node node2 is not responding");
        assertThat(cluster.api().services().list()).isEmpty();
    }
}
