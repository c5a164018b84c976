package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.command.Exit;
import belt.cli.fake.ServedCluster;
import belt.client.ServiceSummary;
import belt.client.VolumeClient;
import belt.core.Deadline;
import belt.daemon.testkit.FakeMachine;
import belt.model.ServiceSpec;
import belt.model.UpdateStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Rollbacks of one service of a Compose project, in a cluster in this process.
@Tag("full")
class ServiceRollbackTest {
    private static final String ROLLBACK = "service rollback -d shop_web";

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

    private ServiceSummary web() {
        return world.served().nodes().api().services().require("shop_web");
    }

    private ServiceSpec deploy(int version, String setting) throws IOException {
        run.env.put("V", Integer.toString(version));
        Files.writeString(
                folder.resolve("compose.yaml"),
                """
                name: shop
                volumes: {a: {}, b: {}}
                secrets: {key: {environment: V}}
                services:
                  web:
                    image: belt.internal/web:1
                    environment: [V]
                    secrets: [key]
                    deploy: {update_config: {monitor: 1ms}, rollback_config: {monitor: 1ms}}
                """
                        + setting.indent(4));
        belt(0, "compose up -d --accept-risk data-loss");
        return web().spec();
    }

    @Test
    void restoresSecretsFilesAndSettingsWithoutUsingUpARelease() throws IOException {
        String bind = "volumes: ['./page:/page:ro']";
        Files.writeString(folder.resolve("page"), "one");
        ServiceSpec first =
                deploy(1, bind + "\nx-belt: {autoscale: {min: 1, max: 3, cpus: 70%}}\ncpus: 0.1");
        belt(Exit.BAD_INPUT, ROLLBACK);
        assertThat(run.err).contains("service shop_web does not have a previous spec");
        Files.writeString(folder.resolve("page"), "two");
        ServiceSpec second = deploy(2, bind);

        belt(0, "service rollback shop_web");
        assertThat(run.out).isEqualTo("shop_web\n");
        assertThat(run.err).contains("belt compose rollback -p shop");
        assertThat(web().spec()).isEqualTo(first);
        assertThat(web().updateStatus().map(UpdateStatus::state))
                .contains(UpdateStatus.State.ROLLBACK_COMPLETED);

        belt(0, ROLLBACK);
        assertThat(web().spec()).isEqualTo(second);
        belt(0, "compose rollback -y -d");
        assertThat(web().spec().container()).isEqualTo(first.container());
    }

    @ParameterizedTest
    @ValueSource(strings = {"restart", "stop", "stop,start"})
    void refersToTheReleaseAfterARestartOrStop(String commands) throws IOException {
        deploy(1, "");
        deploy(2, "");
        for (String command : commands.split(",")) {
            belt(0, "compose " + command + " web");
        }

        belt(10, ROLLBACK);
        assertThat(run.err).contains("same as its current one", "belt compose rollback -p shop");
        belt(0, "service update --rollback -d shop_web");
        assertThat(run.err).contains("same as its current one");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {ROLLBACK, "service update --rollback -d shop_web", "compose rollback -d"})
    void asksBeforeItRemovesTheProtectionOfARoute(String rollback) throws IOException {
        String route = "x-belt: {routes: [{host: a.test, https: false%s}]}";
        ServiceSpec open = deploy(1, route.formatted(""));
        ServiceSpec restricted = deploy(2, route.formatted(", allow: [192.0.2.0/24]"));

        belt(10, rollback + " -y");
        assertThat(run.err).contains("more clients access to a.test/", "expose");
        assertThat(web().spec()).isEqualTo(restricted);

        belt(0, rollback + " -y --accept-risk expose");
        assertThat(web().spec().settings().routing()).isEqualTo(open.settings().routing());
    }

