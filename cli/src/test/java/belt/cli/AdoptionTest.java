package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.ClientProblem;
import belt.client.SharedFile;
import belt.core.BeltException;
import belt.core.RandomId;
import belt.core.Sha256;
import belt.daemon.testkit.TestNode;
import belt.http.swarm.adoption.AdoptionApi;
import belt.model.AdoptionRequest;
import belt.model.ComposeContainer;
import belt.model.ComposeContainer.Data;
import belt.model.ComposeContainer.Variable;
import belt.model.NodeVolumes;
import belt.model.PortHolder;
import belt.model.Protocol;
import belt.model.ServiceSpec;
import belt.model.VolumeWriters;
import belt.model.state.OpenAdoption;
import belt.model.state.StackReleases;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The plan and the order of an adoption, in a real cluster whose node has no engine. `AdoptionIT` tests the node's part.
@Tag("full")
class AdoptionTest {
    private static final String CAREFUL_UP = "compose up -d -y --pull never";
    private static final String UP = "compose up -d --pull never --accept-risk config-change";
    private static final String ANONYMOUS = "a".repeat(64);
    private static final String PROJECT =
            """
            name: shop
            services:
              db: {image: "db:2", volumes: ["data:/data", /cache], deploy: {update_config: {monitor: 1ms}}}
              web: {image: "web:2", depends_on: [db], volumes: ["./uploads:/uploads"], deploy: {update_config: {monitor: 1ms}}}
            volumes: {data: {}}
            """;

    @AutoClose private HostedCluster cluster;
    private final Server server = new Server();

    private final class Server implements AdoptionApi.Adoptions {
        final List<String> calls = new CopyOnWriteArrayList<>();
        final List<AdoptionRequest> requests = new CopyOnWriteArrayList<>();
        volatile Runnable afterPrepare = () -> {};
        volatile boolean silent;
        volatile List<PortHolder> ports = List.of();
        volatile Set<String> failing = Set.of();
        volatile List<ComposeContainer> containers =
                List.of(
                        container(
                                "db",
                                new Data("shop_data", "/data", true),
                                new Data(ANONYMOUS, "/cache", true)),
                        container("web", new Data("/srv/shop/uploads", "/uploads", true)));

        NodeVolumes readDisk() {
            if (silent) {
                throw new BeltException.Unreachable(
                        ClientProblem.UNREACHABLE, "the engine is busy");
            }
            return NodeVolumes.NONE.withWriters(
                    new VolumeWriters(List.of(), List.of(), containers, ports));
        }

        private void call(String name) {
            calls.add(name + " " + cluster.api().services().list().size());
            if (failing.contains(name)) {
                throw new BeltException.OperationFailed(ClientProblem.FAILED, name + " failed");
            }
        }

        @Override
        public List<String> unfinished() {
            return List.of();
        }

        @Override
        public boolean admits(String project) {
            return true;
        }

        @Override
        public String storeImage(String id) {
            return id;
        }

        @Override
        public void prepare(String project, AdoptionRequest request) {
            requests.add(request);
            afterPrepare.run();
        }

        @Override
        public void recordFiles(ServiceSpec spec) {}

        @Override
        public void stop(String project) {
            call("stop");
        }

        @Override
        public void finish(String project) {
            call("finish");
            containers = List.of();
        }

        @Override
        public void undo(String project) {
            call("undo");
        }
    }

    private static ComposeContainer container(String service, Data... mounts) {
        return container(service, "running", mounts);
    }

    private static ComposeContainer container(String service, String state, Data... mounts) {
        return new ComposeContainer(
                service,
                "shop-" + service + "-1",
                "shop",
                service,
                1,
                service + ":1",
                "sha256:" + "1".repeat(64),
                state,
                List.of(mounts),
                List.of(
                        Variable.of(service, "PATH=/bin", true),
                        Variable.of(service, "KEY=live", false)),
                List.of(),
                List.of(Variable.of(service, "restart=no", false)),
                List.of(),
                Map.of());
    }

    /// Runs as user `www` with a key file, a secret and a loopback port.
    private static ComposeContainer production() {
        return new ComposeContainer(
                "id",
                "shop-web-1",
                "shop",
                "web",
                1,
                "web:1",
                "sha256:" + "1".repeat(64),
                "running",
                List.of(
                        new Data("/srv/shop/tls.key", "/tls.key", false),
                        new Data("/srv/shop/token", "/run/secrets/token", false)),
                List.of(Variable.of("id", "STAGE=live", false)),
                List.of(),
                List.of(
                        Variable.of("id", "restart=no", false),
                        Variable.of("id", "user=www", false),
                        Variable.of("id", "command=serve", true)),
                List.of(new ComposeContainer.Port("127.0.0.1", 8400, 80, Protocol.TCP)),
                Map.of(
                        "/tls.key",
                        ComposeContainer.fingerprint("id", Sha256.ofText("live key")),
                        "/run/secrets/token",
                        ComposeContainer.fingerprint("id", Sha256.ofText("live token"))));
    }

