package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.fake.ServedCluster;
import belt.client.ClusterClient;
import belt.client.HistoryEntry;
import belt.client.ServiceSummary;
import belt.client.SharedFile;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.FakeMachine;
import belt.model.deploy.DeploymentKind;
import belt.model.deploy.DeploymentState;
import belt.model.deploy.Expectation;
import belt.model.deploy.TimeLimit;
import belt.model.deploy.request.DeploymentRequest;
import belt.model.deploy.request.DeploymentStep;
import belt.model.preview.Background;
import belt.model.preview.ConfirmedDeployment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Commands that could leave a protected path to a shorter route, in a cluster in this process.
@Tag("full")
class MissingRoutesTest {
    private static final String QUESTION = "a less protected route will serve a.test/admin while";

    @TempDir private Path folder;
    @AutoClose private ServedWorld world;
    private BeltRun run;

    @BeforeEach
    void begin() throws IOException {
        world =
                ServedWorld.in(
                        folder, 1, ServedCluster.settings().machines(FakeMachine::keepingImages));
        world.push(folder, "web:1", "null");
        run = world.run();
        run.env.put("BELT_TIMEOUT", "60s");
    }

    private void belt(int exit, String line) {
        run.belt(exit, line.split(" "));
    }

    private void edit(String before, String after) throws IOException {
        Path file = folder.resolve("compose.yaml");
        Files.writeString(file, Files.readString(file).replace(before, after));
    }

    /// Writes a project in which `web` serves a.test, and `owner` serves a.test/admin to one address.
    private void writeAdminProject(String owner, String siteProtection) throws IOException {
        Files.writeString(
                folder.resolve("compose.yaml"),
                """
                name: shop
                services:
                  web: {image: belt.internal/web:1, x-belt: {routes: [{host: a.test, https: false%s}]}}
                  %s:
                    image: belt.internal/web:1
                    x-belt: {routes: [{host: a.test, path: /admin, https: false, allow: [10.0.0.1]}]}
                """
                        .formatted(siteProtection, owner));
    }

    /// Adds a service whose secret is removed while the deployment waits for its turn, after the leader has judged it.
    private void failAtLastService(String command) throws IOException {
        belt(0, "secret create gone " + folder.resolve("compose.yaml"));
        belt(0, "service create -d --name never --constraint node.labels.none==1 hello");
        Files.writeString(
                folder.resolve("compose.yaml"),
                """
                  wrong: {image: belt.internal/web:1, secrets: [gone]}
                secrets: {gone: {external: true}}
                """,
                StandardOpenOption.APPEND);
        ClusterClient api = world.served().nodes().api();
        var wait =
                new DeploymentStep.Await(
                        List.of(new Expectation("never", Expectation.Goal.UP, true)), true);
        var first =
                new DeploymentRequest(
                        "first",
                        "shop",
                        DeploymentKind.DEPLOYMENT,
                        null,
                        List.of(),
                        List.of(wait),
                        List.of(),
                        new TimeLimit(Duration.ofMinutes(5), false));
        api.deployments().submit(new ConfirmedDeployment(first, Background.NONE, List.of()));
        int before = api.resources().list(DeploymentState.KIND).size();

        var deployment =
                CompletableFuture.runAsync(() -> belt(2, command), Thread.ofVirtual()::start);
        Await.until(
                "the deployment is queued",
                () ->
                        deployment.isDone()
                                || api.resources().list(DeploymentState.KIND).size() > before);
        api.files().list(SharedFile.Kind.SECRET).stream()
                .filter(each -> each.name().equals("gone"))
                .forEach(each -> api.files().remove(each.kind(), each.id()));
        api.deployments().cancel("first");
        deployment.join();
    }

