package belt.cli;

import static belt.cli.HostedCluster.words;
import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.fake.ServedCluster;
import belt.daemon.testkit.FakeTask;
import belt.http.server.ApiHandler;
import belt.model.FileConflict;
import belt.model.LocalVolume;
import belt.model.NodeVolumes;
import belt.model.ProjectMount;
import belt.model.VolumeIdentity;
import belt.spec.ApiError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A pipeline with the role deploy, whose tasks run on a worker.
class PipelineTest {
    private static final String UP = "-y compose -p shop up --build --wait";

    @TempDir private Path folder;
    @TempDir private Path checkout;
    private final List<String> denied = new CopyOnWriteArrayList<>();

    private ApiHandler recordDenials(ApiHandler api) {
        return exchange -> {
            try {
                api.answer(exchange);
            } catch (ApiError e) {
                if (e.status() == 403) {
                    denied.add(exchange.method() + " " + exchange.path());
                }
                throw e;
            }
        };
    }

    @Test
    void deploysWithinItsRoleAndLearnsOfConflicts() throws IOException {
        var volume =
                new LocalVolume(
                        "shop_bind-data-html",
                        false,
                        VolumeIdentity.create(),
                        false,
                        List.of(new FileConflict(ProjectMount.CONTENT + "/page", "")),
                        null);
        var held = new CopyOnWriteArrayList<LocalVolume>();
        Path page =
                Files.writeString(
                        Files.createDirectory(checkout.resolve("html")).resolve("page"), "one");
        Files.writeString(
                checkout.resolve("compose.yaml"),
                """
                services:
                  web:
                    image: belt.internal/web:1
                    volumes: ['./html:/html', './data:/data']
                    deploy: {placement: {constraints: [node.role==worker]}}
                """);
        try (ServedWorld world =
                ServedWorld.in(
                        folder,
                        2,
                        ServedCluster.settings()
                                .apis(this::recordDenials)
                                .machines(machine ->
                                        machine.keepingImages()
                                                .holding(() ->
                                                        new NodeVolumes(
                                                                machine.name().equals("node2")
                                                                        ? held
                                                                        : List.of(),
                                                                List.of()))))) {
            world.push(folder, "web:1", "null");
            BeltRun ci = world.pipeline(checkout, "deploy");
            ci.env.put("BELT_TIMEOUT", "30s");
            ci.belt(0, words(UP));
            Files.writeString(page, "second");
            ci.belt(0, words(UP));
            ci.belt(0, words("compose -p shop logs web"));
            assertThat(ci.out).contains("world");
            ci.belt(0, words("-y compose -p shop rollback -d"));
            ci.belt(0, words("-y stack deploy -d -c compose.yaml other"));
            ci.belt(0, words(UP));
            held.add(volume);
            ci.belt(1, words(UP));
            assertThat(ci.err).contains("./html/page was not updated");
            assertThat(denied).isEmpty();
        }
    }

    @Test
    void aRoleLimitStopsADeploymentBeforeItsFirstChange() throws IOException {
        try (ServedWorld world = ServedWorld.in(folder, 1)) {
            Files.writeString(
                    folder.resolve("compose.yaml"),
                    "services: {app: {image: hello}, vpn: {image: hello, privileged: true}}");
            world.run().belt(0, words(UP));
            Files.writeString(
                    checkout.resolve("compose.yaml"),
                    "services: {app: {image: hello, user: ci}, vpn: {image: hello}}");
            BeltRun ci = world.pipeline(checkout, "deploy");

            ci.belt(4, words(UP));

            assertThat(ci.err).contains("service shop_vpn has host access");
            assertThat(world.served().nodes().api().services().require("shop_app").previousSpec())
                    .isEmpty();
        }
    }

    @Test
    void theWorkerChecksTheRoleOfARelayedClient() {
        try (ServedWorld world = ServedWorld.in(folder, 2)) {
            world.run()
                    .belt(
                            0,
                            words(
                                    "service create -d --name db --constraint node.role==worker --label %s=%d hello"
                                            .formatted(
                                                    FakeTask.PROCESS,
                                                    ProcessHandle.current().pid())));
            world.served().awaitRest();
            String[] forward = words("port-forward db 0:80");
            BeltRun reader = world.pipeline(checkout, "read");
            reader.belt(4, forward);
            assertThat(reader.err).contains("needs the role deploy");
            BeltRun ci = world.pipeline(checkout, "deploy");
            ci.belt(4, forward);
            assertThat(ci.err).contains("uses the network of its node", "has the role deploy");

            world.served().nodes().node("node2").stop();
            ci.belt(7, forward);
            assertThat(ci.err).contains("cannot reach node2 through a manager");
        }
    }
}
