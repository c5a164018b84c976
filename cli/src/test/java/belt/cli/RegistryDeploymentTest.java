package belt.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.fake.ServedCluster;
import belt.core.json.JsonObject;
import belt.daemon.testkit.FakeTask;
import belt.http.server.ApiHandler;
import belt.model.Service;
import belt.model.ServiceSpec;
import belt.model.image.AdoptedTag;
import belt.model.image.ClusterImage;
import belt.model.state.ImageTags;
import belt.model.state.StackReleases;
import belt.spec.ApiError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Pull policies and logins, against a cluster in this process with a fake private registry.
class RegistryDeploymentTest {
    @TempDir private Path folder;
    private ServedWorld world;
    private BeltRun run;
    private volatile String password = "first";
    private volatile String latest = "1";

    @BeforeEach
    void begin() throws IOException {
        world = ServedWorld.in(folder, 1, ServedCluster.settings().apis(this::withRegistry));
        run = world.run();
        run.env.putAll(
                Map.of(
                        "BELT_TIMEOUT",
                        "30s",
                        "DOCKER_CONFIG",
                        folder.toString(),
                        "COMPOSE_PROJECT_NAME",
                        "shop"));
        Files.writeString(
                folder.resolve("compose.yaml"),
                """
                services:
                  web:
                    image: registry.test/web
                    pull_policy: ${POLICY:-missing}
                    deploy: {update_config: {monitor: 1ms}}
                  other: {image: hello}
                """);
        login("ann:first");
    }

    @AfterEach
    void end() {
        world.close();
    }

    private ApiHandler withRegistry(ApiHandler api) {
        return exchange -> {
            if (exchange.path().equals("/belt/v1/images")) { // this manager has no image store
                exchange.send(200, "application/json", "[]".getBytes(UTF_8));
            } else if (!exchange.path().startsWith("/distribution/")) {
                api.answer(exchange);
            } else if (decode(Objects.toString(exchange.header("X-Registry-Auth"), ""))
                    .contains("outsider")) {
                throw ApiError.notFound("no such repository");
            } else if (decode(Objects.toString(exchange.header("X-Registry-Auth"), ""))
                    .contains(password)) {
                exchange.send(
                        200,
                        "application/json",
                        JsonObject.empty()
                                .put("sha256:" + latest.repeat(64), "Descriptor", "digest")
                                .bytes());
            } else {
                // This is the status that Docker Engine uses if the token service refuses.
                throw new ApiError(500, "token has expired");
            }
        };
    }

    private static String decode(String login) {
        return new String(Base64.getUrlDecoder().decode(login), UTF_8);
    }

    private static String loginOf(ServiceSpec spec) {
        return decode(Objects.requireNonNull(spec.registryAuth()).reveal());
    }

    private void login(String pair) throws IOException {
        Files.write(
                folder.resolve("config.json"),
                JsonObject.empty()
                        .put(
                                Base64.getEncoder().encodeToString(pair.getBytes(UTF_8)),
                                "auths",
                                "registry.test",
                                "auth")
                        .bytes());
    }

    private void belt(int exit, String line) {
        run.belt(exit, line.split(" "));
    }

    private Service web() {
        return world.served()
                .nodes()
                .store()
                .read(view -> view.serviceByName("shop_web").orElseThrow());
    }

    private List<FakeTask> tasks() {
        return world.served().nodes().tasks().all().stream()
                .filter(FakeTask.ofService("shop_web"))
                .toList();
    }

    @Test
    void anAdoptedImageStaysUntilAPullFindsAnotherOne() {
        belt(0, "compose up -d");
        String stored = "sha256:" + "a".repeat(64);
        String adopted =
                new ClusterImage(
                                        "web",
                                        AdoptedTag.of(
                                                stored, List.of("sha256:" + latest.repeat(64))),
                                        stored)
                                .name()
                        + "@"
                        + stored;
        belt(0, "service update -d --image " + adopted + " shop_web");
        world.served().nodes().api().resources().remove(StackReleases.KIND, "shop");
        belt(0, "compose pull");
        belt(0, "compose up -d");
        belt(0, "compose up -d --pull always");
        assertThat(web().spec().image()).isEqualTo(adopted);

        latest = "2";
        belt(0, "compose pull");
        belt(0, "compose up -d");
        assertThat(web().spec().image()).endsWith("2");
    }

