package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;

/// The probes of a cluster of five nodes as a large service, of which each node is told three tasks.
final class SubsetChecks {
    private static final String SERVICE = "sky_probe";
    private static final int SUBSET = 3;
    private static final Pattern OPEN = Pattern.compile("^open$");

    private final CloudClusterContract cluster;
    private final List<String> nodes;
    private final String all;

    SubsetChecks(CloudClusterContract cluster) {
        this.cluster = cluster;
        this.nodes = cluster.nodes();
        this.all = String.join(" ", nodes);
    }

    /// Leaves the service as it was.
    void check() throws IOException, InterruptedException {
        eachNodeLists(nodes.size());
        String addresses = cluster.probe(CloudClusterContract.WORKER, "tasks");

        connectionsOutlastTheChange();
        eachTaskIsBehindAsManyPublishedPorts();
        cluster.ok("doctor");
        explainFollowsTheSubset();
        // late, since nodes hold what is withdrawn for a while
        everyTaskIsReached(addresses);
        everyTaskIsReached(names());
        connectionsOutlastTheLeader(addresses);

        cluster.ok("service", "update", "--label-rm", "belt.subset", SERVICE);
        cluster.everyPairSays("after");
    }

    private void connectionsOutlastTheChange() throws IOException, InterruptedException {
        String count = Integer.toString(2 * nodes.size());
        String entry = cluster.address(CloudClusterContract.WORKER);
        Running inside = holdInTask(count + " probe");
        Running outside =
                cluster.operator.beginRun(
                        List.of("python3", "probe.py", "hold", "go", count, entry));
        outside.awaitErr(OPEN);

        cluster.ok("service", "update", "--label-add", "belt.subset=1", SERVICE);
        eachNodeLists(SUBSET);

        cluster.operator.file("go", "");
        assertThat(outside.end().out().strip()).as("through a published port").isEqualTo(all);
        assertThat(release(inside)).as("through a virtual address").isEqualTo(all);
    }

    private void eachNodeLists(int tasks) throws InterruptedException {
        for (String node : nodes) {
            Operator.becomes(
                    "the tasks that " + node + " lists",
                    () -> cluster.probe(node, "tasks").split(" ").length,
                    tasks);
        }
    }

    private void eachTaskIsBehindAsManyPublishedPorts() {
        var answered = new ArrayList<String>();
        for (String node : nodes) {
            String ask =
                    CloudClusterContract.inProbe("busybox cat /probe.py")
                            + " | python3 - spread tcp 127.0.0.1 512 "
                            + nodes.size();
            String tasks = cluster.ok("ssh", node, "--", ask).strip();
            assertThat(tasks.split(" ")).as("through " + node).hasSize(SUBSET).contains(node);
            answered.addAll(List.of(tasks.split(" ")));
        }
        assertThat(nodes).allMatch(node -> Collections.frequency(answered, node) == SUBSET);
    }

    private void explainFollowsTheSubset() {
        assertThat(
                        cluster.ok("net", "explain", "9000", "--from", CloudClusterContract.WORKER)
                                .lines())
                .anyMatch(line -> line.contains("3 of 5 tasks, this node's subset"))
                .filteredOn(line -> line.endsWith("accepts connections"))
                .hasSize(SUBSET);
    }

    /// At the first attempt.
    private void everyTaskIsReached(String tasks) {
        for (String node : nodes) {
            assertThat(cluster.probe(node, "each " + tasks))
                    .as("from " + node)
                    .isEqualTo("tcp %1$s\nudp %1$s".formatted(all));
        }
    }

    private String names() {
        String format = "{{.Name}}.{{.ID}}";
        return cluster.ok(
                        "docker",
                        "service",
                        "ps",
                        "--no-trunc",
                        "--filter=desired-state=running",
                        "--format=" + format,
                        SERVICE)
                .strip()
                .replace('\n', ' ');
    }

    /// A new leader knows nothing of the addresses that nodes have asked for.
    private void connectionsOutlastTheLeader(String addresses)
            throws IOException, InterruptedException {
        Running inside = holdInTask("1 " + addresses);
        String leader =
                cluster.ok("docker", "node", "ls", "--format={{.ManagerStatus}} {{.Hostname}}")
                        .lines()
                        .filter(line -> line.startsWith("Leader "))
                        .findFirst()
                        .orElseThrow()
                        .split(" ")[1];
        cluster.ok("ssh", leader, "--", "sudo systemctl restart beltd");
        Operator.eventually("the cluster is well", () -> cluster.belt("doctor").code() == 0);

        assertThat(release(inside)).as("connections by address").isEqualTo(all);
        everyTaskIsReached(addresses);
    }

    private Running holdInTask(String arguments) throws IOException, InterruptedException {
        String hold = CloudClusterContract.inProbe("/usr/bin/python3 /probe.py hold /dev/shm/go ");
        Running running =
                cluster.operator.begin("ssh", CloudClusterContract.WORKER, "--", hold + arguments);
        running.awaitErr(OPEN);
        return running;
    }

    private String release(Running holding) throws InterruptedException {
        String touch = CloudClusterContract.inProbe("busybox touch /dev/shm/go");
        cluster.ok("ssh", CloudClusterContract.WORKER, "--", touch);
        return holding.end().out().strip();
    }
}
