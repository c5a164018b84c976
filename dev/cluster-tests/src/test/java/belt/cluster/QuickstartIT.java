package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The quickstart on five local hosts, with failures: a killed leader, a lost worker host, a manager upgraded by hand,
/// every beltd killed at once.
@Tag("full")
class QuickstartIT extends SharedCluster {
    private static final List<String> NODES =
            List.of("manager1", "manager2", "manager3", "worker1", "worker2");

    private static final String FILE = "quickstart.yaml";

    /// What the first `belt up` has printed.
    private String out = "";

    @Override
    void make() throws Exception {
        String file = Files.readString(Operator.CLONE.resolve("examples/quickstart.yaml"));
        for (String role : List.of("manager", "worker")) {
            String image = Images.of(role);
            if (!image.isEmpty()) {
                file = file.replaceFirst("- name: " + role + ".*", "$0\n    image: " + image);
            }
        }
        operator.file(FILE, file);
        out = operator.belt("up", "-y", FILE).succeeds().out();
        Images.check(operator);
    }

    @Override
    void remove() throws Exception {
        operator.belt("down", "-y", "--accept-risk", "data-loss", FILE).succeeds();
        assertThat(operator.folder().resolve(".belt/quickstart")).doesNotExist();
    }

    @Override
    String portrait() {
        return operator.portrait(NODES);
    }

    @BeforeEach
    void allIsAtRest() throws Exception {
        operator.belt("active", "manager1").succeeds();
        Operator.becomes("the ready nodes", this::readyNodes, 5L);
        Operator.eventually(
                "all managers answer",
                () ->
                        managers().stream()
                                        .filter(line -> line.matches(".* (Leader|Reachable)"))
                                        .count()
                                == 3);
        Operator.becomes("the running tasks", () -> runningTasks().size(), 4);
    }

    @Test
    void comesUpWithOneCommand() throws Exception {
        Matcher address = Pattern.compile("http://\\S+").matcher(out);
        assertThat(address.find()).as(out).isTrue();
        assertThat(operator.get(address.group())).contains("hello from task web.");
        assertThat(out)
                .contains("manager1")
                .contains("worker2")
                .contains("Leader")
                .contains("Running");
    }

    @Test
    void hasNothingToDoTheSecondTime() throws Exception {
        assertThat(operator.belt("up", "-y", FILE).succeeds().out()).startsWith("nothing to do");
    }

    @Test
    void bringsBackAnImageThatIsGone() throws Exception {
        operator.belt("--host", "worker2", "docker", "image", "rm", "-f", "hello").succeeds();
        var plan = operator.belt("up", "--plan", FILE).succeeds();
        assertThat(plan.out()).startsWith("+ image    hello  on worker2\n");
        operator.belt("up", "-y", FILE).succeeds();
        operator.belt("--host", "worker2", "docker", "image", "inspect", "hello").succeeds();
    }

    @Test
    void doesNotWaitForAServiceThatNeverRuns() throws Exception {
        var result =
                operator.belt(
                        "service",
                        "create",
                        "--name",
                        "broken",
                        "--runtime",
                        "exec",
                        "sh",
                        "-c",
                        "echo no database; exit 3");
        assertThat(result.code()).as(result.err()).isEqualTo(1);
        assertThat(result.err())
                .contains("broken is not running: ")
                .contains("3 attempts on ")
                .contains("log: no database")
                .contains("try:  belt logs broken");
        operator.belt("service", "rm", "-y", "broken").succeeds();
    }

    @Test
    void answersOnEveryNode() throws Exception {
        for (String node : NODES) {
            String address = operator.belt("ip", node).succeeds().out().strip();
            Operator.eventually(
                    "8080 answers on " + node, () -> ask(address).contains("hello from task web."));
        }
    }

    @Test
    void passesBytesThroughToOneMachineAndBack() throws Exception {
        String belt = Operator.CLONE.resolve("belt").toString();
        String sum =
                "head -c 3000000 /dev/urandom | tee sent | " + belt + " ssh worker1 -- cat >back";
        operator.run(List.of("sh", "-c", sum)).succeeds();
        assertThat(operator.folder().resolve("back"))
                .hasSameBinaryContentAs(operator.folder().resolve("sent"))
                .hasSize(3_000_000);
    }

    @Test
    void survivesTheLossOfItsLeader() throws Exception {
        String leader = leader();
        Set<String> tasks = runningTasks();
        killBeltd(leader);
        Operator.eventually(
                "another manager leads", () -> !leader().isEmpty() && !leader().equals(leader));
        Operator.eventually("a write is accepted", () -> labelled("worker1"));
        assertThat(runningTasks()).isEqualTo(tasks);
    }