    private List<String> services() {
        return world.served().nodes().api().services().list().stream()
                .map(ServiceSummary::name)
                .filter(name -> name.startsWith("shop_"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"compose up -d --remove-orphans", "stack deploy -d --prune shop"})
    void asksBeforeAMovingRouteLeavesItsPathToAPublicRoute(String deployment) throws IOException {
        writeAdminProject("old", "");
        belt(0, deployment);
        writeAdminProject("new", "");

        belt(0, deployment + " --plan");
        assertThat(run.err).contains(QUESTION);
        belt(10, deployment + " -y");
        assertThat(run.err).contains(QUESTION, "expose");
        assertThat(services()).containsExactlyInAnyOrder("shop_web", "shop_old");
        belt(0, deployment + " -y --accept-risk expose");
        assertThat(services()).containsExactlyInAnyOrder("shop_web", "shop_new");

        belt(10, "stack rollback -d -y shop");
        assertThat(run.err).contains(QUESTION);
        assertThat(services()).containsExactlyInAnyOrder("shop_web", "shop_new");
    }

    @Test
    void asksIfOnlyTheFormerServiceOfARouteIsRemoved() throws IOException {
        writeAdminProject("old", "");
        belt(0, "compose up -d");
        writeAdminProject("new", "");

        belt(10, "compose up -d -y --remove-orphans web");
        assertThat(run.err).contains(QUESTION);
        assertThat(services()).containsExactlyInAnyOrder("shop_web", "shop_old");
    }

    @ParameterizedTest
    @CsvSource({"staff, 0", "customers, 10"})
    void aRouteMovesWithoutAskingOnlyBehindItsOwnPasswords(String sitePasswords, int exit)
            throws IOException {
        Files.writeString(folder.resolve("users"), "ada:$6$salt$" + "a".repeat(86) + "\n");
        for (String owner : List.of("old", "new")) {
            Files.writeString(
                    folder.resolve("compose.yaml"),
                    """
                    name: shop
                    secrets: {staff: {file: users}, customers: {file: users}}
                    services:
                      web: {image: belt.internal/web:1, x-belt: {routes: [{host: a.test, https: false, basic_auth: %s}]}}
                      %s:
                        image: belt.internal/web:1
                        x-belt: {routes: [{host: a.test, path: /admin, https: false, basic_auth: staff}]}
                    """
                            .formatted(sitePasswords, owner));
            belt(owner.equals("old") ? 0 : exit, "compose up -d -y --remove-orphans");
        }
        assertThat(services()).contains(exit == 0 ? "shop_new" : "shop_old");
    }

    @Test
    void movesARouteWithoutAskingWhileTheShorterRouteIsProtected() throws IOException {
        String protection = ", allow: [10.0.0.1]";
        String deployment = "compose up -d -y --remove-orphans";
        writeAdminProject("old", "");
        belt(0, deployment);
        writeAdminProject("old", protection);
        belt(0, deployment);
        writeAdminProject("new", protection);
        belt(0, deployment);
        writeAdminProject("new", "");
        belt(0, deployment + " --accept-risk expose");
        assertThat(services()).containsExactlyInAnyOrder("shop_web", "shop_new");
    }

    @ParameterizedTest
    @ValueSource(strings = {"compose down -y", "compose rm -s -f", "stack rm shop"})
    void aProtectedRouteIsCreatedFirstAndRemovedLast(String removal) throws IOException {
        writeAdminProject("staff", "");
        edit("  staff:\n", "  db: {image: belt.internal/web:1}\n  staff:\n    depends_on: [db]\n");

        belt(0, "compose up -d --plan");
        assertThat(run.out).containsSubsequence("shop_db", "shop_staff", "shop_web");
        belt(0, "compose up -d");
        belt(0, removal + " --plan");
        assertThat(run.out).containsSubsequence("shop_web", "shop_staff");
        belt(0, removal);
        assertThat(services()).isEmpty();
    }

    @Test
    void asksIfThePublicRouteMustComeFirst() throws IOException {
        writeAdminProject("staff", "");
        belt(10, "compose up -d -y web");
        assertThat(run.err).contains(QUESTION);

        edit("  staff:\n", "  staff:\n    depends_on: [web]\n");
        belt(10, "compose up -d -y");
        assertThat(run.err).contains(QUESTION);
        assertThat(services()).isEmpty();
        belt(0, "compose up -d --plan");
        assertThat(run.out).containsSubsequence("shop_web", "shop_staff");
    }

    @Test
    void asksBeforeItRemovesOnlyTheProtectedService() throws IOException {
        writeAdminProject("staff", "");
        belt(0, "compose up -d");
        for (String removal :
                List.of("compose down staff", "compose rm -s -f staff", "service rm shop_staff")) {
            belt(10, removal + " -y");
            assertThat(run.err).contains(QUESTION);
        }
        Path file = folder.resolve("compose.yaml");
        String text = Files.readString(file);
        Files.writeString(file, text.substring(0, text.indexOf("  staff:")));
        belt(10, "compose up -d -y --remove-orphans");
        assertThat(run.err).contains(QUESTION);
        assertThat(services()).containsExactlyInAnyOrder("shop_web", "shop_staff");

        belt(0, "service rm shop_staff --accept-risk expose");
        assertThat(services()).containsExactly("shop_web");
    }

    @Test
    void renamesBothServicesWithoutAsking() throws IOException {
        writeAdminProject("old", "");
        belt(0, "compose up -d");
        writeAdminProject("new", "");
        edit("  web:", "  www:");
        belt(0, "compose up -d -y --remove-orphans");
        assertThat(services()).containsExactlyInAnyOrder("shop_www", "shop_new");
    }

    @Test
    void aFailedDeploymentKeepsTheServiceThatProtectsAnUpdatedOne() throws IOException {
        Files.writeString(
                folder.resolve("compose.yaml"),
                "name: shop\nservices: {web: {image: belt.internal/web:1}}");
        belt(0, "compose up -d");
        writeAdminProject("staff", "");

        failAtLastService("compose up -d");
        assertThat(world.served().nodes().api().services().require("shop_web").spec().hasRoutes())
                .isTrue();
        assertThat(services()).containsExactlyInAnyOrder("shop_web", "shop_staff");
    }

    @Test
    void aFailedDeploymentKeepsTheServiceThatAProtectedRouteMovedTo() throws IOException {
        writeAdminProject("old", "");
        belt(0, "compose up -d");
        writeAdminProject("new", "");

        failAtLastService("compose up -d -y --remove-orphans --accept-risk expose");
        assertThat(services()).containsExactlyInAnyOrder("shop_web", "shop_new");
    }

    @Test
    void asksIfAProtectedRouteLeavesItsHostBeforeThePublicOne() throws IOException {
        writeAdminProject("staff", "");
        edit("  web: {", "  web: {depends_on: [staff], ");
        belt(0, "compose up -d");
        edit("a.test", "b.test");

        belt(10, "compose up -d -y");
        assertThat(run.err).contains(QUESTION);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "path: /admin | path: /staff | true",
                "a.test, path | b.test, path | true",
                "allow: [10.0.0.1] | port: 80 | false"
            })
    void asksIfAnEditLeavesAProtectedAddressToAnotherRoute(
            String before, String after, boolean missing) throws IOException {
        writeAdminProject("staff", "");
        belt(0, "compose up -d");
        edit(before, after);

        belt(10, "compose up -d -y");
        assertThat(run.err).contains(missing ? QUESTION : "more clients access to a.test/admin");
        belt(0, "compose up -d -y --accept-risk expose");
        belt(0, "compose up -d -y --force-recreate");
    }