    @BeforeEach
    void start() throws Exception {
        cluster = HostedCluster.startAlone();
        TestNode node = cluster.hosts().nodes().node("node1");
        node.stop();
        node.machine().adopting(server).holding(server::readDisk);
        node.start();
        cluster.hosts().nodes().awaitReady();
        cluster.await(
                "the node answers a survey",
                () ->
                        !cluster.api()
                                .volumes()
                                .survey(List.of(cluster.node("node1").id()))
                                .isEmpty());
    }

    private void write(String text) throws IOException {
        Files.writeString(cluster.folder().resolve("compose.yaml"), text);
    }

    @Test
    void stopsNothingWithoutConsentOrIfDataWouldBeLeftBehind() throws IOException {
        write(PROJECT.replace("db:2", "db:1"));
        assertThat(cluster.belt(UP + " --plan").out)
                .contains(
                        "keeps image db:1",
                        "keeps /srv/shop/uploads",
                        "changes from web:1 to web:2")
                .doesNotContain("starts empty");
        BeltRun unattended = cluster.operator();
        unattended.env.remove("BELT_YES");
        unattended.belt(10, UP.split(" "));
        assertThat(cluster.belt(10, UP + " db").err).contains("deployed together");

        write(PROJECT.replace("data: {}", "data: {name: other}"));
        assertThat(cluster.belt(10, UP).err).contains("has volume shop_data", "would have other");
        write(PROJECT.replace("depends_on: [db]", "profiles: [site]"));
        assertThat(cluster.belt(10, UP).err).contains("shop-web-1");

        write(PROJECT);
        String removedImage = "sha256:" + "2".repeat(64);
        server.containers =
                List.of(
                        new ComposeContainer(
                                "db",
                                "shop-db-1",
                                "shop",
                                "db",
                                1,
                                removedImage,
                                "",
                                "running",
                                List.of(),
                                List.of(),
                                List.of(),
                                List.of(),
                                List.of(),
                                Map.of()));
        assertThat(cluster.belt(10, UP).err).contains("was removed or replaced");
        assertThat(server.requests).isEmpty();
        assertThat(server.calls).isEmpty();
    }

    @Test
    void isUndoneUntilItIsVerifiedAndFinishedAfterwards() throws IOException {
        cluster.hosts().nodes().tasks().exit(task -> task.spec().image().equals("web:broken"), 1);
        write(PROJECT.replace("web:2", "web:broken"));
        server.failing = Set.of("undo");
        assertThat(cluster.belt(1, UP).err).contains("is unfinished");
        server.failing = Set.of("finish");
        cluster.belt(10, "compose down -v --accept-risk data-loss");
        cluster.belt("compose down");
        assertThat(cluster.api().volumes().claims()).isEmpty();

        write(PROJECT);
        cluster.belt(1, UP);
        server.failing = Set.of();
        cluster.belt(UP);
        assertThat(cluster.belt(UP).out).contains("nothing to do");
        assertThat(server.calls)
                .containsExactly("stop 0", "undo 0", "undo 0", "stop 0", "finish 2", "finish 2");
        AdoptionRequest request = server.requests.getLast();
        assertThat(request.stages())
                .map(AdoptionRequest.Stage::containers)
                .containsExactly(List.of("db"), List.of("web"));
        assertThat(request.binds())
                .isEqualTo(Map.of("shop_bind-data-uploads", "/srv/shop/uploads"));
        assertThat(request.anonymous()).containsValue(ANONYMOUS);
        assertThat(cluster.api().services().require("shop_db").spec().claims().volumes())
                .containsAll(request.anonymous().keySet());
    }

    @Test
    void adoptsStoppedContainersAfterAReturnToCompose() throws IOException {
        write(PROJECT);
        cluster.belt(UP);
        cluster.belt("compose down");
        server.containers =
                List.of(
                        container(
                                "web", "exited", new Data("/srv/shop/uploads", "/uploads", true)));

        server.failing = Set.of("stop");
        cluster.belt(1, UP);
        assertThat(
                        cluster.api()
                                .resources()
                                .find(StackReleases.KIND, "shop")
                                .orElseThrow()
                                .earlier())
                .isNotEmpty();

        server.failing = Set.of();
        cluster.belt(UP);
        assertThat(server.containers).isEmpty();
    }