    @Test
    void movesTheTasksOfALostHost() throws Exception {
        operator.belt("stop", "-y", "worker1").succeeds();
        Operator.eventually("four tasks run without worker1", () -> tasksElsewhere("worker1") == 4);
        operator.belt("start", "-y", "worker1").succeeds();
        Operator.eventually("worker1 is back", () -> nodeState("worker1").equals("Ready"));
    }

    /// The engine is stopped, not killed: the supervisor would restart it. Containers that still ran would stay.
    @Test
    void movesTheContainersOfADeadEngine() throws Exception {
        signalEngine("worker2", "STOP");
        operator.belt(
                        "ssh",
                        "worker2",
                        "--",
                        "for pid in $(find /run -xdev -name init.pid -exec awk 1 {} +); do kill -KILL $pid || true; done")
                .succeeds();
        Operator.eventually(
                "worker2's engine is missed", () -> nodeState("worker2").equals("Down"));
        Operator.eventually("four tasks run without worker2", () -> tasksElsewhere("worker2") == 4);
        signalEngine("worker2", "CONT");
        Operator.eventually("worker2 is back", () -> nodeState("worker2").equals("Ready"));
    }

    @Test
    void takesAManagerThroughAnUpgradeByHand() throws Exception {
        String manager = leader().equals("manager2") ? "manager3" : "manager2";
        operator.belt("docker", "node", "demote", manager).succeeds();
        Operator.eventually(manager + " is a worker", () -> managerStatus(manager).isEmpty());
        operator.belt("stop", "-y", manager).succeeds();
        operator.belt("start", "-y", manager).succeeds();
        Operator.eventually(manager + " is ready", () -> nodeState(manager).equals("Ready"));
        operator.belt("docker", "node", "promote", manager).succeeds();
        Operator.eventually(
                manager + " is reachable", () -> managerStatus(manager).equals("Reachable"));
    }

    @Test
    void comesBackWhenEveryBeltdIsKilledAtOnce() throws Exception {
        Set<String> tasks = runningTasks();
        for (String node : NODES) {
            killBeltd(node);
        }
        Operator.eventually("a manager leads again", () -> !leader().isEmpty());
        Operator.eventually("every node is back", () -> readyNodes() == 5);
        assertThat(runningTasks()).isEqualTo(tasks);
    }

    @Test
    void changesJustWhatDiffers() throws Exception {
        assertThat(labelled("worker1")).isTrue();
        String original = Files.readString(operator.folder().resolve(FILE));
        operator.file(FILE, original.replace("replicas: 4", "replicas: 2"));
        var result = operator.belt("up", "-y", FILE).succeeds();
        assertThat(result.err())
                .contains("~ service  web  replicas 4 → 2")
                .contains("= node     worker1  keeps labels {after=failover}")
                .doesNotContain("+ machine")
                .doesNotContain("- machine");
        assertThat(docker("node", "inspect", "worker1", "--format", "{{.Spec.Labels.after}}"))
                .isEqualTo("failover\n");
        operator.file(FILE, original);
        operator.belt("up", "-y", FILE).succeeds();
    }

    @Test
    void itsManagersRestartInTurn() throws Exception {
        var refused = operator.belt("stop", "-y", "manager[1:2]");
        assertThat(refused.code()).isEqualTo(10);
        assertThat(refused.err())
                .contains("without manager1, manager2 only 1 of 3 managers is available");
        operator.belt("restart", "-y", "manager[1:3]").succeeds();
        assertThat(leader()).isNotEmpty();
        // the workers follow the last leader a moment later
        Operator.eventually("all nodes are ready", () -> readyNodes() == 5);
    }

    @Test
    void oneManagerGoesOnAloneWhenTheOthersAreLost() throws Exception {
        var refused = goesOnAlone();
        assertThat(refused.code()).isEqualTo(1);
        assertThat(refused.err()).contains("have a leader");
        String token = docker("swarm", "join-token", "-q", "worker");
        Map<String, String> tasks = nodesOfTasks();
        tasks.values().removeAll(Set.of("manager1", "manager2"));
        operator.belt("stop", "-y", "--accept-risk", "lose-quorum", "manager[1:2]").succeeds();
        var leaderless = operator.belt("node", "ls");
        assertThat(leaderless.code()).isEqualTo(7);
        assertThat(leaderless.err()).contains("does not have a leader").contains("belt start");
        assertThat(operator.belt("doctor", "manager3").out()).contains("[doctor.no-quorum]");

        operator.belt("active", "manager3").succeeds();
        goesOnAlone().succeeds();
        assertThat(managers()).containsExactly("manager3 Leader");
        assertThat(docker("swarm", "join-token", "-q", "worker")).isEqualTo(token);
        Operator.eventually("all tasks run", () -> runningTasks().size() == 4);

        operator.belt("start", "-y", "manager[1:2]").succeeds();
        operator.belt("active", "manager1").succeeds();
        for (String former : List.of("manager1", "manager2")) {
            Operator.eventually(former + " knows that it is a worker", () -> isWorker(former));
        }
        var worker = operator.belt("docker", "node", "ls");
        assertThat(worker.code()).isEqualTo(1);
        assertThat(worker.err())
                .contains("manager1 is not a manager")
                .contains("belt active manager3");
        operator.belt("active", "manager3").succeeds();
        Operator.eventually("all are there", () -> readyNodes() == 5);
        assertThat(managers()).containsExactly("manager3 Leader");
        operator.belt("node", "promote", "manager1", "manager2").succeeds();
        Operator.eventually("three managers", () -> managers().size() == 3);
        assertThat(nodesOfTasks())
                .as("no task elsewhere was restarted")
                .containsAllEntriesOf(tasks);
    }

