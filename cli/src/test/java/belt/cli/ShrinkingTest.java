package belt.cli;

import static belt.cli.Interruption.KILL;
import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.command.Exit;
import belt.cli.hosts.ChangeGate.Change;
import belt.client.NodeSummary;
import belt.daemon.testkit.FakeTask;
import belt.daemon.testkit.FakeTasks;
import belt.model.Availability;
import belt.model.NodeId;
import belt.model.drain.Drain;
import belt.operations.workspace.state.Access;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import belt.store.Action;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Removes machines while nodes are dead, never stop their tasks, or fail to start new ones.
@Tag("full")
class ShrinkingTest {
    private static final Change REQUEST = new Change("POST /belt/v1/drains", 1);
    private static final String UP = "up --accept-risk data-loss --timeout ";

    @Test
    void rmOfSeveralMachinesKeepsAReplicaRunning() throws Exception {
        try (var cluster = HostedCluster.start(3, "swarm join node1 'node[2:3]'")) {
            FakeTasks tasks = cluster.hosts().nodes().tasks();
            cluster.belt("node update --availability pause node1");
            cluster.belt("service create -d --name web --replicas 2 hello");
            cluster.hosts().nodes().awaitRunning("web", 2);
            cluster.belt("node update --availability active node1");
            FakeTasks.Rule unhealthy = tasks.hang(FakeTasks.Step.START, FakeTask.ofService("web"));
            String rm = "rm --accept-risk data-loss 'node[2:3]'";
            assertThat(cluster.belt(Exit.STILL_RUNNING, rm + " --timeout 1s").err)
                    .contains("web did not start elsewhere");
            assertThat(tasks.running()).hasSize(1);

            unhealthy.lift();
            cluster.belt(rm);
            assertThat(cluster.nodes()).hasSize(1);
            assertThat(tasks.running()).hasSize(2).allMatch(FakeTask.onNode("node1"));
        }
    }

    @Test
    void rmDrainsAWorkerThatHasReturnedAndDemotesAManagerThatIsDown() throws Exception {
        try (var cluster =
                HostedCluster.start(
                        4, "swarm join --manager node1 node2", "swarm join node1 'node[3:4]'")) {
            cluster.host("node3").switchOff();
            markDown(cluster, "node3");
            BeltRun run = cluster.operator();
            run.env.remove("BELT_YES");
            run.confirmAfter(() -> {
                cluster.host("node3").switchOn();
                cluster.await("node3", () -> cluster.node("node3").ready());
                markDown(cluster, "node2");
            });
            run.belt(0, "rm", "node[2:4]");

            assertThat(cluster.api().drains().list().getFirst().value().members())
                    .extracting(Drain.Member::hostname)
                    .contains("node3", "node4");
            assertThat(cluster.nodes()).hasSize(1);
        }
    }

    private static void markDown(HostedCluster cluster, String node) {
        Action down =
                new Action.SetNodeDown(
                        new NodeId(cluster.node(node).id()), true, "heartbeat failure");
        cluster.hosts().nodes().leader().manager().raft().propose(List.of(down)).join();
    }

    @Test
    void aKilledRmNamesTheMachinesThatItHasNotRemoved() throws Exception {
        try (var cluster = HostedCluster.start(3, "swarm join node1 'node[2:3]'")) {
            KILL.interrupt(cluster, "rm --accept-risk data-loss 'node[2:3]'", REQUEST, () -> {});
            String id = Drain.operationId(cluster.api().drains().list().getFirst().name());

            assertThat(cluster.belt(Exit.FAILED, "op attach --timeout 1s " + id).err)
                    .contains("drained but not removed", "belt rm node2 node3");
            assertThat(cluster.belt("op ls").out)
                    .containsPattern(id + "\\s+paused.*drained but not removed");

            cluster.belt("rm --accept-risk data-loss node2 node3");
            cluster.belt("op attach " + id);
        }
    }