    @ParameterizedTest
    @ValueSource(strings = {"undo", "op cancel service/shop_web"})
    void asksBeforeItRevertsAnUpdateThatProtectsARoute(String command) throws Exception {
        deploy(1, "x-belt: {routes: [{host: a.test, https: false}]}");
        // The constraint keeps the update running, so that it can be canceled.
        belt(
                0,
                "service update -y -d --label-add belt.route.1.allow=192.0.2.0/24"
                        + " --constraint-add node.labels.none==1 shop_web");
        ServiceSpec restricted = web().spec();
        assertThat(
                        Deadline.in(Duration.ofMinutes(1))
                                .await(
                                        Duration.ofMillis(20),
                                        () -> web().updateStatus().isPresent()))
                .isTrue();

        belt(10, command + " -y");
        assertThat(run.err).contains("more clients access to a.test/");
        assertThat(web().spec()).isEqualTo(restricted);

        belt(0, command + " -y --accept-risk expose");
        assertThat(web().spec().labels()).doesNotContainKey("belt.route.1.allow");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ROLLBACK,
                "service update --rollback -d shop_web",
                "undo",
                "op cancel service/shop_web"
            })
    void everyWayBackAsksBeforeItSwitchesToOtherData(String command) throws Exception {
        ServiceSpec first = deploy(1, "volumes: ['a:/data']");
        // The delay keeps the update running, so that it can be canceled.
        String update =
                "service update -y -d --update-delay 1h --mount-rm /data"
                        + " --mount-add type=volume,source=shop_b,target=/data"
                        + " --label-add belt.claims=shop_b shop_web";
        belt(10, update);
        belt(0, update + " --accept-risk data-loss");
        ServiceSpec switched = web().spec();
        VolumeClient volumes = world.served().nodes().api().volumes();
        assertThat(
                        Deadline.in(Duration.ofMinutes(1))
                                .await(
                                        Duration.ofMillis(20),
                                        () ->
                                                web().updateStatus().isPresent()
                                                        && volumes.claims().stream()
                                                                .anyMatch(claim ->
                                                                        claim.volume()
                                                                                .equals("shop_b"))))
                .isTrue();

        belt(10, command + " -y");
        assertThat(run.err).contains("will no longer see its data in /data", "data-loss");
        assertThat(web().spec()).isEqualTo(switched);

        belt(0, command + " -y --accept-risk data-loss");
        assertThat(web().spec().container().mounts()).isEqualTo(first.container().mounts());
    }

    @Test
    void asksBeforeAProtectedServiceReturnsToAPublicHost() throws IOException {
        for (String route :
                List.of("host: a.test, path: /admin", "host: b.test, allow: [10.0.0.1]")) {
            Files.writeString(
                    folder.resolve("compose.yaml"),
                    """
                    name: shop
                    services:
                      web: {image: belt.internal/web:1, x-belt: {routes: [{host: a.test, https: false}]}}
                      admin: {image: belt.internal/web:1, x-belt: {routes: [{%s, https: false}]}}
                    """
                            .formatted(route));
            belt(0, "compose up -d");
        }

        belt(10, "compose rollback -d -y");
        assertThat(run.err).contains("more clients access to a.test/admin");
    }

    @ParameterizedTest
    @ValueSource(strings = {ROLLBACK, "compose rollback -d", "undo -d", "undo --only"})
    void asksBeforeAProtectedPathFallsToAnotherProject(String command) throws IOException {
        Files.writeString(
                folder.resolve("site.yaml"),
                """
                name: site
                services:
                  web: {image: belt.internal/web:1, x-belt: {routes: [{host: a.test, https: false}]}}
                """);
        belt(0, "compose -f site.yaml up -d");
        deploy(1, "");
        ServiceSpec restricted =
                deploy(
                        1,
                        "x-belt: {routes: [{host: a.test, path: /admin, https: false, allow: [10.0.0.1]}]}");

        belt(10, command + " -y");
        assertThat(run.err).contains("more clients access to a.test/admin");
        assertThat(web().spec()).isEqualTo(restricted);

        belt(0, command + " -y --accept-risk expose");
        assertThat(web().spec().hasRoutes()).isFalse();
    }

    @Test
    void asksBeforeUndoReopensAPort() throws IOException {
        ServiceSpec open = deploy(1, "ports: ['9000:80']");
        belt(0, "service update -y -d --publish-rm 80 shop_web");

        belt(10, "undo -y");
        assertThat(run.err).contains("9000:80/tcp of shop_web");
        assertThat(web().spec().ports()).isEmpty();

        belt(0, "undo -y --accept-risk expose");
        assertThat(web().spec().ports()).isEqualTo(open.ports());
    }

    @Test
    void asksBeforeAServiceOutsideAProjectReopensAPort() {
        belt(0, "service create -d --name shop_web -p 9000:80 hello");
        belt(0, "service update -y -d --publish-rm 80 shop_web");

        for (String command : List.of(ROLLBACK, "undo")) {
            belt(10, command + " -y");
            assertThat(run.err).contains("9000:80/tcp of shop_web");
        }
        assertThat(web().spec().ports()).isEmpty();

        belt(0, ROLLBACK + " --accept-risk expose");
        assertThat(web().spec().ports()).hasSize(1);
    }

    @Test
    void suggestsTheFullNameOfAComposeService() throws IOException {
        deploy(1, "");

        belt(Exit.NOT_FOUND, "service rollback web");
        assertThat(run.err).contains("did you mean shop_web?");
    }

    @Test
    void changesNothingIfASecretWasRemoved() throws IOException {
        String secret = deploy(1, "").container().secrets().getFirst().name();
        ServiceSpec second = deploy(2, "");
        belt(0, "secret rm -y " + secret);
        belt(Exit.BAD_INPUT, ROLLBACK);
        assertThat(run.err).contains(secret);
        assertThat(web().spec()).isEqualTo(second);
    }

    @Test
    void changesNothingIfNoNodeHasTheImage() {
        String lost = "belt.internal/lost:1@sha256:" + "a".repeat(64);
        belt(0, "service create -d --name shop_web " + lost);
        belt(0, "service update -d --image hello shop_web");
        belt(10, ROLLBACK);
        assertThat(run.err).contains("no node has the image " + lost);
        assertThat(web().spec().image()).isEqualTo("hello");
    }

    @Test
    void worksThroughAManagerThatCannotListImages(@TempDir Path other) {
        try (ServedWorld withoutEngine = ServedWorld.in(other, 1)) {
            run = withoutEngine.run();
            belt(
                    0,
                    "service create -d --name shop_web belt.internal/web:1@sha256:"
                            + "a".repeat(64));
            belt(0, "service update -d --image hello shop_web");
            belt(0, ROLLBACK);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    ports: ['9000:80']   | ports: []            | expose    | 9000:80/tcp of shop_web
                    volumes: ['a:/data'] | volumes: ['b:/data'] | data-loss | shop_b
                    """)
    void asksForTheSameRisksAsTheRollbackOfARelease(
            String before, String after, String risk, String subject) throws IOException {
        ServiceSpec first = deploy(1, before);
        ServiceSpec second = deploy(2, after);
        belt(10, ROLLBACK + " -y");
        assertThat(run.err).contains(risk, subject);
        assertThat(web().spec()).isEqualTo(second);
        belt(0, ROLLBACK + " --accept-risk " + risk);
        assertThat(web().spec()).isEqualTo(first);

        deploy(2, after);
        belt(10, "service update --rollback -d -y shop_web");
        assertThat(run.err).contains(risk, subject);
        belt(0, "service update --rollback -d shop_web --accept-risk " + risk);
    }
}
