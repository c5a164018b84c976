package belt.cli;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import belt.daemon.testkit.Await;
import belt.daemon.testkit.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// A real cluster with the objects that {@link CommandLines} names, and a folder for each role.
final class RoleWorld implements AutoCloseable {
    static final List<String> ROLES = List.of("metrics", "read", "deploy", "admin");
    static final String OWNER = "owner";

    private final Path top;
    private final ServedWorld world;
    private final String timeout;
    private int runs;

    record Outcome(int exit, String output) {}

    /// @param failing adds a node that is down, tasks that cannot be placed, and a task that fails
    RoleWorld(Path top, boolean failing) throws IOException {
        this.top = top;
        this.timeout = failing ? "2s" : "15s";
        Path home = Files.createDirectories(top.resolve(OWNER));
        world = ServedWorld.in(home, failing ? 3 : 2);
        Path files = Files.createDirectory(top.resolve("files"));
        PlanWorld.writeInputs(files);
        String placement = failing ? "node.labels.missing==true" : "node.role==manager";
        String compose =
                "services: {web: {image: '%s', deploy: {update_config: {monitor: 10ms}, placement: {constraints: [%s]}}}}";
        Files.writeString(files.resolve("shop.yaml"), compose.formatted("hello", placement));
        for (String image : List.of("hello:1", "hello:2")) {
            Files.writeString(home.resolve("old.yaml"), compose.formatted(image, placement));
            prepare("stack deploy -d --resolve-image never -c old.yaml old");
        }
        prepare("secret create spare old.yaml");
        prepare("config create spare old.yaml");
        prepare("network create spare");
        prepare("operator create bob --role read");
        for (String role : ROLES) {
            prepare("operator create " + role + " --role " + role);
            Files.move(Path.of(world.run().out.strip()), top.resolve(role));
        }
        TestCluster nodes = world.served().nodes();
        if (failing) {
            nodes.tasks().exit(_ -> true, 1);
            prepare("service create -d --name crash --restart-condition none hello");
            nodes.node("node3").api().membership().leave(false);
            Await.until("node3 is down", () -> !nodes.api().nodes().require("node3").ready());
        }
        prepare(
                "service create -d --name web --update-monitor 10ms --constraint "
                        + placement
                        + " hello");
        if (!failing) {
            world.served().awaitRest();
        }
    }

    private void prepare(String line) {
        world.run().belt(0, line.split(" "));
    }

    /// Runs a command in a fresh copy of a role's folder. Every role has access to the provider.
    Outcome run(String role, String line) throws IOException {
        Path folder = Files.createDirectory(top.resolve("run" + runs++));
        PlanWorld.copy(top.resolve(role), folder);
        PlanWorld.copy(top.resolve("files"), folder);
        PlanWorld.copy(top.resolve("owner/.belt/demo/fake"), folder.resolve(".belt/demo/fake"));
        var run = new BeltRun(folder);
        run.env.put("BELT_API_PORT", Integer.toString(world.served().port()));
        run.env.put("BELT_BACKUP_PASSPHRASE", "env:PHRASE");
        run.env.put("PHRASE", "correct horse");
        int exit =
                assertTimeoutPreemptively(
                        Duration.ofSeconds(20),
                        () ->
                                run.run(
                                        ("-y --timeout "
                                                        + timeout
                                                        + " --accept-risk data-loss,cost,lose-access,lose-quorum "
                                                        + line)
                                                .split(" ")),
                        role + ": " + line);
        return new Outcome(exit, run.out + run.err);
    }

    long changeCount() {
        return world.served().nodes().api().system().history().stream()
                .filter(each -> each.accessEvent().isEmpty())
                .count();
    }

    @Override
    public void close() {
        world.close();
    }
}
