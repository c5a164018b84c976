package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cluster.cloud.CloudBed;
import belt.cluster.cloud.Condition;
import belt.cluster.cloud.ContainerImage;
import belt.cluster.cloud.NetworkBed;
import belt.provider.testkit.CloudGuest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Follows docs/guides/fleet.md at the fake DigitalOcean. The first five nodes are real hosts, and the others are simulated.
/// `-Dbelt.machines=3000` runs the guide at its full size.
@Tag("full")
@SuppressWarnings("NullAway.Init") // the test sets the fields
class FleetGuideIT {
    private static final int NODES = Integer.getInteger("belt.machines", 30);
    private static final int WORKERS = NODES - 3;
    private static final List<String> FIRST_NODES =
            List.of("manager1", "manager2", "manager3", "worker1", "worker2");
    private static final String NEXT_VERSION = "9.0.0";

    /// A command that visits every node prints the same kind of line until it ends.
    private final Terminal sh = new Terminal(Running.STALL_TIMEOUT.plus(Duration.ofSeconds(NODES)));

    private ManualPage page;
    private CloudBed bed;

    @Test
    @Timeout(value = 3, unit = TimeUnit.HOURS)
    void growsOperatesAndShrinksACluster(@TempDir Path folder) throws Exception {
        assertThat(NODES).as("belt.machines").isBetween(8, 3000);
        page = new ManualPage("docs/guides/fleet.md", "belt (node|service) ls.*");
        // The bed simulates the machines whose names begin with sim.
        page.substitute("worker[1:${WORKERS}]", "worker[1:2]${SIMULATED:+,sim[3:$WORKERS]}");
        page.substitute("WORKERS=2997", "SIMULATED=1\nWORKERS=2997");
        page.substitute("2997", Integer.toString(WORKERS));
        page.substitute("3000 Ready", NODES + " Ready");
        Needs.assumeMet();
        NetworkBed.PROGRAMS.forEach(Needs::assumeProgram);
        Needs.assumeProgram("python3");
        bed = CloudBed.start(Operator.CLONE, folder.resolve("disks"), Condition.SIMULATED_DROPLETS);
        try {
            sh.open(new Operator(Operator.CLONE, folder).with(bed.environment()));
            callBenchmark("bed.favor_managers()");
            prepareFiveNodes();
            grow();
            deploy();
            replaceBrokenWorkers();
            upgrade();
            shrink();
            assertThat(page.remainingSections()).isEmpty();
        } catch (AssertionError e) {
            System.err.println(bed.askAll("journalctl --no-pager -o cat -n 30 -u beltd"));
            throw e;
        } finally {
            bed.close();
        }
    }

    private void prepareFiveNodes() throws Exception {
        page.follow(sh, "Start with five nodes");
        assertReady(5);

        page.follow(sh, "Resize the managers");
        assertThat(bed.ocean().guests())
                .filteredOn(each -> each.seed().hostName().startsWith("manager"))
                .extracting(CloudGuest::memoryBytes)
                .containsOnly(8L << 30);
        assertReady(5);

        String backlog = "cat /proc/sys/net/core/somaxconn";
        assertThat(sh.ssh("worker1", backlog)).isEqualTo("4096");
        page.follow(sh, "Tune the kernel");
        FIRST_NODES.forEach(node -> assertThat(sh.ssh(node, backlog)).as(node).isEqualTo("32768"));
    }

    private void grow() throws Exception {
        bed.ocean().dropletLimit(NODES - 1);
        page.follow(sh, "Check your quota");
        assertThat(bed.ocean().paid()).hasSize(5);

        bed.ocean().dropletLimit(NODES);
        page.follow(sh, "Add the workers");
        assertReady(NODES);
        assertThat(bed.ocean().refused()).as("rate-limited calls").isZero();
        assertThat(callBenchmark("print(bed.farm()['commands'])"))
                .as("SSH commands")
                .isEqualTo("0");
        assertThat(sh.ok("belt tune --plan sim3")).contains("sim3", "is tuned");
    }