    @ParameterizedTest
    @ValueSource(strings = {"compose up -d -y", "stack deploy -d -y shop"})
    void asksIfTheProtectedServiceIsInAnInactiveProfile(String deployment) throws IOException {
        writeAdminProject("staff", "");
        edit("  staff:\n", "  staff:\n    profiles: [ops]\n");

        belt(10, deployment);
        assertThat(run.err).contains(QUESTION);
        run.env.put("COMPOSE_PROFILES", "ops");
        belt(0, deployment);
        run.env.remove("COMPOSE_PROFILES");
        edit("  web: {", "  web: {environment: [A=1], ");
        belt(0, deployment);
    }

    @Test
    void ignoresInvalidRoutesInAnInactiveProfile() throws IOException {
        writeAdminProject("staff", "");
        edit("  staff:\n", "  staff:\n    profiles: [ops]\n");
        edit("allow: [10.0.0.1]", "basic_auth: undefined");

        belt(0, "compose up -d -y");
        assertThat(services()).containsExactly("shop_web");
    }

    @Test
    void changesPasswordsThatAnInactiveProfileSharesWithoutAsking() throws IOException {
        Files.writeString(
                folder.resolve("compose.yaml"),
                """
                name: shop
                secrets: {staff: {file: users}}
                services:
                  web: {image: belt.internal/web:1, x-belt: {routes: [{host: a.test, https: false, basic_auth: staff}]}}
                  tools:
                    image: belt.internal/web:1
                    profiles: [ops]
                    x-belt: {routes: [{host: a.test, path: /admin, https: false, basic_auth: staff}]}
                """);
        for (String hash : List.of("a", "b")) {
            Files.writeString(folder.resolve("users"), "ada:$6$salt$" + hash.repeat(86) + "\n");
            belt(0, "compose up -d -y");
        }
        belt(0, "secret ls");
        assertThat(run.out).contains("shop_staff.v2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "service rm shop_web",
                "service update -d --label-rm belt.route.1.host --label-rm belt.route.1.https shop_web"
            })
    void undoAsksBeforeItRestoresOnlyThePublicRoute(String removal) throws IOException {
        writeAdminProject("staff", "");
        belt(0, "compose up -d");
        belt(0, removal);
        belt(0, "service rm shop_staff");
        long last =
                world.served().nodes().api().system().history().stream()
                        .mapToLong(HistoryEntry::number)
                        .max()
                        .orElseThrow();

        belt(10, "undo -y " + (last - 1));
        assertThat(run.err).contains(QUESTION);
        belt(0, "undo -y " + last);
        belt(0, "undo -y " + (last - 1));
        assertThat(services()).containsExactlyInAnyOrder("shop_web", "shop_staff");
    }

