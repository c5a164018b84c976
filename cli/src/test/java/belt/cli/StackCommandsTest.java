package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.ClusterClient;
import belt.client.NetworkSummary;
import belt.client.ServiceSummary;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.FakeTasks;
import belt.model.UpdateStatus;
import belt.operations.diagnosis.why.Explainer;
import belt.operations.workspace.state.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What stack commands do to a real cluster, in which order, and their output.
class StackCommandsTest {

    @TempDir private Path folder;
    private ServedWorld world;
    private BeltRun run;
    private ClusterClient api;

    @BeforeEach
    void begin() throws IOException {
        world = ServedWorld.in(folder, 1);
        run = world.run();
        api = world.served().nodes().api();
        Files.writeString(folder.resolve("shop.yaml"), "services: {api: {image: hello}}\n");
    }

    @AfterEach
    void end() {
        world.close();
    }

    /// The changes that the cluster has made, in their order.
    private List<String> history() {
        run.belt(0, "history", "-o", "template={{action}} {{object.name}}");
        return run.out.lines().toList();
    }

    @Test
    void aStackIsMadeFromItsNetworksUp() {
        run.belt(0, "stack", "deploy", "-d", "-c", "shop.yaml", "shop");
        assertThat(run.err)
                .contains(
                        "+ network shop_default  overlay", "+ service shop_api  hello, 1 replica");
        assertThat(history()).containsExactly("create shop_default", "create shop_api");
        world.served().nodes().awaitRunning("shop_api", 1);
        run.belt(0, "stack", "deploy", "-d", "-c", "shop.yaml", "-o", "json", "mall");
        assertThat(run.out).contains("\"action\": \"create\"", "\"name\": \"mall_api\"");
    }

    @Test
    void anInvalidServiceIsRefusedBeforeAnythingIsCreated() throws IOException {
        Files.writeString(
                folder.resolve("shop.yaml"),
                "services: {api: {image: hello, deploy: {resources: {limits: {memory: 1k}}}}}\n");
        run.belt(2, "stack", "deploy", "-c", "shop.yaml", "shop");
        assertThat(run.err).contains("shop.yaml:1:17", "invalid memory value");
        assertThat(history()).isEmpty();
    }

    @Test
    void whatTheClusterRefusesLeavesNothingBehind() throws IOException {
        // Only the leader detects that the second network overlaps the first.
        Files.writeString(
                folder.resolve("shop.yaml"),
                """
                services: {api: {image: hello, networks: [default, other]}}
                networks:
                  default: {ipam: {config: [{subnet: 10.90.0.0/24}]}}
                  other: {ipam: {config: [{subnet: 10.90.0.0/25}]}}
                """);
        for (String flag : List.of("--plan", "--yes")) {
            run.belt(2, "stack", "deploy", flag, "-c", "shop.yaml", "shop");
            assertThat(run.err).contains("overlaps");
        }
        assertThat(history()).isEmpty();
        assertThat(api.services().list()).isEmpty();
        assertThat(api.networks().list())
                .extracting(NetworkSummary::name)
                .doesNotContain("shop_default");
    }

    @Test
    void stacksAreFoundByTheirLabel() {
        String label = "com.docker.stack.namespace=";
        run.belt(0, "service", "create", "-d", "--name", "web", "--label", label + "old", "hello");
        run.belt(0, "service", "create", "-d", "--name", "db", "--label", label + "new", "hello");
        run.belt(0, "stack", "ls", "-q");
        assertThat(run.out).isEqualTo("new\nold\n");
        run.belt(0, "stack", "services", "old", "--format", "{{.Name}} {{.Replicas}}");
        assertThat(run.out).startsWith("web ");
        run.belt(5, "stack", "ps", "olt");
        assertThat(run.err).contains("nothing found in stack olt", "old");
        run.belt(0, "stack", "rm", "old");
        assertThat(api.services().list()).extracting(ServiceSummary::name).containsExactly("db");
    }

    @Test
    void withoutAFileTheUsualNamesAreRead() throws IOException {
        run.belt(2, "stack", "config");
        assertThat(run.err).contains("no Compose file found", "compose.yaml");
        Files.move(folder.resolve("shop.yaml"), folder.resolve("docker-compose.yml"));
        run.belt(0, "stack", "config");
        assertThat(run.out).isEqualTo("services:\n  api:\n    image: hello\n");
    }

