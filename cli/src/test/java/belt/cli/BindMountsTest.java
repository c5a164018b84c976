package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.agent.bind.FileUser;
import belt.client.ClaimSummary;
import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.daemon.testkit.FakeMachine;
import belt.daemon.testkit.TestCluster;
import belt.model.BindStatus;
import belt.model.FileConflict;
import belt.model.LocalVolume;
import belt.model.Mount;
import belt.model.NodeVolumes;
import belt.model.ProjectMount;
import belt.model.ServiceSpec;
import belt.model.VolumeIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// From a compose file through the API and the image store to a worker's disk.
class BindMountsTest {
    private static final String[] DEPLOY = {
        "stack", "deploy", "-d", "--resolve-image", "never", "-c", "compose.yaml", "shop"
    };

    @TempDir private Path folder;

    @BeforeEach
    void writeProject() throws IOException {
        Files.writeString(folder.resolve("site.conf"), "green");
        Files.writeString(
                folder.resolve("compose.yaml"),
                """
                services:
                  web: {image: hello, volumes: ['./site.conf:/site.conf:ro']}
                  db: {image: hello, volumes: ['./data:/data']}
                """);
    }

    private static Path onWorker(ServedWorld world, ServiceSpec spec) throws InterruptedException {
        return Path.of(
                world.served()
                        .nodes()
                        .node("node2")
                        .membership()
                        .images()
                        .orElseThrow()
                        .projectFiles()
                        .prepare(spec.container(), new FileUser("web", 1, false))
                        .getFirst()
                        .source());
    }

    @Test
    void aPathInRootsHomeStaysUntilTheFileNamesAnother() throws Exception {
        Path file = folder.resolve("compose.yaml");
        Files.writeString(
                file,
                "services: {db: {image: hello, volumes: ['~/data:/data', '${HOME}/wal:/wal']}}");
        try (ServedWorld world = ServedWorld.in(folder, 1, TestCluster.builder())) {
            BeltRun run = world.run();
            run.env.remove("HOME");
            String[] up = {"compose", "up", "-d", "-y", "-p", "shop"};
            Files.writeString(folder.resolve(".env"), "HOME=/root");
            run.belt(0, up);

            Files.writeString(folder.resolve(".env"), "HOME=/home/ann");
            run.belt(0, up);
            assertThat(run.out).contains("nothing to do");
            assertThat(run.err).contains("keeps using /root/data instead of /home/ann/data");

            run.belt(0, "compose", "down", "-y", "-p", "shop");
            Files.writeString(file, Files.readString(file).replace("~", "/home/ann"));
            run.belt(0, "compose", "up", "-d", "-y", "-p", "shop", "--accept-risk", "data-loss");
            assertThat(
                            world.served()
                                    .nodes()
                                    .api()
                                    .services()
                                    .require("shop_db")
                                    .spec()
                                    .container()
                                    .mounts())
                    .extracting(Mount::source)
                    .containsExactly("/home/ann/data", "/root/wal");
        }
    }

    @Test
    void anEditUpdatesOnlyItsServiceAndThePreviousVersionStaysInUse() throws Exception {
        try (ServedWorld world =
                ServedWorld.in(
                        folder, 2, TestCluster.builder().machines(FakeMachine::keepingImages))) {
            world.run().belt(0, DEPLOY);
            assertThat(world.run().out + world.run().err)
                    .contains(
                            "./site.conf",
                            "shipped read-only",
                            "data in volume shop_bind-data-data");
            world.served().awaitRest();
            ClusterClient api = world.served().nodes().api();
            assertThat(api.volumes().claims())
                    .extracting(ClaimSummary::volume)
                    .containsExactly("shop_bind-data-data");

            Files.writeString(folder.resolve("site.conf"), "blue");

            world.run().belt(0, DEPLOY);
            ServiceSummary web = api.services().require("shop_web");
            assertThat(onWorker(world, web.spec())).hasContent("blue");
            assertThat(onWorker(world, web.previousSpec().orElseThrow())).hasContent("green");
            assertThat(api.images().list())
                    .hasSize(2)
                    .allSatisfy(image -> assertThat(image.services()).contains("shop_web"));
            assertThat(api.services().require("shop_db").previousSpec()).isEmpty();
        }
    }

    @Test
    void thePlanOfANewClusterExplainsEachBind() throws IOException {
        Files.writeString(
                folder.resolve("belt.yaml"),
                "{cluster: shop, provider: fake, machines: [{name: a, role: manager}], compose: compose.yaml}");
        var run = new BeltRun(folder);
        run.belt(0, "up", "--plan");
        assertThat(run.out).contains("./site.conf", "shipped read-only", "starts empty");
        Files.delete(folder.resolve("site.conf"));
        run.belt(0, "up", "--plan");
        assertThat(run.out).containsPattern("site.conf +does not exist");
        assertThat(folder.resolve("site.conf")).doesNotExist();
    }

