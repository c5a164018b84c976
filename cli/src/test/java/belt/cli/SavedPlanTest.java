package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/// A saved plan compares data, including what its lines do not show.
@Tag("full")
class SavedPlanTest {
    private static final List<String> WITHOUT_CHANGES =
            List.of(
                    "cluster autoscale",
                    "cluster resume",
                    "compose maintenance off -p old",
                    "compose start -p old",
                    "stack maintenance off old",
                    "image rm shop:9",
                    "ls --refresh");

    @TempDir private Path folder;
    private PlanWorld world;
    private BeltRun run;

    @BeforeEach
    void begin() throws IOException, GeneralSecurityException {
        world = PlanWorld.in(Files.createDirectory(folder.resolve("world")));
        world.reset();
        run = world.run();
    }

    @AfterEach
    void end() {
        world.close();
    }

    private void write(String file, String text) throws IOException {
        Files.writeString(folder.resolve("world").resolve(file), text);
    }

    private void assertBinds(String command, String file, String text) throws IOException {
        write(file, text.formatted("reviewed"));
        run.belt(0, HostedCluster.words("plan --save p.plan " + command));
        run.belt(0, "apply", "--plan", "p.plan");
        write(file, text.formatted("other"));
        run.belt(6, "apply", "p.plan");
        assertThat(run.err).contains("the steps are the same");
        assertThat(world.api().takeChanges()).isEmpty();
    }

    @TestFactory
    Stream<DynamicTest> everyCommandComparesDataAndIgnoresWording() {
        return CommandLines.savable().stream()
                .map(line -> DynamicTest.dynamicTest(line, () -> compareData(line)));
    }

    private void compareData(String command) throws IOException {
        run.belt(0, HostedCluster.words("plan --save p.plan " + command));
        JsonObject plan = JsonObject.parse(Files.readAllBytes(folder.resolve("world/p.plan")));

        var steps =
                new ArrayList<>(
                        plan.objects("steps").stream()
                                .map(step -> step.put(List.of("other words"), "lines").members())
                                .toList());
        assertThat(steps.isEmpty()).isEqualTo(WITHOUT_CHANGES.contains(command));
        write("p.plan", plan.put(List.of("other words"), "plan").put(steps, "steps").toString());
        run.belt(steps.isEmpty() ? 0 : 3, "apply", "--plan", "--exit-code", "p.plan");
        if (!steps.isEmpty()) {
            steps.removeLast();
            write("p.plan", plan.put(steps, "steps").toString());
            run.belt(6, "apply", "--plan", "p.plan");
        }
    }

    @Test
    void bindsASecretWithoutSavingIt() throws IOException {
        write(
                "hooks.yaml",
                "cluster: fresh\nprovider: fake\nmachines: [{name: n1, role: manager}]\nalerts: {webhooks: {ops: {url: '${HOOK}'}}}\nservices: {u: {image: hello, env: {PASSWORD: hunter2}}}\n");
        run.env.put("HOOK", "http://127.0.0.1:1/hunter2");
        run.belt(0, "plan", "--save", "p.plan", "up", "hooks.yaml");
        assertThat(folder.resolve("world/p.plan"))
                .content()
                .contains("webhook")
                .doesNotContain("hunter2");
        run.belt(0, "apply", "--plan", "p.plan");
        run.env.put("HOOK", "http://127.0.0.1:1/other");
        run.belt(6, "apply", "--plan", "p.plan");
    }

    @Test
    void theAgeOfAnOrphanIsNotCompared() {
        run.belt(0, "plan", "--save", "p.plan", "gc");
        run.clock = InstantSource.offset(InstantSource.system(), Duration.ofDays(3));
        run.belt(0, "apply", "--accept-risk", "data-loss", "p.plan");
        assertThat(run.out).contains("lost");
    }

    @Test
    void anEditAfterTheReviewIsRefused() throws IOException {
        String deploy = "stack deploy -d --resolve-image never p";
        write("word", "first");
        assertBinds(
                deploy,
                "compose.yaml",
                "services: {b: {image: hello, command: [%s], secrets: [w]}}\nsecrets: {w: {file: word}}\n");
        assertBinds(deploy, "word", "%s");
        assertBinds(
                "up new.yaml",
                "new.yaml",
                "cluster: fresh\nprovider: fake\nmachines: [{name: n1, role: manager, size: 1gb}]\nservices: {u: {image: nginx, env: {MODE: %s}}}\n");
        assertBinds(
                "up",
                "belt.yaml",
                "cluster: fresh\nprovider: fake\nmachines: [{name: n1, role: manager, size: 1gb}]\nservices: {u: {image: nginx, env: {MODE: %s}}}\n");
        assertBinds("play play.yaml node1", "motd.j2", "%s");
    }
}