    @Test
    void aSecondDeploymentIsNoChange() throws IOException {
        Files.writeString(folder.resolve("word"), "hunter2");
        Files.writeString(
                folder.resolve("shop.yaml"),
                "services: {api: {image: hello, secrets: [word]}}\nsecrets: {word: {file: word}}\n");
        run.belt(0, "stack", "deploy", "-d", "-c", "shop.yaml", "shop");
        List<String> first = history();
        run.belt(0, "stack", "deploy", "-d", "-c", "shop.yaml", "shop");
        assertThat(history()).contains("create shop_word").isEqualTo(first);
    }

    @Test
    void theSameWordsInAnotherOrderAreAChange() throws IOException {
        for (String words : List.of("[cp, a, b]", "[cp, b, a]", "[cp, b, a, a]")) {
            Files.writeString(
                    folder.resolve("shop.yaml"),
                    "services: {api: {image: hello, command: " + words + "}}\n");
            run.belt(0, "stack", "deploy", "-d", "-c", "shop.yaml", "shop");
            assertThat(api.services().require("shop_api").spec().command()).hasToString(words);
        }
    }

    @Test
    void aDeploymentThatHasReachedTheFileEndsWell() throws IOException {
        String file =
                "services: {api: {image: hello, user: %s, deploy: {update_config: {monitor: 300ms}, restart_policy: {delay: 10ms}}}}\n";
        Files.writeString(folder.resolve("shop.yaml"), file.formatted("one"));
        run.belt(0, "stack", "deploy", "-c", "shop.yaml", "shop");
        FakeTasks.Rule failing =
                world.served().nodes().tasks().fail(FakeTasks.Step.START, _ -> true, "not now");
        Files.writeString(folder.resolve("shop.yaml"), file.formatted("two"));
        run.belt(1, "stack", "deploy", "-c", "shop.yaml", "shop");
        assertThat(run.err).contains("is paused");
        run.belt(1, "stack", "deploy", "-c", "shop.yaml", "shop");

        failing.lift();
        world.served().nodes().awaitRunning("shop_api", 1);
        assertThat(api.services().require("shop_api").updateStatus().map(UpdateStatus::state))
                .contains(UpdateStatus.State.PAUSED);
        run.belt(0, "stack", "deploy", "-c", "shop.yaml", "shop");
    }

    @Test
    void whyNamesAProgramThatEndsByItself() throws IOException {
        Files.writeString(
                folder.resolve("shop.yaml"),
                "services: {api: {image: hello, deploy: {restart_policy: {delay: 1h}}}}\n");
        run.belt(0, "stack", "deploy", "-d", "-c", "shop.yaml", "shop");
        world.served().nodes().awaitRunning("shop_api", 1);
        var task = world.served().nodes().tasks().running().getFirst();
        var begunEarlier = new Explainer((_, _) -> Optional.empty(), api, InstantSource.system());
        task.print("going into the background");
        task.exit(0);
        Await.until("it has ended", () -> api.services().list().getFirst().running() == 0);
        assertThat(begunEarlier.explain("shop_api").reasons())
                .anyMatch(reason -> reason.startsWith("1 task exited with code 0"));
        run.belt(0, "why", "shop_api");
        assertThat(run.out)
                .contains("1 task exited with code 0")
                .endsWith("its last log line: going into the background\n");
        run.belt(5, "why", "api");
        assertThat(run.err).contains("STACK_NAME: shop_api");
    }

    @Test
    void whyCountsAServiceHoweverItIsNamed() throws IOException {
        Files.writeString(
                folder.resolve("shop.yaml"),
                "services: {api: {image: hello, deploy: {mode: global}}}\n");
        run.belt(0, "stack", "deploy", "-d", "-c", "shop.yaml", "shop");
        String task = world.served().nodes().awaitRunning("shop_api", 1).getFirst().id();
        run.belt(0, "why", api.services().require("shop_api").id().substring(0, 12));
        assertThat(run.out).startsWith("shop_api: 1 of 1 task running");
        assertThat(
                        new Explainer((_, _) -> Optional.empty(), api, InstantSource.system())
                                .explain(task)
                                .nodes())
                .isEmpty();
    }

    @Test
    void upAndDownDoNotOverlookTheStateBesideTheirFile(@TempDir Path elsewhere) throws IOException {
        Files.writeString(
                elsewhere.resolve("belt.yaml"),
                "cluster: far\nmachines: [{name: m1, role: manager}]\n");
        new Workspace(elsewhere.resolve(".belt")).create("far", "local", Map.of());
        for (String verb : List.of("up", "down")) {
            run.belt(5, verb, "--plan", elsewhere.toString());
            assertThat(run.err).contains("cluster far is stored in " + elsewhere);
        }
        run.belt(2, "up", "shop.yaml");
        assertThat(run.err).contains("this looks like a Compose file");
    }
}