    @Test
    void refusesAnOlderManager() {
        try (ServedWorld world =
                ServedWorld.in(
                        folder,
                        1,
                        TestCluster.builder().machines(machine -> machine.features(List.of())))) {
            world.run().belt(2, DEPLOY);
            assertThat(world.run().err).contains("node1 is too old", "./site.conf", "belt upgrade");
            assertThat(world.served().nodes().api().services().list()).isEmpty();
        }
    }

    @Test
    void reportsConflictsAndAcceptsDataInsideADeployedBind() throws Exception {
        Path project = Files.createDirectory(folder.resolve("app"));
        Files.writeString(project.resolve("orders.json"), "[]");
        String file = "{services: {web: {image: hello, volumes: ['./app:/app'%s]}}}";
        Files.writeString(folder.resolve("compose.yaml"), file.formatted(""));
        var held = new AtomicReference<>(NodeVolumes.NONE);
        try (ServedWorld world =
                ServedWorld.in(
                        folder,
                        1,
                        TestCluster.builder()
                                .machines(machine -> machine.keepingImages().holding(held::get)))) {
            world.run().env.put("BELT_TIMEOUT", "15s");
            world.run().belt(0, DEPLOY);
            world.served().nodes().awaitRunning("shop_web", 1);
            List<FileConflict> conflicts =
                    List.of(
                            new FileConflict("content/orders.json", ""),
                            new FileConflict("content/a", "replaced/1/content/a"));
            held.set(
                    new NodeVolumes(
                            List.of(
                                    new LocalVolume(
                                            "shop_bind-data-app",
                                            false,
                                            VolumeIdentity.create(),
                                            false,
                                            conflicts,
                                            null)),
                            List.of()));
            world.run().belt(0, "stack", "deploy", "--resolve-image", "never", "shop");
            assertThat(world.run().err)
                    .contains(
                            "./app/orders.json was not updated",
                            "is now replaced/1/content/a",
                            "{bind: data}");

            Files.writeString(
                    folder.resolve("compose.yaml"),
                    file.formatted(
                            ", {type: bind, source: ./app/orders.json, target: /app/orders.json, x-belt: {bind: data}}"));
            world.run().belt(0, DEPLOY);
            assertThat(world.run().out + world.run().err).contains("data in content/orders.json");
            assertThat(
                            world.served()
                                    .nodes()
                                    .api()
                                    .services()
                                    .require("shop_web")
                                    .spec()
                                    .container()
                                    .projectMounts())
                    .flatExtracting(ProjectMount::dataPaths)
                    .containsExactly("content/orders.json");
        }
    }

    @Test
    void aRollbackUnderTheFormerNameDoesNotShareTheDataOfARenamedProject() throws Exception {
        Files.writeString(
                folder.resolve("compose.yaml"),
                "services: {db: {image: hello, volumes: ['./data:/data']}}");
        var held = new AtomicReference<>(NodeVolumes.NONE);
        try (ServedWorld world =
                ServedWorld.in(
                        folder,
                        1,
                        TestCluster.builder().machines(machine -> machine.holding(held::get)))) {
            BeltRun run = world.run();
            run.belt(0, "compose", "up", "-d", "-y", "-p", "shop");
            Files.delete(folder.resolve("data")); // this node cannot store an upload
            Files.writeString(
                    folder.resolve("compose.yaml"),
                    "services: {db: {image: hello, user: db, volumes: ['./data:/data']}}");
            run.belt(0, "compose", "up", "-d", "-y", "-p", "shop");
            var status =
                    new BindStatus(
                            false,
                            false,
                            false,
                            List.of(new BindStatus.User("", "", folder.toString())));
            held.set(
                    new NodeVolumes(
                            List.of(
                                    new LocalVolume(
                                            "shop_bind-data-data",
                                            false,
                                            VolumeIdentity.create(),
                                            false,
                                            List.of(),
                                            status)),
                            List.of()));
            ClusterClient api = world.served().nodes().api();
            api.volumes().survey(List.of(api.nodes().list().getFirst().id()));
            run.belt(0, "compose", "down", "-y", "-p", "shop");
            Files.delete(folder.resolve("data"));
            run.belt(0, "compose", "up", "-d", "-y", "-p", "store");

            run.belt(6, "stack", "rollback", "-y", "shop");
            assertThat(run.err).contains("shop_bind-data-data, which project store now uses");
        }
    }
}
