package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.Deadline;
import belt.model.state.GroupPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The controller of groups as a process of its own, at a {@link SimulatedOcean}. `-Dbelt.machines=3000` makes the first test `dev/bench/autoscale`.
@Tag("full")
class SimulatedGroupsIT {
    private static final int MACHINES = Integer.getInteger("belt.machines", 60);
    private static final long MAX_RESIDENT_KB = 300 << 10;

    /// A simulated node has room for one task.
    private static final String SERVICE =
            "belt service create -d --name web --reserve-memory 200G --replicas %d simulated";

    @TempDir private Path folder;
    private SimulatedOcean ocean;
    private final Terminal sh = new Terminal();

    @BeforeEach
    void start() throws Exception {
        new Operator(Operator.CLONE, folder)
                .belt("cluster", "new", "--driver", "digitalocean", "sim")
                .succeeds();
        ocean = new SimulatedOcean(folder.resolve(".belt/sim"), folder.resolve("nodes"));
        sh.open(new Operator(Operator.CLONE, folder).with(ocean.environment()));
        sh.ok("belt use sim");
    }

    @AfterEach
    void stop() {
        System.out.println(sh.run("kill -9 $(<pid); cat decisions").out());
        ocean.close();
    }

    /// What `belt up` stores.
    private void rules(
            int min, int max, String budget, int replacements, Duration down, Duration idle) {
        var group =
                new GroupPolicy.MachineGroup(
                        "w[1:" + max + "]",
                        min,
                        max,
                        "digitalocean",
                        "s-1vcpu-1gb",
                        "",
                        "",
                        "",
                        true,
                        Map.of("tier", "web"),
                        Map.of());
        var policy =
                new GroupPolicy(
                        List.of(group),
                        GroupPolicy.Controller.FOREGROUND,
                        budget,
                        replacements,
                        down,
                        idle);
        byte[] payload = GroupPolicy.KIND.encode(GroupPolicy.NAME, policy).payload().toArray();
        sh.ok(
                """
                api() { curl -sSf --unix-socket nodes/manager1/run/docker.sock "http://node/belt/v1/resources/group-rules$1" "${@:2}"; }
                version=$(api '' | grep -o '"Version":[0-9]*' | cut -d: -f2) || true
                api "/current?version=${version:-0}" -X PUT --json '{"Payload":"%s"}'
                """
                        .formatted(Base64.getEncoder().encodeToString(payload)));
    }

    private void startController(String variables) {
        sh.ok(variables + " belt cluster autoscale >>decisions 2>&1 & echo $! >pid");
    }

    private String decisions() {
        return sh.ok("cat decisions");
    }

    /// Until the cloud, the cluster and the folder all have so many machines, the same ones.
    private void awaitMachines(int count) throws InterruptedException {
        Operator.await(
                count + " droplets",
                () -> ocean.cloud.paid().size(),
                paid -> paid == count,
                Duration.ofMinutes(3 + MACHINES / 200));
        Operator.await(
                "a node for each droplet",
                () ->
                        List.of(
                                sorted(ocean.cloud.paid().stream()),
                                sorted(
                                        sh.ok(
                                                        "belt node ls --format '{{.Hostname}} {{.Status}}' | sed '/^manager/d; s/ Ready//'")
                                                .lines()),
                                sorted(sh.ok("belt ls -o name").lines())),
                three -> three.getFirst().size() == count && Set.copyOf(three).size() == 1,
                Duration.ofMinutes(3 + MACHINES / 200));
    }

    private static List<String> sorted(Stream<String> names) {
        return names.sorted().toList();
    }