    @Test
    void aDemandedPullUpdatesOrFailsWithTheRegistrysMessage() {
        run.env.put("POLICY", "always");
        belt(0, "compose up -d");
        latest = "2";
        belt(0, "compose up -d");
        assertThat(web().spec().image()).endsWith("2");
        password = "second";
        belt(1, "compose up -d");
        assertThat(run.err).contains("registry.test/web", "token has expired");
        belt(0, "compose up -d --pull missing");
        belt(0, "compose up -d --pull always other");
        run.env.put("POLICY", "never");
        belt(0, "compose up -d");
        belt(1, "compose run -d --pull always web");
    }

    @Test
    void aPeriodicPolicyChecksOncePerInterval() {
        run.env.put("POLICY", "every_1h30m");
        belt(0, "compose up -d");
        latest = "2";
        run.clock = InstantSource.offset(run.clock, Duration.ofMinutes(80));
        belt(0, "compose up -d");
        assertThat(web().spec().image()).endsWith("1");
        run.clock = InstantSource.offset(run.clock, Duration.ofMinutes(11));
        belt(0, "compose up -d");
        latest = "3";
        belt(0, "compose up -d");
        assertThat(web().spec().image()).endsWith("2");
    }

    @Test
    void aNewLoginChangesNothingElseAndSurvivesARollback() throws IOException {
        belt(0, "compose up -d");
        latest = "2";
        belt(0, "compose up -d --pull always");
        Service before = web();
        var resources = world.served().nodes().api().resources();
        var releases = resources.list(StackReleases.KIND);
        password = "second";
        login("ann:second");
        belt(0, "compose up --plan");
        assertThat(loginOf(web().spec())).contains("first");
        belt(0, "compose up -d");
        assertThat(run.out).isEqualTo("nothing to do\n");
        assertThat(web().specVersion()).isEqualTo(before.specVersion());
        assertThat(web().previousSpec()).isEqualTo(before.previousSpec());
        assertThat(resources.list(StackReleases.KIND)).isEqualTo(releases);
        assertThat(tasks()).hasSize(2);

        login("ann:first");
        belt(0, "compose up -d");
        assertThat(run.err).contains("keeps its stored login");
        belt(0, "service update --rollback shop_web");
        assertThat(tasks().getLast().spec().image()).endsWith("1");
        assertThat(loginOf(tasks().getLast().spec())).contains("second");
    }

    @Test
    void anUpdateThatCannotResolveItsTagDoesNotKeepTheOldDigest() {
        belt(0, "service create -d --with-registry-auth --name shop_web registry.test/web:1");
        assertThat(web().spec().image()).contains("@");
        belt(0, "service update -d --image registry.test/web:1 shop_web");
        assertThat(web().spec().image()).isEqualTo("registry.test/web:1");
        assertThat(loginOf(web().spec())).contains("first");
    }

    @Test
    void aUserWhoCannotSeeTheImageDoesNotReplaceTheStoredLogin() throws IOException {
        belt(0, "compose up -d");
        login("outsider:valid");
        belt(0, "compose up -d");
        assertThat(loginOf(web().spec())).contains("ann");
    }

    @Test
    void aStackWarnsAndRefreshesOnlyTheSameUsersLoginUnasked() throws IOException {
        belt(0, "stack deploy --with-registry-auth shop");
        password = "second";
        belt(0, "stack deploy --with-registry-auth shop");
        assertThat(run.err).contains("keep their current image", "token has expired");
        login("bob:second");
        belt(0, "stack deploy shop");
        assertThat(loginOf(web().spec())).contains("first");
        login("ann:second");
        belt(0, "stack deploy shop");
        assertThat(loginOf(web().spec())).contains("second");
    }