    @Test
    void aFailedAdoptionRemovesReleasesAndSecretsOnlyIfTheClusterHadNone() throws IOException {
        Files.writeString(cluster.folder().resolve("key.txt"), "first");
        write(
                """
                name: shop
                services:
                  web: {image: "web:2", secrets: [key], deploy: {update_config: {monitor: 1ms}}}
                secrets: {key: {file: ./key.txt}}
                """);
        server.containers = List.of(container("web"));
        server.failing = Set.of("stop");
        cluster.belt(1, UP);
        assertThat(cluster.api().resources().find(StackReleases.KIND, "shop")).isEmpty();
        assertThat(cluster.api().files().list(SharedFile.Kind.SECRET)).isEmpty();

        server.containers = List.of();
        cluster.belt(UP);
        cluster.belt("compose down");
        List<SharedFile> secrets = cluster.api().files().list(SharedFile.Kind.SECRET);
        StackReleases before =
                cluster.api().resources().find(StackReleases.KIND, "shop").orElseThrow();
        assertThat(secrets).isNotEmpty();
        assertThat(before.earlier()).isNotEmpty();

        server.containers = List.of(container("web"));
        assertThat(cluster.belt(1, UP).err).contains("stop failed");

        assertThat(cluster.api().files().list(SharedFile.Kind.SECRET)).containsAll(secrets);
        assertThat(cluster.api().resources().find(StackReleases.KIND, "shop"))
                .hasValueSatisfying(
                        after -> assertThat(after.earlier()).isEqualTo(before.earlier()));
    }

    @Test
    void anEarlierReleaseOutlastsAnAdoptionWhoseContainersDoNotRun() throws IOException {
        cluster.hosts().nodes().tasks().exit(task -> task.spec().image().equals("web:broken"), 1);
        String project =
                """
                name: shop
                services:
                  web: {image: "web:%s", deploy: {update_config: {monitor: 1ms}}}
                """;
        server.containers = List.of();
        write(project.formatted("2"));
        cluster.belt(UP);
        cluster.belt("compose down");

        server.containers = List.of(container("web"));
        write(project.formatted("broken"));
        cluster.belt(1, UP);
        assertThat(server.calls).containsExactly("stop 0", "undo 0");

        server.containers = List.of();
        write(project.formatted("3"));
        cluster.belt(UP);
        cluster.belt("compose rollback -y");

        assertThat(cluster.api().services().require("shop_web").spec().image()).isEqualTo("web:2");
    }

    @Test
    void ignoresTheUnfinishedAdoptionOfARemovedNode() throws IOException {
        List<ComposeContainer> old = server.containers;
        server.containers = List.of();
        write(PROJECT.replace(", volumes: [\"./uploads:/uploads\"]", ""));
        var open = new OpenAdoption(RandomId.next(), "killed", List.of(), List.of(), false, true);
        cluster.hosts().nodes().node("node1").store(OpenAdoption.KIND, "shop", open);
        cluster.belt(UP);
        server.containers = old;

        cluster.belt(UP);

        assertThat(server.requests).isEmpty();
        assertThat(cluster.api().services().list()).hasSize(2);
    }

    @Test
    @Tag("full")
    void keepsTheOnlyContainersIfAResumedAdoptionFailsWhileTheNodeIsSilent() throws IOException {
        server.containers = List.of();
        write(PROJECT.replace(", volumes: [\"./uploads:/uploads\"]", ""));
        cluster.belt(UP);
        var open =
                new OpenAdoption(
                        cluster.node("node1").id(), "killed", List.of(), List.of(), false, true);
        cluster.hosts().nodes().node("node1").store(OpenAdoption.KIND, "shop", open);
        server.afterPrepare = () -> server.silent = true;
        server.failing = Set.of("stop");

        assertThat(cluster.belt(1, UP).err).contains("is unfinished", "node1 is not responding");
        assertThat(cluster.api().services().list()).hasSize(2);
    }

    @Test
    void comparesTheCheckoutWithTheServer() throws IOException {
        write(
                PROJECT.replace("db: {", "db: {environment: [KEY=live, PATH=/bin], ")
                        .replace("web: {", "web: {environment: [DEBUG=1], "));
        server.containers = server.containers.stream().map(each -> each.withReplica(7)).toList();
        assertThat(cluster.belt(UP + " --plan").out)
                .contains("keeps /srv/shop/uploads", "web: changes the variables DEBUG, KEY;")
                .doesNotContain("db: changes the variables", "is not replaced");

        String scaled = PROJECT.replace("deploy: {", "deploy: {replicas: 2, ");
        write(scaled);
        assertThat(cluster.belt(UP + " --plan").out).contains("keeps all replicas of shop_db");

        write(PROJECT.replace("name: shop", "name: clone").replace("./", "/srv/shop/"));
        assertThat(cluster.belt(10, UP).err)
                .contains("is writing to /srv/shop/uploads", "set name: shop");

        write(PROJECT);
        server.containers =
                List.of(
                        container("db", new Data(ANONYMOUS, "/cache", true)),
                        container("db", new Data("b".repeat(64), "/cache", true)).withReplica(2));
        assertThat(cluster.belt(10, UP).err).contains("has volume bbbb");
    }