    @Test
    void growsAndShrinksWithinTheProvidersLimits() throws Exception {
        rules(10, MACHINES, "none", 5, GroupPolicy.NONE.down(), Duration.ofSeconds(10));
        startController("");
        awaitMachines(10);

        long begun = System.nanoTime();
        sh.ok(SERVICE.formatted(MACHINES + 1));
        awaitMachines(MACHINES);
        sh.await(
                "belt why web",
                "web: %d of .*group w\\[1:%1$d]: cannot add a machine: the group is at its max of %1$d.*"
                        .formatted(MACHINES));
        long grown = System.nanoTime();
        sh.ok("belt service scale -d web=10");
        awaitMachines(10);

        long peak = Long.parseLong(sh.ok("awk '/VmHWM/ {print $2}' /proc/$(<pid)/status"));
        System.out.printf(
                "autoscale: 10 to %d nodes in %d s, back in %d s; %d calls, %d refused; the controller's peak: %d MB%n",
                MACHINES,
                TimeUnit.NANOSECONDS.toSeconds(grown - begun),
                TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - grown),
                ocean.cloud.calls().values().stream().mapToInt(each -> each).sum(),
                ocean.cloud.refused(),
                peak >> 10);
        sh.await("belt why web", "web: 10 of 10 tasks running.*");
        assertThat(ocean.boots()).doesNotHaveDuplicates();
        assertThat(ocean.cloud.refused()).isZero();
        assertThat(peak).isLessThan(MAX_RESIDENT_KB);
        assertThat(decisions()).doesNotContain("failed");
        assertThat(sh.ok("belt events --filter type=group --since 1h --until 0s"))
                .contains(
                        "adds w[1:10]: it has 0 of at least 10",
                        "no node has room for",
                        "not needed for 10s");
    }

    /// It is killed shortly after each decision: after some calls to the cloud or lines of its journal, or between them.
    @Test
    void isKilledAtAnyStepAndOrphansOrDoublesNoMachine() throws Exception {
        long seed = Long.getLong("belt.seed", 30);
        System.out.println("seed " + seed);
        var random = new Random(seed);
        ocean.cloud.faults().hurry();
        rules(2, 16, "none", 5, GroupPolicy.NONE.down(), Duration.ofSeconds(5));
        sh.ok(SERVICE.formatted(0));
        for (int wanted : List.of(16, 2)) {
            sh.ok("belt service scale -d web=" + wanted);
            for (int kills = 0; kills < 40 && ocean.cloud.paid().size() != wanted; kills++) {
                long decided = decided();
                startController("");
                Operator.eventually("a decision", () -> decided() > decided);
                long until = steps() + random.nextInt(8 + 4 * kills);
                Deadline.in(Duration.ofMillis(random.nextInt(500 + 500 * kills)))
                        .await(Duration.ofMillis(2), () -> steps() > until);
                ProcessHandle.of(Long.parseLong(Files.readString(folder.resolve("pid")).strip()))
                        .ifPresent(ProcessHandle::destroyForcibly);
                assertThat(ocean.cloud.paid()).doesNotHaveDuplicates().hasSizeLessThanOrEqualTo(16);
            }
            startController("");
            awaitMachines(wanted);
            sh.await("belt resume --plan -o name 2>/dev/null; echo none open", "none open");
            sh.ok("kill -9 $(<pid)");
        }
        assertThat(sh.ok("grep -c keeping decisions")).as("starts").matches("[6-9]|\\d\\d+");
        assertThat(ocean.boots()).hasSize(16);
    }

    private long decided() {
        try (Stream<String> lines = Files.lines(folder.resolve("decisions"))) {
            return lines.filter(line -> line.contains("  group ")).count();
        } catch (IOException _) {
            return 0;
        }
    }

    private long steps() {
        try (Stream<String> lines = Files.lines(folder.resolve(".belt/sim/journal.jsonl"))) {
            return lines.count() + calls();
        } catch (IOException _) {
            return calls();
        }
    }

    private long calls() {
        return ocean.cloud.calls().values().stream().mapToLong(each -> each).sum();
    }

    @Test
    void tellsEachRefusalOnceAndKeepsItsGuards() throws Exception {
        ocean.cloud.faults().hurry();
        rules(8, 9, "40/month", 1, Duration.ofSeconds(5), GroupPolicy.NONE.idle());
        startController("DIGITALOCEAN_ACCESS_TOKEN=wrong");
        sh.await("belt why w", ".*failed: .*next attempt at.*");
        sh.ok("kill -9 $(<pid)");
        assertThat(ocean.boots()).isEmpty();

        ocean.cloud.soldOut(true);
        startController("");
        sh.await("belt why w", ".*Size is not available.*");
        ocean.cloud.soldOut(false);
        ocean.cloud.dropletLimit(5);
        awaitMachines(5);
        sh.await("belt why w", ".*limit of 5 machines.*");
        ocean.cloud.dropletLimit(100);
        awaitMachines(6);
        sh.await("belt why w", ".*the budget is 40/month, and one costs .*");

        List.of("w1", "w2", "w3").forEach(ocean::silence);
        sh.await("belt why w", ".*halted: 3 of 7 nodes are down.*");
        Deadline.in(Duration.ofSeconds(20))
                .await(Duration.ofMillis(100), () -> ocean.cloud.paid().size() != 6);
        assertThat(ocean.boots()).as("made during the halt").hasSize(6);
        assertThat(ocean.cloud.paid()).hasSize(6);

        sh.ok("belt node update --availability drain w2 w3");
        Operator.becomes("boots", () -> ocean.boots().size(), 7);
        sh.await("belt node ls | grep -c Down", "2");
        ocean.silence("w4");
        sh.await("belt why w4", ".*cannot replace w4 yet: the limit is 1 per hour.*");

        assertThat(decisions())
                .containsOnlyOnce("Size is not available")
                .containsOnlyOnce("limit of 5 machines")
                .containsOnlyOnce("removes w1: dead");
    }

    @Test
    void givesUpOnMachinesThatDoNotJoin() throws Exception {
        ocean.cloud.faults().hurry();
        ocean.joining(false);
        rules(3, 3, "none", 5, GroupPolicy.NONE.down(), GroupPolicy.NONE.idle());
        startController("BELT_TIMEOUT=10s");

        sh.await(
                "belt why w",
                ".*has not joined.*given up after 3 attempts, until the next belt up.*");

        assertThat(ocean.cloud.paid()).isEmpty();
        assertThat(ocean.boots()).containsExactlyInAnyOrder("w1", "w2", "w3", "w1", "w1");
    }
}
