package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A plan rejects what a manager rejects without looking at its state.
class PlanValidationTest {
    @TempDir private Path folder;

    @Test
    void plansRunTheManagersValidation() throws Exception {
        Files.writeString(folder.resolve("key"), "content");
        Files.writeString(
                folder.resolve("objects.json"),
                "{\"services\": {\"db\": {\"TaskTemplate\": {\"ContainerSpec\": {\"Image\": \"UPPER\"}}}}}");
        try (ServedWorld world = ServedWorld.in(folder, 1)) {
            var run = world.run();
            run.belt(0, "service", "create", "-d", "--name", "web", "hello");
            run.belt(0, "service create -d --replicas 0 --name api -p 8080:80 hello".split(" "));
            Map.of(
                            "service update --plan --publish-add 8080:1 web",
                            "in use by service 'api'",
                            "service create --plan -p 8080:1 hello",
                            "in use by service 'api'",
                            "service create --plan --stop-signal NOPE hello",
                            "'NOPE' is not a signal",
                            "service create --plan --name a.b hello",
                            "valid as a DNS name",
                            "service update --plan --limit-memory 1kb web",
                            "at least 4MiB",
                            "network create --plan --opt com.docker.network.driver.mtu=1 shop",
                            "must be 576 to 65535",
                            "secret create --plan key. key",
                            "invalid name",
                            "put --plan objects.json",
                            "not a valid repository/tag")
                    .forEach((line, message) -> {
                        run.belt(2, line.split(" "));
                        assertThat(run.err).as(line).contains(message);
                    });
        }
    }
}
