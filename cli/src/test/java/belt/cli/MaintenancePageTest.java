package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.fake.ServedCluster;
import belt.daemon.testkit.FakeMachine;
import belt.daemon.testkit.FakeTask;
import belt.daemon.testkit.FakeTasks;
import belt.model.route.ProxyLabels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `belt compose maintenance` and `belt stack maintenance`, in a real cluster whose tasks are not.
@Tag("full")
class MaintenancePageTest {
    private static final String NOTICE =
            "shop is in maintenance (all routes); to end it, run belt stack maintenance off shop";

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
        write("web", "{host: a.test, https: false}");
        belt(0, "compose up -d");
    }

    private void write(String service, String routes) throws IOException {
        Files.writeString(
                folder.resolve("compose.yaml"),
                "name: shop\nservices: {%s: {image: belt.internal/web:1, x-belt: {routes: [%s]}}}"
                        .formatted(service, routes));
    }

    private String belt(int exit, String line) {
        run.belt(exit, line.split(" "));
        return run.out + run.err;
    }

    /// For each running proxy, whether it has a page.
    private List<Boolean> proxies() {
        return world.served().nodes().tasks().running().stream()
                .filter(FakeTask.ofService(ProxyLabels.SERVICE))
                .map(task ->
                        task.spec().task().container().configs().stream()
                                .anyMatch(file -> file.target().startsWith("/maintenance-")))
                .toList();
    }

    @Test
    void onlyTheCommandEndsIt(@TempDir Path checkout) throws IOException {
        Files.writeString(folder.resolve("503.html"), "100% später");
        world.pipeline(checkout, "read").belt(4, "stack", "maintenance", "on", "shop");

        assertThat(belt(0, "compose maintenance on --page 503.html --retry-after 10m"))
                .contains(NOTICE);
        assertThat(proxies()).containsExactly(true);
        belt(0, "compose maintenance on --plan --exit-code");
        assertThat(belt(0, "history")).contains("stack shop: maintenance on");
        long last = world.served().nodes().api().system().history().getLast().number();
        assertThat(belt(10, "undo -y " + last)).contains("only belt stack maintenance");

        write("www", "{host: a.test, https: false}, {host: b.test, https: false}");
        assertThat(belt(0, "compose up -d --remove-orphans"))
                .containsOnlyOnce(NOTICE)
                .contains("shop_www is in maintenance at http://b.test/");
        for (String line :
                List.of(
                        "why b.test",
                        "compose rollback -d -y",
                        "compose ps",
                        "stack ps shop",
                        "compose down --remove-orphans",
                        "compose up -d")) {
            assertThat(belt(0, line)).as(line).contains(NOTICE);
        }
        assertThat(proxies()).contains(true);

        assertThat(belt(0, "-c demo compose maintenance off b.test"))
                .contains(
                        "(all routes, except b.test/)", "belt -c demo stack maintenance off shop");
        BeltRun pipeline = world.pipeline(checkout, "deploy");
        pipeline.belt(0, "stack", "maintenance", "off", "shop");
        assertThat(pipeline.out).isEqualTo("shop is not in maintenance\n");
        assertThat(proxies()).containsExactly(false);
        assertThat(belt(0, "compose ps")).doesNotContain("maintenance");
    }

    @Test
    void failsUnlessTheProxiesServeThePage() throws IOException {
        Files.write(folder.resolve("large"), new byte[65_537]);
        Files.write(folder.resolve("latin1"), new byte[] {(byte) 0xe4});
        assertThat(belt(2, "compose maintenance on --page large"))
                .contains("larger than the limit");
        assertThat(belt(2, "compose maintenance on --page latin1")).contains("not valid UTF-8");
        for (String words :
                List.of("", "maybe", "on --allow 10.1", "on --retry-after 5", "off --allow none")) {
            belt(2, "compose maintenance " + words);
        }
        assertThat(belt(5, "compose maintenance on other.test")).contains("its routes: a.test/");
        belt(5, "stack maintenance off shpo");

        belt(0, "service update -d --label-add belt.yaml.environment=production shop_web");
        for (String words :
                List.of(
                        "maintenance on",
                        "stop",
                        "start",
                        "restart",
                        "kill",
                        "rm -f",
                        "rollback",
                        "pull",
                        "exec web true",
                        "down")) {
            assertThat(belt(10, "compose " + words)).contains("belongs to environment production");
        }
        belt(10, "compose cp web:/a .");
        Files.writeString(folder.resolve("Dockerfile"), "FROM scratch");
        Files.writeString(folder.resolve("built.yaml"), "name: shop\nservices: {web: {build: .}}");
        belt(10, "compose -f built.yaml build");
        belt(10, "stack maintenance on shop");
        assertThat(belt(0, "history")).doesNotContain("maintenance");

        world.served()
                .nodes()
                .tasks()
                .fail(FakeTasks.Step.START, FakeTask.ofService(ProxyLabels.SERVICE), "no room");
        assertThat(belt(1, "-c demo stack maintenance on shop")).contains("service.proxy-behind");
    }
}