    private Operator.Result goesOnAlone() throws Exception {
        return operator.belt(
                "--host", "manager3", "docker", "swarm", "init", "--force-new-cluster");
    }

    /// As the node itself sees it.
    private boolean isWorker(String node) {
        return quiet(() -> operator.belt("--host", node, "docker", "node", "ls").err())
                .contains("Worker nodes can't be used");
    }

    private List<String> managers() {
        return nodes("{{.Hostname}} {{.ManagerStatus}}").stream()
                .filter(line -> !line.endsWith(" "))
                .toList();
    }

    @Test
    void losesTwoManagersInGoodOrderAndGetsThemBack() throws Exception {
        operator.belt("rm", "-y", "--accept-risk", "data-loss", "manager1", "manager2").succeeds();
        assertThat(nodes("{{.Hostname}} {{.ManagerStatus}}"))
                .containsExactly("manager3 Leader", "worker1 ", "worker2 ");
        operator.belt("up", "-y", FILE).succeeds();
        assertThat(readyNodes()).isEqualTo(5);
        assertThat(managerStatus("manager1")).isEqualTo("Reachable");
        assertThat(managerStatus("manager2")).isEqualTo("Reachable");
    }

    private String ask(String address) {
        return quiet(() -> operator.get("http://" + address + ":8080/"));
    }

    private interface Question {
        String ask() throws IOException, InterruptedException;
    }

    private static String quiet(Question question) {
        try {
            return question.ask();
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private String docker(String... words) {
        var all = new java.util.ArrayList<String>(List.of("docker"));
        all.addAll(List.of(words));
        return quiet(() -> operator.belt(all.toArray(String[]::new)).out());
    }

    private boolean labelled(String node) {
        return docker("node", "update", "--label-add", "after=failover", node).strip().equals(node);
    }

    private String leader() {
        return nodes("{{.Hostname}} {{.ManagerStatus}}").stream()
                .filter(line -> line.endsWith(" Leader"))
                .map(line -> line.split(" ")[0])
                .findFirst()
                .orElse("");
    }

    private List<String> nodes(String format) {
        return docker("node", "ls", "--format", format).lines().toList();
    }

    private String managerStatus(String node) {
        return nodes("{{.Hostname}} {{.ManagerStatus}}").stream()
                .filter(line -> line.startsWith(node + " "))
                .map(line -> line.substring(node.length() + 1).strip())
                .findFirst()
                .orElse("unknown");
    }

    private String nodeState(String node) {
        return nodes("{{.Hostname}} {{.Status}}").stream()
                .filter(line -> line.startsWith(node + " "))
                .map(line -> line.split(" ")[1])
                .findFirst()
                .orElse("");
    }

    private long readyNodes() {
        return nodes("{{.Status}}").stream().filter("Ready"::equals).count();
    }

    private Set<String> runningTasks() {
        return nodesOfTasks().keySet();
    }

    private long tasksElsewhere(String node) {
        return nodesOfTasks().values().stream().filter(each -> !each.equals(node)).count();
    }

    /// Running tasks: id → node.
    private Map<String, String> nodesOfTasks() {
        var tasks = new TreeMap<String, String>();
        docker(
                        "service",
                        "ps",
                        "web",
                        "--filter",
                        "desired-state=running",
                        "--format",
                        "{{.ID}} {{.Node}} {{.CurrentState}}")
                .lines()
                .filter(line -> line.contains(" Running "))
                .map(line -> line.split(" "))
                .forEach(words -> tasks.put(words[0], words[1]));
        return tasks;
    }

    private void signalEngine(String node, String signal) throws IOException, InterruptedException {
        String script = "read -r pid born </run/belt/dockerd.child && kill -" + signal + " $pid";
        operator.belt("ssh", node, "--", script).succeeds();
    }

    private void killBeltd(String node) throws IOException, InterruptedException {
        operator.belt("ssh", node, "--", "kill -9 $(cat /run/belt/beltd.pid)").succeeds();
    }
}