    @Test
    void cancellingAKilledUpOrReplacementStopsItsDrain() throws Exception {
        try (var cluster = HostedCluster.start(4, "swarm join node1 'node[2:3]'")) {
            var state = new ClusterState(cluster.folder().resolve(".belt/demo"), Access.READ_WRITE);
            Files.write(
                    state.folder().resolve("made-by-up"),
                    state.inventory().machines().stream().map(Machine::id).toList());
            cluster.belt("service create -d --name web --replicas 3 hello");
            cluster.hosts().nodes().awaitRunning("web", 3);
            cluster.hosts().nodes().tasks().hang(FakeTasks.Step.START, FakeTask.ofService("web"));
            describe(cluster, "");

            for (String line : List.of("node replace node2 node4", UP + "1m")) {
                String cancel = KILL.cut(cluster, line, REQUEST).replace("attach", "cancel");
                assertThat(cluster.belt(cancel).err).containsPattern("drain/\\w+ was cancelled");
                assertThat(cluster.api().drains().list())
                        .noneMatch(each -> each.value().state().isOpen());
                assertThat(cluster.node("node3").availability()).isNotEqualTo(Availability.DRAIN);
            }
        }
    }

    @Test
    void movesEachTaskOnceAndKeepsNodesWhoseTasksDoNotStartElsewhere() throws Exception {
        try (var cluster = HostedCluster.start(6, "swarm join node1 'node[2:6]'")) {
            var state = new ClusterState(cluster.folder().resolve(".belt/demo"), Access.READ_WRITE);
            Files.write(
                    state.folder().resolve("made-by-up"),
                    state.inventory().machines().stream().map(Machine::id).toList());
            FakeTasks tasks = cluster.hosts().nodes().tasks();
            cluster.belt(
                    "service create -d --name agent --mode global --stop-grace-period 1ms hello");
            cluster.belt(
                    "service create -d --name web --replicas 4 --constraint node.hostname!=node5 --constraint node.hostname!=node6 hello");
            cluster.hosts().nodes().awaitRunning("web", 4);
            cluster.hosts().nodes().awaitRunning("agent", 6);
            int started = tasks.all().size();
            cluster.host("node5").switchOff();
            FakeTasks.Rule hanging = tasks.hang(FakeTasks.Step.STOP, FakeTask.onNode("node6"));
            FakeTasks.Rule unhealthy = tasks.hang(FakeTasks.Step.START, FakeTask.ofService("web"));

            describe(cluster, "");
            assertThat(cluster.belt(Exit.PARTLY_FAILED, UP + "2s").err)
                    .contains("web did not start elsewhere in time", "did not stop in time");
            assertThat(tasks.running()).filteredOn(FakeTask.ofService("web")).hasSize(3);
            assertThat(state.inventory().machines())
                    .extracting(Machine::name)
                    .containsExactly("node1", "node2", "node3", "node4");

            // A rerun does not take down a second replica.
            cluster.belt(Exit.PARTLY_FAILED, UP + "1s");
            assertThat(tasks.running())
                    .filteredOn(FakeTask.ofService("web"))
                    .hasSizeGreaterThanOrEqualTo(3);

            String spared =
                    cluster.nodes().stream()
                            .filter(node -> node.availability() == Availability.PAUSE)
                            .findFirst()
                            .orElseThrow()
                            .hostname();
            hanging.lift();
            unhealthy.lift();
            describe(cluster, ", {name: " + spared + "}");
            cluster.belt(UP + "1m");
            assertThat(cluster.nodes())
                    .allMatch(node -> node.availability() == Availability.ACTIVE)
                    .extracting(NodeSummary::hostname)
                    .containsExactlyInAnyOrder("node1", spared);
            assertThat(state.inventory().machines()).hasSize(2);
            assertThat(tasks.running()).filteredOn(FakeTask.ofService("web")).hasSize(4);
            assertThat(tasks.all()).hasSize(started + 2);
        }
    }

    private static void describe(HostedCluster cluster, String workers) throws IOException {
        Files.writeString(
                cluster.folder().resolve("belt.yaml"),
                "cluster: demo\nprovider: hosted\nmachines: [{name: node1, role: manager}"
                        + workers
                        + "]\n");
    }
}