    private void deploy() throws Exception {
        bed.network().hub().push("prom/node-exporter:latest", ContainerImage.busybox("metrics"));
        page.follow(sh, "Run a service on every worker");
        assertThat(containers("worker1")).hasSize(1);
        assertThat(containers("manager1")).isEmpty();
    }

    private void replaceBrokenWorkers() throws Exception {
        Map<String, String> before = namesByDropletId();
        callBenchmark("bed.farm('kill/sim3'); bed.farm('hang/sim4')");
        page.follow(sh, "Replace broken workers");
        Map<String, String> created = new HashMap<>(namesByDropletId());
        created.keySet().removeAll(before.keySet());
        assertThat(created.values()).containsExactlyInAnyOrder("sim3", "sim4");
        assertReady(NODES);
        awaitTasks(WORKERS);
    }

    private void upgrade() throws Exception {
        List<String> containers = containers("worker1");
        installNextRelease();

        Running writer =
                sh.begin(
                        "n=0; until [ -e upgraded ]; do n=$((n + 1)); echo x | belt config create c$n - >&2; sleep 10; done; echo $n");
        try {
            page.follow(sh, "Upgrade the managers");
        } finally {
            sh.operator().file("upgraded", "");
        }
        int writes = Integer.parseInt(writer.end().succeeds().out().strip());
        assertThat(sh.ok("belt config ls -o name").lines()).hasSizeGreaterThan(1).hasSize(writes);
        assertThat(upgradedNodes()).hasSize(3).allMatch(line -> line.startsWith("manager"));

        page.follow(sh, "Upgrade the workers in waves");
        assertThat(upgradedNodes()).hasSize(NODES);
        assertReady(NODES);
        awaitTasks(WORKERS);
        assertThat(containers("worker1")).isEqualTo(containers);
    }

    private void shrink() throws Exception {
        List<String> containers = containers("worker1");
        page.follow(sh, "Shrink the cluster");
        assertReady(5);
        assertThat(bed.ocean().paid()).containsExactlyInAnyOrderElementsOf(FIRST_NODES);
        awaitTasks(2);
        assertThat(containers("worker1")).isEqualTo(containers);

        page.follow(sh, "Delete the cluster");
        assertThat(bed.ocean().paid()).isEmpty();
        assertThat(bed.ocean().firewalls()).isEmpty();
    }

    /// The release is this build's node bundle with another version number.
    private void installNextRelease() {
        var environment = new HashMap<>(bed.environment());
        environment.put("XDG_DATA_HOME", bed.dataHome().toString());
        environment.put("BELT_NODE_VERSION", NEXT_VERSION);
        sh.open(sh.operator().with(environment));
        callBenchmark("bundles.create_release('" + NEXT_VERSION + "')");
    }

    /// Runs Python statements with the modules of `dev/bench/fleet`, which control the simulated machines.
    private String callBenchmark(String statements) {
        return sh.ok(
                "PYTHONPATH=$CLONE/dev/bench/fleet.d python3 -B -c \"import bed, bundles; %s\""
                        .formatted(statements));
    }

    private void assertReady(int nodes) {
        assertThat(
                        sh.ok(
                                        "belt node ls --format '{{.Status}} {{.Availability}} {{.ManagerStatus}}'")
                                .lines()
                                .map(String::strip))
                .hasSize(nodes)
                .filteredOn(line -> !line.equals("Ready Active"))
                .containsExactlyInAnyOrder(
                        "Ready Drain Leader", "Ready Drain Reachable", "Ready Drain Reachable");
        assertThat(bed.ocean().paid()).hasSize(nodes).doesNotHaveDuplicates();
    }

    private void awaitTasks(int count) throws InterruptedException {
        sh.await("belt service ls --format '{{.Replicas}}'", count + "/" + count);
    }

    private List<String> containers(String node) {
        return sh.ssh(node, "docker ps -q -f name=metrics_exporter").lines().toList();
    }

    private List<String> upgradedNodes() {
        return sh.ok("belt version --nodes")
                .lines()
                .filter(line -> line.contains("\t" + NEXT_VERSION))
                .toList();
    }

    private Map<String, String> namesByDropletId() {
        return bed.ocean().guests().stream()
                .collect(Collectors.toMap(CloudGuest::id, each -> each.seed().hostName()));
    }
}