    @Test
    void needsConsentForEveryDifferenceAndForNothingElse() throws Exception {
        StoredBuilds.enable(cluster);
        String same =
                """
                name: shop
                secrets: {token: {file: token}}
                services:
                  web: {image: "web:1", user: www, environment: [STAGE=live], secrets: [token], ports: ["127.0.0.1:8400:80"], volumes: ["./tls.key:/tls.key:ro"]}
                """;
        server.containers = List.of(production());
        server.ports =
                List.of(new PortHolder("127.0.0.1", 8400, Protocol.TCP, "shop-web-1", "shop", ""));
        Files.writeString(cluster.folder().resolve("tls.key"), "live key");
        Files.writeString(cluster.folder().resolve("token"), "live token");
        write(same);
        assertThat(cluster.belt(CAREFUL_UP + " --plan").err).doesNotContain("risk");

        for (String edit :
                List.of(
                        "user: www, ||user of web",
                        "user: www|user: www, command: debug|command of web",
                        "STAGE=live|STAGE=sandbox|variable STAGE of web",
                        "web:1|web:2|image of web",
                        "8400|8401|ports of web",
                        "key:ro\"|key:ro\", ./token:/extra:ro|/extra of web",
                        "secrets: [token], ||/run/secrets/token of web",
                        "services:|services:\n  mailer: {image: mail}|the new service shop_mailer")) {
            String[] parts = edit.split("\\|", -1);
            write(same.replace(parts[0], parts[1]));
            assertThat(cluster.belt(10, CAREFUL_UP).err)
                    .contains("config-change", parts[2])
                    .doesNotContain("sandbox");
        }
        write(same.replace("127.0.0.1:", ""));
        assertThat(cluster.belt(10, UP).err).contains("expose", "0.0.0.0:8400:80/tcp of web");
        write(same.replace("name: shop", "name: clone"));
        assertThat(cluster.belt(10, UP).err).contains("port 8400", "set name: shop");

        write(same);
        Files.writeString(cluster.folder().resolve("tls.key"), "test key");
        Files.writeString(cluster.folder().resolve("token"), "test token");
        assertThat(cluster.belt(CAREFUL_UP + " --plan").out)
                .contains("the content of /tls.key", "the content of /run/secrets/token");
        cluster.belt(10, CAREFUL_UP);
        assertThat(server.requests).isEmpty();
    }

    @Test
    void publishesNoPortThatIsInUse() throws IOException {
        server.containers = List.of();
        server.ports =
                List.of(
                        new PortHolder("", 443, Protocol.TCP, "", "", "nginx"),
                        new PortHolder("127.0.0.1", 5432, Protocol.TCP, "", "", "postgres"));
        String project = "name: shop\nservices: {web: {image: web, %s}}";
        for (String setting :
                List.of(
                        "ports: ['5432:1']",
                        "ports: ['127.0.0.1:443:1']",
                        "x-belt: {routes: [{host: a.test, https: false}]}")) {
            write(project.formatted(setting));
            assertThat(cluster.belt(10, UP).err)
                    .containsPattern("(nginx|postgres) uses it on node1");
        }
        cluster.belt(10, "service create -d -p 443:1 web");
        assertThat(cluster.api().services().list()).isEmpty();

        write(project.formatted("ports: ['443:1/udp', '127.0.0.2:5432:1']"));
        cluster.belt(UP);
        cluster.belt(10, "service update -d --publish-add 443:2 shop_web");
    }

    @Test
    void doesNotStopTheOnlyContainersAfterOutsideChanges() throws IOException {
        write(PROJECT);
        server.afterPrepare = () -> cluster.belt("op cancel deployment/shop");
        assertThat(cluster.belt(6, UP).err).contains("was canceled by");
        assertThat(server.calls).containsExactly("undo 0");

        server.afterPrepare = () -> {};
        assertThat(cluster.api().volumes().claims()).isEmpty();
        cluster.belt(UP);
        server.calls.clear();
        var open =
                new OpenAdoption(
                        cluster.node("node1").id(), "killed", List.of(), List.of(), false, true);
        cluster.hosts().nodes().node("node1").store(OpenAdoption.KIND, "shop", open);
        assertThat(cluster.belt(10, "compose down").err).contains("were removed");
        assertThat(server.calls).isEmpty();
    }
}
