package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.daemon.testkit.FakeTask;
import belt.daemon.testkit.FakeTasks;
import belt.model.PortConfig;
import belt.model.ServiceSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The options and the output that a project's scripts depend on.
class ComposeScriptsTest {
    @TempDir private Path folder;

    private void write(String services) throws IOException {
        Files.writeString(
                folder.resolve("compose.yaml"),
                "name: shop\nvolumes: {data: {}}\nservices:\n" + services.indent(2));
    }

    private static String compose(BeltRun run, int exit, String line) {
        run.belt(exit, ("compose " + line).split(" "));
        return run.out;
    }

    @Test
    void acceptsTheGlobalOptionsOfCompose() throws IOException {
        var run = new BeltRun(folder);
        write("web: {image: hello}");
        assertThat(compose(run, 0, "--ansi never -f compose.yaml version --short"))
                .matches("2\\.\\d+\\.\\d+\n");
        assertThat(compose(run, 0, "--version")).startsWith("Docker Compose version v2.");
        compose(
                run,
                0,
                "--no-ansi --compatibility --progress quiet --parallel 1 build --parallel web");
        assertThat(run.err).isEqualTo("no services to build\n");
        compose(run, 2, "cp a b");
    }

    @Test
    void equalNoticesArePrintedOnce() throws IOException {
        var run = new BeltRun(folder);
        write(
                "a: &common {image: hello, cpu_shares: 5}\nb: *common\nc: {image: hello, cpu_shares: 7}");
        compose(run, 0, "config -q");
        assertThat(run.err).hasLineCount(1).contains("a.cpu_shares is ignored", "(also in b, c)");
    }

    @Test
    void aPlanLeadsWithItsChanges() throws IOException {
        try (ServedWorld world = ServedWorld.in(folder, 1)) {
            BeltRun run = world.run();
            write("db: {image: hello}\nweb: {image: 'hello:1', depends_on: [db]}");
            compose(run, 0, "up -d");
            String image = "hello:2@sha256:" + "a".repeat(64);
            write(
                    "db: {image: hello}\nweb: {image: '%s', depends_on: [db], ports: ['81:80'], volumes: ['data:/data:ro']}"
                            .formatted(image));
            assertThat(compose(run, 0, "up --dry-run --force-recreate web"))
                    .isEqualTo(
"""
~ service shop_web
  - image: hello:1
  + ports: 81:80
  recreate the containers
  + image: hello:2
  + volumes: shop_data:/data:ro
= unchanged: 1 network, 1 service
""");
            assertThat(compose(run, 0, "up --dry-run -v")).contains(image, "= service shop_db");
            assertThat(compose(run, 0, "up --dry-run -o json")).contains(image, "shop_default");
        }
    }

    @Test
    void theOptionsOfRunApplyOnlyToItsContainer() throws IOException {
        try (ServedWorld world = ServedWorld.in(folder, 1)) {
            BeltRun run = world.run();
            write("web: {image: hello, ports: ['81:80'], volumes: ['data:/data']}");
            compose(run, 0, "up -d");
            compose(
                    run,
                    0,
                    "run -d --name tool -p 82:80 -v shop_data:/old -v spare:/data -l a=b web");
            ServiceSpec job = world.served().nodes().api().services().require("shop_tool").spec();
            assertThat(job.container().mounts())
                    .extracting(mount -> mount.source() + ":" + mount.target())
                    .containsExactlyInAnyOrder("shop_data:/old", "spare:/data");
            assertThat(job.ports()).extracting(PortConfig::published).containsExactly(82);
            assertThat(job.container().labels()).containsEntry("a", "b");
            compose(run, 1, "run -d --name tool web");
            compose(run, 2, "run -v data:relative web");
            assertThat(compose(run, 0, "up -d")).isEqualTo("nothing to do\n");
        }
    }

    @Test
    void aServiceOfAnInactiveProfileIsNotTakenForARenamedOne() throws IOException {
        try (ServedWorld world = ServedWorld.in(folder, 1)) {
            BeltRun run = world.run();
            write(
                    "web: {image: hello, volumes: ['data:/data']}\ntool: {image: hello, volumes: ['data:/data'], profiles: [extra]}");
            compose(run, 0, "up -d tool");
            compose(run, 0, "up -d");
            assertThat(compose(run, 0, "ps --services").lines()).containsExactly("tool", "web");
        }
    }

    @Test
    void upEndsWithTheExitCodeOfAService() throws IOException {
        try (ServedWorld world = ServedWorld.in(folder, 1)) {
            BeltRun run = world.run();
            run.env.put("BELT_TIMEOUT", "30s");
            FakeTasks tasks = world.served().nodes().tasks();
            write("db: {image: 'hello:1'}\ntests: {image: hello, depends_on: [db]}");
            tasks.exit(FakeTask.ofService("shop_tests"), 3);
            compose(run, 2, "up -d --exit-code-from tests");
            compose(run, 3, "up --no-color -t 1 --exit-code-from tests");
            assertThat(tasks.running()).isEmpty();

            write("db: {image: 'hello:2'}\nweb: {image: hello, depends_on: [db]}");
            compose(run, 0, "up --wait --wait-timeout 30 --no-recreate");
            assertThat(compose(run, 0, "ps --format {{.Image}}").lines())
                    .containsExactly("hello:1", "hello:latest");
            compose(run, 0, "kill");
            assertThat(tasks.running()).isEmpty();
        }
    }
}
