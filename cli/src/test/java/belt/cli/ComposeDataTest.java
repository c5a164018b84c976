package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.fake.ServedCluster;
import belt.client.ClaimSummary;
import belt.core.ClaimLabel;
import belt.daemon.testkit.FakeMachine;
import belt.daemon.testkit.FakeTask;
import belt.daemon.testkit.FakeTasks;
import belt.daemon.testkit.TestCluster;
import belt.model.ServiceSpec;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What becomes of a project's data, in a cluster whose nodes store images.
@Tag("slow")
class ComposeDataTest {
    @TempDir private Path folder;
    private ServedWorld world;
    private TestCluster cluster;

    @BeforeEach
    void begin() {
        world =
                ServedWorld.in(
                        folder, 2, ServedCluster.settings().machines(FakeMachine::keepingImages));
        world.run().env.put("BELT_TIMEOUT", "20s");
        cluster = world.served().nodes();
    }

    @AfterEach
    void end() {
        world.close();
    }

    private String up(int exit, String services) throws IOException {
        Files.writeString(
                folder.resolve("compose.yaml"), "name: shop\nservices:\n" + services.indent(2));
        return compose(exit, "up -d");
    }

    private String compose(int exit, String line) {
        world.run().belt(exit, ("compose " + line).split(" "));
        return world.run().out;
    }

    private ServiceSpec database() {
        return cluster.api().services().require("shop_db").spec();
    }

    @Test
    void imageVolumesAreClaimedFromTheFirstTaskOn() throws IOException {
        world.push(folder, "db:1", "{\"/data/\": {}, \"/run\": {}}");
        world.push(folder, "db:2", "{\"/data\": {}}");
        world.push(folder, "db:3", "null");
        up(0, "db: {image: 'belt.internal/db:1', tmpfs: [/run]}");
        assertThat(world.run().err).contains("the image's volume /data keeps");
        List<String> volumes = cluster.tasks().all().getFirst().spec().claims(1);
        assertThat(volumes).hasSize(1);
        assertThat(cluster.api().volumes().claims())
                .extracting(ClaimSummary::volume)
                .isEqualTo(volumes);
        compose(0, "up -d");
        assertThat(cluster.api().services().require("shop_db").previousSpec()).isEmpty();

        up(0, "db: {image: 'belt.internal/db:2', deploy: {replicas: 2}}");
        assertThat(database().claims(1)).isEqualTo(volumes);
        assertThat(database().claims(2)).hasSize(1).isNotEqualTo(volumes);
        assertThat(compose(0, "down -v --plan")).contains(volumes).contains(database().claims(2));
        compose(0, "rollback -y");
        assertThat(database().claims(1)).isEqualTo(volumes);

        up(10, "db: {image: 'belt.internal/db:3'}");
        assertThat(world.run().err).contains("no volume instead of volume " + volumes.getFirst());
        compose(0, "up -d --accept-risk data-loss");
        assertThat(database().container().mounts()).isEmpty();
        compose(0, "rollback -y");
        assertThat(database().claims(1)).isEqualTo(volumes);
        up(0, "db: {image: 'belt.internal/db:2', volumes: [/data]}");
        assertThat(database().claims(1)).isEqualTo(volumes);

        up(0, "db: {image: 'belt.internal/db:2', deploy: {replicas: 2}}");
        up(0, "db: {image: 'belt.internal/db:2'}");
        assertThat(world.run().err).doesNotContain("will no longer see its data");
        compose(0, "rollback -y");
        assertThat(database().claims(2)).hasSize(1).isNotEqualTo(volumes);
    }

    @Test
    void anUnavailableImageChangesNothing() throws IOException {
        up(1, "db: {image: '127.0.0.1:5000/db'}");
        assertThat(world.run().err).contains("image.not-pulled");
        assertThat(cluster.api().services().list()).isEmpty();
    }

    @Test
    void aPlanRejectsAPortThatTheNodesUse() throws IOException {
        Files.writeString(
                folder.resolve("compose.yaml"),
                "name: shop\nservices: {db: {image: hello, ports: ['2375:80']}}");
        try (var _ = new ServerSocket(2375, 1, InetAddress.getLoopbackAddress())) {
            compose(2, "up -d --plan");
        } catch (BindException _) {
            Assumptions.abort("another program uses port 2375");
        }
        assertThat(world.run().err).contains("service db", "2375/tcp is reserved for the nodes");
    }

    @Test
    void aStackCanOptOutOfTheImageCheck() throws IOException {
        Files.writeString(
                folder.resolve("compose.yaml"), "services: {db: {image: '127.0.0.1:1/db'}}");
        BeltRun ci = world.pipeline(folder, "deploy");
        ci.belt(1, "stack", "deploy", "-d", "shop");
        assertThat(cluster.api().services().list()).isEmpty();

        ci.belt(0, "stack", "deploy", "-d", "--resolve-image", "never", "shop");
    }

    @Test
    void theImageCheckAllowsNodesAndRegistriesThatStartLater() throws IOException {
        Files.writeString(
                folder.resolve("compose.yaml"),
                """
                services:
                  registry: {image: hello, ports: ['5999:80']}
                  web: {image: '127.0.0.1:5999/web'}
                  gpu:
                    image: 127.0.0.1:1/gpu
                    deploy: {placement: {constraints: [node.hostname == later]}}
                """);

        world.pipeline(folder, "deploy").belt(0, "stack", "deploy", "-d", "shop");

        assertThat(cluster.api().services().list()).hasSize(3);
    }

    @Test
    void aRollbackRestartsAServiceWhoseFilesAJobHasReplaced() throws IOException {
        world.push(folder, "app:1", "null");
        Path code =
                Files.writeString(
                        Files.createDirectory(folder.resolve("app")).resolve("main.py"), "1");
        FakeTasks.Rule succeeding = cluster.tasks().exit(FakeTask.ofService("shop_migrate"), 0);
        up(
                0,
                """
                migrate: {image: 'belt.internal/app:1', volumes: ['./app:/app']}
                web: {image: 'belt.internal/app:1', volumes: ['./app:/app'], depends_on: {migrate: {condition: service_completed_successfully}}}
                """);
        succeeding.lift();
        cluster.tasks().exit(FakeTask.ofService("shop_migrate"), 1);
        Files.writeString(code, "2");
        assertThat(compose(0, "up --plan"))
                .containsPattern("bind content: shop_bind-data-app, version \\p{XDigit}+\n");
        compose(1, "up -d");
        compose(0, "rollback -y");
        assertThat(cluster.tasks().all()).filteredOn(FakeTask.ofService("shop_web")).hasSize(2);
    }

    @Test
    void replicasCannotShareAnImageVolumeInAStackWithoutDefaultClaims() throws IOException {
        world.push(folder, "db:1", "{\"/data\": {}}");
        up(0, "db: {image: 'belt.internal/db:1'}");
        cluster.api()
                .services()
                .change("shop_db", spec -> spec.withoutLabel(ClaimLabel.STACK_MARK));
        assertThat(database().labels()).doesNotContainKey(ClaimLabel.STACK_MARK);
        world.run().belt(10, "service", "update", "--replicas", "2", "shop_db");
        assertThat(world.run().err).contains("several replicas of shop_db");
    }
}
