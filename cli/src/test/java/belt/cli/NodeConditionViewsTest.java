package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.agent.health.NodeConditions;
import belt.cli.command.Exit;
import belt.daemon.testkit.FakeTask;
import belt.daemon.testkit.FakeTasks;
import belt.model.NodeCondition.Kind;
import belt.model.Role;
import belt.operations.diagnosis.doctor.Cause;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Every view names the node, the cause and the command for a condition that a node reports.
@Tag("slow")
class NodeConditionViewsTest {
    private static final String SOURCE = "test";

    @AutoClose private static HostedCluster cluster;

    @BeforeAll
    static void start() throws Exception {
        cluster =
                HostedCluster.start(
                        4, "swarm join --manager node1 'node[2:3]'", "swarm join node1 node4");
    }

    private static NodeConditions conditions(String node) {
        return cluster.hosts().nodes().node(node).machine().conditions();
    }

    private static void report(String node, Kind kind, String cause) {
        conditions(node).report(kind, SOURCE, cause);
        cluster.await(
                "the condition",
                () ->
                        cluster.node(node).conditions().stream()
                                .anyMatch(each -> each.kind() == kind));
    }

    @AfterEach
    void repair() {
        for (String node : List.of("node1", "node2", "node3", "node4")) {
            List.of(Kind.values()).forEach(kind -> conditions(node).clear(kind, SOURCE));
        }
        cluster.await(
                "no condition",
                () -> cluster.nodes().stream().allMatch(node -> node.conditions().isEmpty()));
    }

    private static String output(int exit, String line) {
        BeltRun run = cluster.belt(exit, line);
        return run.out + run.err;
    }

    @Test
    void allViewsAgreeUntilTheRepair() {
        report("node4", Kind.STORAGE, "/srv/docker: input/output error");
        for (String view :
                List.of(
                        "node ls",
                        "node ls -o json",
                        "node inspect --pretty node4",
                        "why node4",
                        "alert ls",
                        "dashboard -o json")) {
            assertThat(output(0, view))
                    .as(view)
                    .contains("/srv/docker: input/output error", Kind.STORAGE.command("node4"));
        }
        assertThat(output(0, "node ls --format '{{.Hostname}} {{.Status}} {{.Conditions}}'"))
                .contains("node4 Impaired storage", "node1 Ready");
        assertThat(output(Exit.FAILED, "doctor"))
                .containsOnlyOnce("input/output error")
                .contains("[doctor.storage-fails]");
        assertThat(cluster.hosts().nodes().leader().api().system().report("/metrics"))
                .contains("belt_cluster_impaired_nodes{condition=\"storage\"} 1");
        assertThat(cluster.api("node4").system().report("/metrics"))
                .contains("belt_node_condition{condition=\"storage\"} 1");

        repair();
        for (String view : List.of("node ls", "why node4", "alert ls", "dashboard -o json")) {
            assertThat(output(0, view)).as(view).doesNotContain("input/output error", "mpaired");
        }
    }

    @Test
    void doctorHasAFindingForEveryKind() {
        List.of(Kind.values()).forEach(kind -> conditions("node4").report(kind, SOURCE, "as seen"));
        String found = output(Exit.FAILED, "doctor node4");
        for (Kind kind : Kind.values()) {
            // The other views send the operator to doctor, which finds firewall rules.
            String command =
                    kind == Kind.CONNECTIONS ? "belt ssh node4 ss -s" : kind.command("node4");
            assertThat(found)
                    .contains(
                            "node4 " + kind.summary() + ": as seen",
                            "fix: " + command + "  [" + Cause.of(kind).id());
        }
    }

    @Test
    void aWaitingTaskNamesItsNodeItsTimeAndTheCondition() {
        FakeTasks.Rule hung =
                cluster.hosts()
                        .nodes()
                        .tasks()
                        .hang(FakeTasks.Step.START, FakeTask.ofService("pinned"));
        cluster.belt("service create -d --name pinned --constraint node.hostname==node4 hello");
        hung.awaitTask();
        report("node4", Kind.ENGINE, "containerd is silent");

        BeltRun later = cluster.operator();
        later.clock = () -> Instant.now().plusSeconds(200);
        later.belt(0, "why", "pinned");
        assertThat(later.out + later.err)
                .containsPattern("pinned.1 has been \\w+ on node4 for 3m")
                .contains("containerd is silent", Kind.ENGINE.command("node4"));

        later.env.put("BELT_TIMEOUT", "1s");
        later.belt(8, "service", "scale", "pinned=1");
        assertThat(later.err)
                .contains("on node4, which " + Kind.ENGINE.summary() + ": containerd is silent");
        hung.lift();
        cluster.belt("service rm pinned");
    }

    @Test
    void noSecondManagerIsTakenAwayWhileOneIsStalled() {
        List<String> followers =
                cluster.managers().stream().filter(name -> !cluster.node(name).leader()).toList();
        String stalled = followers.getFirst();
        report(stalled, Kind.RAFT_LOG, "no sync for 12 s");
        assertThat(output(0, "node ls")).contains("Stalled");
        for (String view : List.of("alert ls", "why " + stalled)) {
            assertThat(output(0, view)).as(view).contains("no sync for 12 s", "no margin is left");
        }

        cluster.release();
        cluster.gate().reset();
        for (String line :
                List.of(
                        "stop " + followers.getLast(),
                        "node demote " + followers.getLast(),
                        "upgrade")) {
            assertThat(output(Exit.REFUSED, line))
                    .as(line)
                    .contains(stalled + " cannot write the Raft log");
        }
        assertThat(cluster.gate().changes()).isEmpty();
        assertThatThrownBy(() ->
                        cluster.api()
                                .nodes()
                                .change(
                                        cluster.node(followers.getLast()).id(),
                                        spec -> spec.withRole(Role.WORKER)))
                .hasMessageContaining("quorum");
        assertThat(output(0, "stop --plan " + stalled)).doesNotContain("loses its quorum");
    }
}