    @Test
    void putAsksBeforeItMovesAProtectedRoute() throws IOException {
        belt(0, "network create -d overlay front");
        String site = "\"belt.route.a.host\": \"a.test\"";
        String admin =
                site + ", \"belt.route.a.path\": \"/admin\", \"belt.route.a.allow\": \"10.0.0.1\"";
        put(0, serviceJson("old", admin), serviceJson("web", site));

        put(10, serviceJson("old", ""), serviceJson("new", admin));
        assertThat(run.err).contains(QUESTION);
    }

    private static String serviceJson(String name, String labels) {
        return """
        "%s": {"Labels": {%s}, "TaskTemplate": {"ContainerSpec": {"Image": "hello"}, "Networks": [{"Target": "front"}]}}
        """
                .formatted(name, labels);
    }

    private void put(int exit, String... services) throws IOException {
        Path file = folder.resolve("objects.json");
        Files.writeString(file, "{\"services\": {%s}}".formatted(String.join(",", services)));
        belt(exit, "put -d -y " + file);
    }

    @Test
    void asksBeforeTheClusterExists() throws IOException {
        writeAdminProject("staff", "");
        edit("  staff:\n", "  staff:\n    depends_on: [web]\n");
        edit("belt.internal/web:1", "hello");
        Path file = folder.resolve("fresh.yaml");
        Files.writeString(
                file,
                "{cluster: fresh, provider: fake, machines: [{name: a, role: manager}], project: .}");

        belt(0, "up --plan " + file);
        assertThat(run.err).contains(QUESTION);
    }

    @Test
    void aServiceOfTheClusterFileReleasesARouteBeforeAnotherOneGetsIt() throws IOException {
        belt(0, "network create -d overlay front");
        belt(
                0,
                "service create -d --name web --network front --label belt.route.a.host=a.test"
                        + " --label belt.route.b.host=a.test --label belt.route.b.path=/admin hello");
        Files.writeString(
                folder.resolve("belt.yaml"),
                """
                cluster: demo
                provider: fake
                machines: [{name: node1, role: manager, size: 512mb}]
                services:
                  web: {image: hello, replicas: 2, networks: [front], labels: {belt.route.a.host: a.test, belt.route.b.path: /old}}
                  staff:
                    image: hello
                    networks: [front]
                    labels: {belt.route.b.host: a.test, belt.route.b.path: /admin, belt.route.b.allow: 10.0.0.1}
                """);

        belt(0, "up --plan");
        assertThat(run.out).containsPattern("(?s)~ service +web.*[+] service +staff");
    }
}