    @Test
    void aMovedTagIsIgnoredUntilItIsPulled() {
        belt(0, "compose pull");
        latest = "2";
        for (String removal :
                List.of(
                        "compose down",
                        "compose down web",
                        "compose down -v",
                        "compose rm -s -f",
                        "stack rm shop")) {
            belt(0, "compose up -d");
            assertThat(web().spec().image()).as("before " + removal).endsWith("1");
            belt(0, removal);
        }
        belt(0, "compose -p renamed up -d");
        assertThat(world.served().nodes().api().services().require("renamed_web").image())
                .endsWith("1");
        belt(0, "compose -p renamed down");
        belt(0, "compose down --rmi all");
        belt(0, "compose up -d");
        assertThat(web().spec().image()).endsWith("2");
    }

    @Test
    void pullsAndRollbacksDoNotAffectOtherProjects() {
        belt(0, "compose up -d");
        belt(0, "compose -p staging up -d");
        latest = "2";
        belt(0, "compose -p staging up -d --pull always");
        belt(0, "compose up -d");
        assertThat(web().spec().image()).endsWith("1");
        belt(0, "compose down -v");
        belt(0, "compose up -d");
        assertThat(web().spec().image()).endsWith("1");

        belt(0, "compose pull");
        belt(0, "compose -p staging rollback -d -y");
        belt(0, "compose up -d");
        assertThat(web().spec().image()).endsWith("2");
    }

    @Test
    void aPullTakesEffectAtTheNextDeploymentAndARollbackRevertsIt() {
        belt(0, "compose up -d");
        latest = "2";
        BeltRun ci = world.pipeline(folder, "deploy");
        ci.env.putAll(Map.of("DOCKER_CONFIG", folder.toString(), "COMPOSE_PROJECT_NAME", "shop"));
        ci.belt(0, "compose", "pull");
        latest = "3";
        assertThat(tasks()).hasSize(1);
        belt(0, "compose run -d web");
        assertThat(world.served().nodes().tasks().all().getLast().spec().image()).endsWith("2");
        assertThat(web().spec().image()).endsWith("1");
        ci.belt(0, "compose", "down", "--remove-orphans");
        ci.belt(0, "compose", "up", "-d");
        assertThat(web().spec().image()).endsWith("2");

        belt(0, "compose rollback -y");
        belt(0, "compose down -v");
        belt(0, "compose up -d");
        assertThat(web().spec().image()).endsWith("1");
    }

    @Test
    void aPullFollowsThePolicyAndReportsFailures() {
        password = "second";
        belt(1, "compose pull");
        belt(0, "compose pull --ignore-pull-failures");
        belt(0, "compose pull other");
        run.env.put("POLICY", "never");
        belt(0, "compose pull");
        belt(1, "compose pull --policy always");
    }

    @Test
    void aProjectWithoutRecordsKeepsItsImages() {
        belt(0, "compose up -d");
        var resources = world.served().nodes().api().resources();
        resources.remove(ImageTags.KIND, ImageTags.NAME);
        resources.remove(StackReleases.KIND, "shop");
        latest = "2";
        belt(0, "compose down -v");
        belt(0, "compose up -d");
        assertThat(web().spec().image()).endsWith("1");
    }

    @Test
    void aPulledImageTakesThePlaceOfItsBuild() throws IOException {
        Files.writeString(
                folder.resolve("compose.yaml"),
                "services: {web: {image: registry.test/web, build: {dockerfile_inline: FROM scratch}}}");
        run.env.put("BELT_NO_BUILD", "1"); // meant for the launcher
        // No node can build, so every plan with a build fails.
        belt(7, "compose up --dry-run");
        assertThat(run.err).contains("image.no-builder");
        belt(0, "compose up --dry-run --no-build");
        belt(0, "compose pull");
        belt(0, "compose up -d");
        assertThat(web().spec().image())
                .isEqualTo("registry.test/web:latest@sha256:" + "1".repeat(64));
        belt(7, "compose up --dry-run --build");
    }
}
