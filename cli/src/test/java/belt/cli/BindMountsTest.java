package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.agent.bind.FileUser;
import belt.cli.fake.ServedCluster;
import belt.client.ClaimSummary;
import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.FakeMachine;
import belt.model.BindStatus;
import belt.model.FileConflict;
import belt.model.LocalVolume;
import belt.model.Mount;
import belt.model.NodeVolumes;
import belt.model.ProjectMount;
import belt.model.ServiceSpec;
import belt.model.VolumeIdentity;
import belt.model.image.ClusterImage;
import belt.operations.applications.relocation.Forecast;
import belt.operations.applications.relocation.Relocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Assumptions;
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
        return onNode(world, "node2", spec);
    }

    private static Path onNode(ServedWorld world, String node, ServiceSpec spec)
            throws InterruptedException {
        // The service's task may be on another node.
        for (ProjectMount mount : spec.container().projectMounts()) {
            ClusterImage.find(mount.image())
                    .ifPresent(image ->
                            world.served()
                                    .nodes()
                                    .api()
                                    .images()
                                    .lend(world.served().nodes().node(node).id(), image.digest()));
        }
        return Path.of(
                world.served()
                        .nodes()
                        .node(node)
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
        try (ServedWorld world = ServedWorld.in(folder, 1)) {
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
                        folder, 2, ServedCluster.settings().machines(FakeMachine::keepingImages))) {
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
    void aRestartUploadsEditedFilesButAppliesNoOtherChange() throws Exception {
        try (ServedWorld world =
                ServedWorld.in(
                        folder, 2, ServedCluster.settings().machines(FakeMachine::keepingImages))) {
            Path file = folder.resolve("compose.yaml");
            String original =
                    Files.readString(file)
                                    .replace("hello", "belt.internal/web:1")
                                    .replace("web: {", "web: {configs: [motd], ")
                            + "configs: {motd: {file: motd}}";
            Files.writeString(file, original);
            Files.writeString(folder.resolve("motd"), "hello");
            world.push(folder, "web:1", "null");
            world.run().belt(0, "compose", "-p", "shop", "up", "-d", "--pull", "never");
            Files.writeString(folder.resolve("site.conf"), "red");
            Files.writeString(folder.resolve("motd"), "goodbye");
            Files.writeString(file, original.replace("web: {", "web: {hostname: other, "));

            world.run().belt(0, "compose", "-p", "shop", "restart", "web");

            ServiceSpec web = world.served().nodes().api().services().require("shop_web").spec();
            assertThat(onWorker(world, web)).hasContent("red");
            assertThat(web.container().configs())
                    .singleElement()
                    .matches(each -> each.name().equals("shop_motd.v2"));
            assertThat(web.container().hostname()).isNotEqualTo("other");
            Files.writeString(file, original);
            world.run().belt(0, "compose", "-p", "shop", "up", "-d", "--pull", "never");
            assertThat(world.served().nodes().api().services().require("shop_web").spec().task())
                    .isEqualTo(web.task());

            Files.writeString(folder.resolve("motd.dev"), "testing");
            Files.writeString(file, original.replace("file: motd", "file: motd.dev"));
            world.run().belt(0, "compose", "-p", "shop", "restart", "web");
            assertThat(world.run().err).contains("deployed from motd and not from motd.dev");
            assertThat(
                            world.served()
                                    .nodes()
                                    .api()
                                    .services()
                                    .require("shop_web")
                                    .spec()
                                    .container()
                                    .configs())
                    .isEqualTo(web.container().configs());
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
                        ServedCluster.settings()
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
            world.run().belt(1, "stack", "deploy", "--resolve-image", "never", "shop");
            assertThat(world.run().err)
                    .contains(
                            "bind.conflict",
                            "./app/orders.json was not updated",
                            "is now replaced/1/content/a",
                            "{bind: data}");
            String quickly = " --update-monitor 1ms --rollback-monitor 1ms shop_web";
            world.run().belt(0, ("service update --env-add A=1" + quickly).split(" "));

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

            world.run().belt(1, "service", "rollback", "shop_web");
            assertThat(world.run().err)
                    .contains("bind.conflict", "./app/orders.json was not updated");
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
                        ServedCluster.settings().machines(machine -> machine.holding(held::get)))) {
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

    private ServedWorld storingImages() throws IOException {
        ServedWorld world =
                ServedWorld.in(
                        folder, 1, ServedCluster.settings().machines(FakeMachine::keepingImages));
        world.run().env.put("COMPOSE_PROJECT_NAME", "shop");
        world.push(folder, "app:1", "null");
        return world;
    }

    @Test
    void aServiceShipsItsVersionAgainAfterAnotherHasReplacedIt() throws Exception {
        Files.writeString(
                folder.resolve("compose.yaml"),
                "services: {web: &a {image: belt.internal/app:1, volumes: ['./site.conf:/a']}, worker: *a}");
        try (ServedWorld world = storingImages()) {
            BeltRun run = world.run();
            run.belt(0, "compose", "up", "-d");
            Files.writeString(folder.resolve("site.conf"), "blue");
            run.belt(0, "compose", "up", "-d", "web");
            Files.writeString(folder.resolve("site.conf"), "green");

            run.belt(0, "compose", "up", "-d", "worker");
            assertThat(
                            world.served()
                                    .nodes()
                                    .api()
                                    .services()
                                    .require("shop_worker")
                                    .spec()
                                    .container()
                                    .projectMounts())
                    .extracting(ProjectMount::sequence)
                    .containsExactly(3L);
            run.belt(0, "compose", "up", "-d", "worker");
            assertThat(run.out).contains("nothing to do");
        }
    }

    /// @return its Compose file
    private String checkout(String name, String... files) throws Exception {
        Path root = folder.resolve(name);
        Path site = Files.createDirectories(root.resolve("site"));
        for (String file : files) {
            Files.writeString(site.resolve(file), file);
        }
        Files.writeString(root.resolve(".gitignore"), "*.pem");
        Process git =
                new ProcessBuilder("sh", "-c", "git init -q && git add .")
                        .directory(root.toFile())
                        .start();
        Assumptions.assumeTrue(git.waitFor() == 0, "requires Git");
        return Files.writeString(
                        root.resolve("compose.yaml"),
                        "services: {web: {image: belt.internal/app:1, volumes: ['./site:/site:ro']}}")
                .toString();
    }

    @Test
    void aDirectoryThatABuildNoLongerProducesIsRemoved() throws Exception {
        try (ServedWorld world = storingImages()) {
            String laptop = checkout("laptop");
            Files.writeString(folder.resolve("laptop/.gitignore"), "site/");
            Files.writeString(folder.resolve("laptop/site/index"), "home");
            Path post = Files.createDirectory(folder.resolve("laptop/site/post"));
            Files.writeString(post.resolve("index"), "withdrawn");
            deploySite(world, laptop);
            Files.move(post, folder.resolve("trash"));
            assertThat(deploySite(world, laptop).toFile().list()).containsExactly("index");
        }
    }

    @Test
    void filesThatAreNotInGitSurviveAnotherCheckoutAndACleanup() throws Exception {
        try (ServedWorld world = storingImages()) {
            String laptop = checkout("laptop", "index", "a.html", "key.pem", "old.pem");
            Files.writeString(folder.resolve("laptop/site/draft"), "untracked");
            deploySite(world, laptop);
            Path site = deploySite(world, checkout("ci", "index"));
            assertThat(site.toFile().list())
                    .containsExactlyInAnyOrder("index", "draft", "key.pem", "old.pem");
            assertThat(site.resolve("key.pem")).hasContent("key.pem");
            assertThat(deploySite(world, checkout("next", "index"))).isEqualTo(site);

            Files.delete(folder.resolve("laptop/site/old.pem"));
            site = deploySite(world, laptop);
            assertThat(site.resolve("old.pem")).doesNotExist();
            Files.delete(folder.resolve("laptop/site/key.pem"));
            assertThat(deploySite(world, laptop)).isEqualTo(site);
            world.run().belt(0, "compose", "down", "-y", "-f", laptop);
            assertThat(deploySite(world, laptop).resolve("key.pem")).hasContent("key.pem");

            Files.writeString(
                    Path.of(laptop),
                    "services: {web: {image: belt.internal/app:1, volumes: [{type: bind, source: ./site, target: /site, read_only: true, x-belt: {bind: files}}]}}");
            assertThat(deploySite(world, laptop).resolve("key.pem")).doesNotExist();
        }
    }

    @Test
    void versionsOfALargeSourceShareTheirUnchangedFiles() throws Exception {
        try (ServedWorld world = storingImages()) {
            String file = checkout("laptop", "index");
            var noise = new byte[1 << 20];
            new Random(1).nextBytes(noise);
            byte[] archive = Arrays.copyOf(noise, 8 << 20);
            archive[0] = 0x1f;
            archive[1] = (byte) 0x8b;
            Path local = Files.write(folder.resolve("laptop/site/a.gz"), archive);
            Files.write(local.resolveSibling("b.gz"), archive);
            Files.createFile(local.resolveSibling("empty"));
            Path first = deploySite(world, file);
            Files.writeString(local.resolveSibling("index"), "edited");
            Path second = deploySite(world, file);
            assertThat(second.resolve("index")).hasContent("edited");
            assertThat(second.resolve("empty")).isEmptyFile();
            assertThat(Files.mismatch(second.resolve("b.gz"), local)).isNegative();
            assertThat(Files.isSameFile(first.resolve("a.gz"), second.resolve("a.gz"))).isTrue();
        }
    }

    /// @return the directory that the node mounts
    private static Path deploySite(ServedWorld world, String file) throws InterruptedException {
        world.run().belt(0, "compose", "up", "-d", "-y", "-f", file);
        return onNode(
                world, "node1", world.served().nodes().api().services().require("shop_web").spec());
    }

    @Test
    void theForecastLetsAnUnchangedFileLeaveAStoppedNode() throws Exception {
        Files.writeString(
                folder.resolve("compose.yaml"),
                "services: {web: {image: belt.internal/app:1, volumes: ['./site.conf:/a']}}");
        var held = new AtomicReference<>(NodeVolumes.NONE);
        try (ServedWorld world =
                ServedWorld.in(
                        folder,
                        2,
                        ServedCluster.settings()
                                .machines(machine -> machine.keepingImages().holding(held::get)))) {
            world.push(folder, "app:1", "null");
            world.run().belt(0, "compose", "up", "-d", "-y", "-p", "shop");
            ClusterClient api = world.served().nodes().api();
            ClaimSummary claim = api.volumes().claims().getFirst();
            var nodes =
                    api.nodes().list().stream()
                            .filter(node -> node.id().equals(claim.nodeId()))
                            .toList();
            VolumeIdentity identity = VolumeIdentity.create();
            for (boolean unchanged : List.of(true, false)) {
                var status = new BindStatus(false, unchanged, true, List.of());
                held.set(
                        new NodeVolumes(
                                List.of(
                                        new LocalVolume(
                                                claim.volume(),
                                                false,
                                                identity,
                                                false,
                                                List.of(),
                                                status)),
                                List.of()));
                Await.until(
                        "the forecast follows the report",
                        () -> {
                            api.volumes().survey(List.of(claim.nodeId()));
                            return Forecast.of(api).stop(nodes).result().stranded().size()
                                    == (unchanged ? 0 : 1);
                        });

                Relocation stop = Forecast.of(api).stop(nodes).result();
                assertThat(stop.data()).isEmpty();
                assertThat(Forecast.of(api).drain(nodes).result().stranded()).hasSize(1);
            }
        }
    }
}
