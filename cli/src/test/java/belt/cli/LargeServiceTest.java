package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.fake.CountingRelay;
import belt.client.ClusterClient;
import belt.client.Credentials;
import belt.client.ServiceSummary;
import belt.client.TaskSamples;
import belt.client.TaskSummary;
import belt.core.Deadline;
import belt.core.json.JsonObject;
import belt.model.ServiceSpec;
import belt.model.placement.HostFacts;
import belt.operations.applications.project.DeployedProject;
import belt.operations.applications.relocation.Forecast;
import belt.operations.applications.relocation.Room;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A service whose tasks are read in pages and samples.
class LargeServiceTest {
    private static final int TASKS = 5_300;

    @Test
    void isListedWholeAndExplained(@TempDir Path folder) throws IOException, InterruptedException {
        try (ServedWorld world = ServedWorld.in(folder, 1)) {
            BeltRun run = world.run();
            run.belt(
                    0,
                    "service",
                    "create",
                    "-d",
                    "--name",
                    "web",
                    "--constraint",
                    "node.labels.none==1",
                    "--replicas",
                    "" + TASKS,
                    "hello");
            ClusterClient api = world.served().nodes().api();
            assertThat(
                            Deadline.in(Duration.ofMinutes(1))
                                    .await(
                                            Duration.ofMillis(20),
                                            () ->
                                                    api
                                                            .tasks()
                                                            .list(
                                                                    Map.of(
                                                                            "service",
                                                                            List.of("web")),
                                                                    TASKS,
                                                                    TASKS)
                                                            .stream()
                                                            .anyMatch(task ->
                                                                    !task.status()
                                                                            .error()
                                                                            .isEmpty())))
                    .isTrue();
            run.belt(0, "service", "create", "-d", "--name", "small", "hello");
            world.served().nodes().awaitRunning("small", 1);
            List<ServiceSummary> both = api.services().requireAll(List.of("web", "small"));
            TaskSamples samples = api.tasks().upToDate(both);
            assertThat(samples.of(both.getLast())).hasSize(1);
            assertThat(samples.of(both.getFirst())).hasSizeBetween(200, 400);
            List<String> names =
                    IntStream.rangeClosed(1, TASKS).mapToObj(slot -> "web." + slot).toList();

            run.belt(0, "service", "ps", "web");
            assertThat(run.out.lines().map(line -> line.split("\t", -1)[1]).toList())
                    .startsWith("NAME")
                    .endsWith(names.toArray(String[]::new))
                    .hasSize(TASKS + 1);
            run.belt(0, "service", "ps", "-o", "json", "web");
            assertThat(
                            JsonObject.parseList(run.out.getBytes(StandardCharsets.UTF_8)).stream()
                                    .map(each -> each.text("name"))
                                    .toList())
                    .isEqualTo(names);
            run.belt(0, "service", "ps", "-o", "json", "-f", "desired-state=shutdown", "web");
            assertThat(run.out.strip()).isEqualTo("[]");

            run.belt(0, "why", "web");
            assertThat(run.out)
                    .contains(
                            "0 of 5300 tasks running",
                            "200 tasks pending: no suitable node",
                            "5100 older ones pending too");
            run.belt(1, "logs", "web");
            assertThat(run.err)
                    .contains("5300 tasks in total have not been scheduled")
                    .hasSizeLessThan(2_000);
            run.belt(0, "why", "web.7");
            assertThat(run.out).contains("web.7: pending", "1 task pending");
            forecastsTransferLittle(world);
            pagesAServiceThatHasMoreTasksThanItsSizeSuggests(api, both.getFirst());
        }
    }

    /// Such as right after it was scaled down.
    private static void pagesAServiceThatHasMoreTasksThanItsSizeSuggests(
            ClusterClient api, ServiceSummary web) throws IOException {
        String json =
                "{\"ID\":\"%s\",\"Spec\":{\"Name\":\"web\",\"Mode\":{\"Replicated\":{\"Replicas\":1}}}}"
                        .formatted(web.id());
        var shrunk = ServiceSummary.of(JsonObject.parse(json.getBytes(StandardCharsets.UTF_8)));
        var slots = new ArrayList<Long>();
        for (List<TaskSummary> page : api.tasks().pages(shrunk, Map.of())) {
            assertThat(page).hasSizeLessThanOrEqualTo(ServiceSummary.MAX_LISTED_TASKS);
            page.forEach(task -> slots.add(task.slot()));
        }
        assertThat(slots).hasSize(TASKS).doesNotHaveDuplicates();
    }

    private static ClusterClient client(ServedWorld world, CountingRelay relay) {
        return ClusterClient.of(
                Credentials.read(world.served().nodes().clientCertificates()),
                "127.99.0.1",
                relay.port(),
                Duration.ofMinutes(1));
    }

    private static void forecastsTransferLittle(ServedWorld world) throws IOException {
        try (var relay = new CountingRelay("127.99.0.1", world.served().port());
                var client = client(world, relay)) {
            long whole = relay.bytesDuring(() -> client.tasks().forEach(Map.of(), _ -> {}));
            long autoscaler =
                    relay.bytesDuring(() -> {
                        var room = new Room(client, client.nodes().list());
                        var machine =
                                new Room.Fresh(
                                        "new",
                                        Map.of("none", "1"),
                                        HostFacts.unknown(true),
                                        Optional.empty());
                        assertThat(room.fill(machine, 1, room.waiting()).tasks()).isEqualTo(TASKS);
                    });
            ServiceSpec web = client.services().require("web").spec();
            long forecast =
                    relay.bytesDuring(() ->
                            Forecast.of(client)
                                    .changeService(web.withConstraints(List.of()))
                                    .result());
            System.out.printf(
                    "bytes: all tasks %d, autoscaler %d, forecast %d%n",
                    whole, autoscaler, forecast);
            assertThat(List.of(autoscaler, forecast)).allMatch(bytes -> bytes < whole / 25);
            assertThat(DeployedProject.tasks(client, client.services().require("web")).count())
                    .isEqualTo(TASKS);
        }
    }

    @Test
    @Tag("full")
    void aLargeJobIsCountedExactlyFromLittleData(@TempDir Path folder) throws IOException {
        try (ServedWorld world = ServedWorld.in(folder, 1);
                var relay = new CountingRelay("127.99.0.1", world.served().port());
                var client = client(world, relay)) {
            BeltRun run = world.run();
            world.served().nodes().tasks().exit(task -> task.spec().job(), 0);
            run.belt(
                    0,
                    ("service create --name batch --mode replicated-job --max-concurrent 1000 --replicas "
                                    + TASKS
                                    + " hello")
                            .split(" "));
            assertThat(run.out + run.err).contains("5300 of 5300 runs done");
            run.env.put("BELT_API_PORT", Integer.toString(relay.port()));
            long whole = relay.bytesDuring(() -> run.belt(0, "service", "ps", "-q", "batch"));
            assertThat(run.out).hasLineCount(TASKS);
            assertThat(relay.bytesDuring(() -> run.belt(0, "why", "batch"))).isLessThan(whole / 5);
            assertThat(run.out).contains("5300 complete");
            long uncompressed = relay.bytesDuring(() -> client.tasks().forEach(Map.of(), _ -> {}));
            assertThat(relay.bytesDuring(() -> run.belt(0, "node", "drain", "--plan", "node1")))
                    .isLessThan(uncompressed / 25);
        }
    }
}
