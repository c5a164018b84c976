package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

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
    private static final String QUICKSTART =
            Operator.CLONE.resolve("examples/quickstart.yaml").toString();
    private static final List<String> MANAGERS = List.of("manager1", "manager2", "manager3");
    private static final Duration RECOVERY = Duration.ofMinutes(5);

    private final Operator operator;
    private final long begunNanos = System.nanoTime();

    StarvedIT(@TempDir Path folder) {
        operator = new Operator(Operator.CLONE, folder);
    }

    @Test
    void theQuickstartAStackAnUpdateAndTheDoctorEndRightAndALeaderIsReplaced() throws Throwable {
        List<String> nodes = List.of("manager1", "manager2", "manager3", "worker1", "worker2");
        operator.file(
                "compose.yaml",
                """
                services:
                  api: {image: hello, deploy: {replicas: 2}}
                """);
        withCluster(
                QUICKSTART,
                nodes,
                5,
                throttle -> {
                    belt("up", "-y", QUICKSTART);
                    assertThat(throttle.held()).isEqualTo(nodes.size());
                    belt("stack", "deploy", "-y", "-c", "compose.yaml", "shop");
                    belt("service", "update", "-y", "--env-add", "RELEASE=2", "shop_api");
                    belt("doctor");
                    noTaskFailed(4, 0, "web");
                    noTaskFailed(2, 2, "shop_api");
                    noNodeOrLeaderWasLost(nodes);

                    String leader = leaders().getFirst();
                    String other = MANAGERS.get((MANAGERS.indexOf(leader) + 1) % MANAGERS.size());
                    List<String> survivors =
                            webTasks().stream().filter(task -> !task.contains(leader)).toList();
                    belt("ssh", leader, "--", "kill -9 $(cat /run/belt/beltd.pid)");
                    belt(
                            "-n",
                            other,
                            "node",
                            "update",
                            "-y",
                            "--label-add",
                            "after=election",
                            "worker1");
                    assertThat(leaders()).hasSize(1);
                    onlyTheCrashedNodeLosesTasks(leader, survivors);
                });
    }

    @Test
    void tasksThatTakeAllOfAManagersMachineHarmNoOther() throws Throwable {
        List<String> nodes = List.of("manager1", "worker1");
        Path file =
                operator.file(
                        "belt.yaml",
                        """
                        cluster: crowded
                        provider: local
                        machines:
                          - {name: manager1, role: manager, size: 1gb}
                          - {name: worker1, size: 1gb}
                        services:
                          web: {image: hello, ports: ["8080:80"], constraints: [node.role==worker]}
                        """);
        withCluster(
                file.toString(),
                nodes,
                100,
                _ -> {
                    belt("up", "-y", file.toString());
                    String beltd = belt("ssh", "manager1", "--", "cat /run/belt/beltd.pid");
                    hog(
                            "memory",
                            "manager1",
                            "while :; do tail /dev/zero; echo ended with $?; done");
                    hog(
                            "processors",
                            "manager1",
                            "for i in $(seq 32); do while :; do :; done & done; wait");
                    belt("service", "update", "-y", "--env-add", "RELEASE=2", "web");
                    belt("doctor");
                    assertThat(belt("logs", "memory")).contains("ended with 137");
                    assertThat(belt("ssh", "manager1", "--", "cat /run/belt/beltd.pid"))
                            .isEqualTo(beltd);
                    noTaskFailed(1, 1, "web");
                    noNodeOrLeaderWasLost(nodes);
                });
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

    private void noTaskFailed(int running, int updated, String service) throws Exception {
        List<String> states =
                belt("docker", "service", "ps", "--format", "{{.CurrentState}} {{.Error}}", service)
                        .lines()
                        .toList();
        assertThat(states)
                .hasSize(running + updated)
                .allMatch(each -> each.matches("(Running|Shutdown).*"));
        assertThat(states).filteredOn(each -> each.startsWith("Running")).hasSize(running);
    }

    /// A crashed leader is marked as down 20 seconds after the election, and a starved beltd can
    /// take longer to start.
    private void onlyTheCrashedNodeLosesTasks(String crashed, List<String> survivors)
            throws Exception {
        Operator.await(
                crashed + " to return",
                () -> belt("node", "ls", "--format", "{{.Status}}"),
                states -> states.lines().distinct().toList().equals(List.of("Ready")),
                RECOVERY);
        Operator.await(
                "four running tasks and no failed task",
                this::webTasks,
                tasks ->
                        tasks.stream().filter(task -> task.endsWith(",Running")).count() == 4
                                && tasks.stream()
                                        .allMatch(task -> task.matches(".*,(Running|Shutdown)")),
                RECOVERY);
        assertThat(webTasks()).containsAll(survivors);
        assertThat(logs(MANAGERS).lines())
                .filteredOn(line -> line.contains(" is down: no heartbeat"))
                .allMatch(line -> line.contains("(" + crashed + ")"));
    }

    /// The ID, node and state of each task, without its age.
    private List<String> webTasks() {
        String format = "{{.ID}},{{.Node}},{{.CurrentState}}";
        return belt("docker", "service", "ps", "--format", format, "web")
                .lines()
                .map(line -> line.replaceFirst(" .*", ""))
                .toList();
    }

    private void noNodeOrLeaderWasLost(List<String> nodes) throws Exception {
        assertThat(logs(nodes))
                .containsOnlyOnce("became leader")
                .doesNotContain(" is down: ", "engine is unhealthy")
                .doesNotContainPattern("this node (cannot|has a) ");
    }

    private String logs(List<String> nodes) throws Exception {
        var logs = new StringBuilder();
        for (String node : nodes) {
            logs.append(belt("-y", "ssh", node, "--", "cat /var/log/belt/beltd.log"));
        }
        return logs.toString();
    }

    private List<String> leaders() throws Exception {
        return belt("node", "ls", "--format", "{{.Hostname}} {{.ManagerStatus}}")
                .lines()
                .filter(line -> line.endsWith(" Leader"))
                .map(line -> line.split(" ")[0])
                .toList();
    }

    private String belt(String... words) {
        return shown(String.join(" ", words), assertDoesNotThrow(() -> operator.belt(words)));
    }

    private String shown(String command, Operator.Result result) {
        System.out.printf(
                "%d s: belt %s%n%s",
                Duration.ofNanos(System.nanoTime() - begunNanos).toSeconds(),
                command,
                result.err());
        return result.succeeds().out();
    }

    private void withCluster(
            String file, List<String> nodes, int percent, ThrowingConsumer<Throttle> test)
            throws Throwable {
        Needs.assumeMet();
        try (var throttle = new Throttle(percent)) {
            test.accept(throttle);
        } catch (AssertionError e) {
            System.err.println(operator.portrait(nodes));
            throw e;
        } finally {
            operator.belt("down", "-y", "--accept-risk", "data-loss", file);
        }
    }
}
