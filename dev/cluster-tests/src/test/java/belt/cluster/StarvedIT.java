package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;

/// A cluster on machines that have a twentieth of a processor each, and with tasks that take all that
/// a manager's machine has. Everything may be late, and nothing may go wrong.
@Tag("full")
class StarvedIT {
    private static final String FILE = "belt.yaml";
    private static final List<String> NODES = List.of("manager1", "worker1");

    private final Operator operator;
    private final long begunNanos = System.nanoTime();

    StarvedIT(@TempDir Path folder) {
        operator = new Operator(Operator.CLONE, folder);
    }

    @Test
    void tasksThatAreUpdatedRunAndTheDoctorInventsNothing() throws Throwable {
        withCluster(throttle -> {
            belt("up", "-y", FILE);
            starve(throttle);
            belt("service", "update", "-y", "--env-add", "RELEASE=2", "web");
            Operator.Result doctor = operator.belt("doctor");
            System.out.println(doctor);
            throttle.set(100);
            nothingWentWrong(1, 1, "web");

            String beltd = belt("ssh", "manager1", "--", "cat /run/belt/beltd.pid");
            hog("memory", "manager1", "while :; do tail /dev/zero; echo ended with $?; done");
            hog(
                    "processors",
                    "manager1",
                    "for i in $(seq 32); do while :; do :; done & done; wait");
            belt("service", "update", "-y", "--env-add", "RELEASE=3", "web");
            assertThat(belt("logs", "memory")).contains("ended with 137");
            assertThat(belt("ssh", "manager1", "--", "cat /run/belt/beltd.pid")).isEqualTo(beltd);
            nothingWentWrong(1, 2, "web");
            doctor.succeeds();
        });
    }

    private static void starve(Throttle throttle) throws InterruptedException {
        throttle.set(5);
        Operator.becomes("the starved machines", throttle::held, (long) NODES.size());
    }

    private void hog(String name, String node, String script) throws Exception {
        belt(
                "service",
                "create",
                "--name",
                name,
                "--constraint",
                "node.hostname==" + node,
                "--runtime",
                "exec",
                "sh",
                "-c",
                script);
    }

    private void nothingWentWrong(int running, int updated, String service) throws Exception {
        List<String> states =
                belt("docker", "service", "ps", "--format", "{{.CurrentState}} {{.Error}}", service)
                        .lines()
                        .toList();
        assertThat(states)
                .hasSize(running + updated)
                .allMatch(each -> each.matches("(Running|Shutdown).*"));
        assertThat(states).filteredOn(each -> each.startsWith("Running")).hasSize(running);
        assertThat(logs())
                .contains("became leader")
                .doesNotContain(" is down: ", "engine is unhealthy");
    }

    private String logs() throws Exception {
        String cat = "cat /var/log/belt/beltd.log";
        return belt("-y", "ssh", "manager1", "--", cat) + belt("-y", "ssh", "worker1", "--", cat);
    }

    private String belt(String... words) throws Exception {
        return shown(String.join(" ", words), operator.belt(words));
    }

    private String shown(String command, Operator.Result result) {
        System.out.printf(
                "%d s: belt %s%n%s",
                Duration.ofNanos(System.nanoTime() - begunNanos).toSeconds(),
                command,
                result.err());
        return result.succeeds().out();
    }

    private void withCluster(ThrowingConsumer<Throttle> test) throws Throwable {
        Needs.assumeMet();
        operator.file(
                FILE,
                """
                cluster: starved
                provider: local
                machines:
                  - {name: manager1, role: manager, size: 1gb}
                  - {name: worker1, size: 1gb}
                services:
                  web: {image: hello, ports: ["8080:80"], constraints: [node.role==worker]}
                """);
        try (var throttle = new Throttle(100)) {
            test.accept(throttle);
        } catch (AssertionError e) {
            System.err.println(operator.portrait(NODES));
            throw e;
        } finally {
            operator.belt("down", "-y", "--accept-risk", "data-loss", FILE);
        }
    }
}
