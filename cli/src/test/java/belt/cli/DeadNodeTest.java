package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.hosts.ChangeGate;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.FakeTask;
import belt.daemon.testkit.FakeTasks;
import belt.model.Meta;
import belt.model.NodeId;
import belt.model.VolumeClaim;
import belt.model.VolumeIdentity;
import belt.model.backup.BackupEvent;
import belt.model.backup.BackupScope;
import belt.model.backup.BackupStatus;
import belt.model.backup.PowerOff;
import belt.model.backup.RepositoryRequest;
import belt.model.backup.VolumeSnapshot;
import belt.store.Action;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The recovery of volumes with real daemons, elections and commands. Tasks, including the downloads, are fakes.
@Tag("slow")
class DeadNodeTest {
    private static final String FILE =
            """
            services:
              db: {image: hello, volumes: ['data:/data'], deploy: {restart_policy: {delay: 1ms}, update_config: {monitor: 1ms}}}
            volumes:
              data: {x-belt: {backup: {repository: /backups, password: key, schedule: 0 0 29 2 *, recover: {max_age: 1h, after: 1s}}}}
            secrets: {key: {content: password}}
            """;

    private static boolean isDownload(FakeTask task) {
        return RepositoryRequest.isJob(task.spec());
    }

    @Test
    void aVolumeReturnsAutomaticallyAndOnRequest() throws Exception {
        try (var cluster =
                HostedCluster.start(
                        5, "swarm join --manager node1 'node[2:3]'", "swarm join node1 node4")) {
            String leader = cluster.leader();
            deployOn(cluster, leader);
            recoversFromTheLeader(cluster, leader);
            replaces(cluster);
        }
    }

    private static void deployOn(HostedCluster cluster, String node) throws IOException {
        VolumeIdentity identity = VolumeIdentity.create();
        var snapshot =
                new VolumeSnapshot(
                        "4bba301e",
                        Instant.now().minusSeconds(600),
                        "shop_data",
                        BackupScope.UNKNOWN,
                        identity.id(),
                        "",
                        "",
                        VolumeSnapshot.Pass.SINGLE,
                        1,
                        1,
                        true,
                        false,
                        new VolumeSnapshot.Conditions(true, false));
        BackupStatus status =
                BackupStatus.initial("/backups")
                        .after("shop_data", new BackupEvent.Saved(List.of(snapshot)));
        var claim =
                new VolumeClaim(
                        "shop_data",
                        Meta.NEW,
                        new NodeId(cluster.node(node).id()),
                        node,
                        false,
                        identity,
                        false);
        propose(
                cluster,
                new Action.PutClaim(claim, 0),
                new Action.PutResource(BackupStatus.KIND.encode("shop_data", status), 0));
        Files.writeString(cluster.folder().resolve("compose.yaml"), FILE);
        assertThat(cluster.belt("stack deploy --resolve-image never shop").err)
                .contains("shop_data will not be recovered automatically");
    }

    private static void recoversFromTheLeader(HostedCluster cluster, String leader)
            throws InterruptedException {
        FakeTasks.Rule downloads =
                cluster.hosts().nodes().tasks().exit(DeadNodeTest::isDownload, 0);
        BeltRun autoscaler = cluster.operator();
        Thread running = Thread.ofPlatform().start(() -> autoscaler.run("cluster", "autoscale"));
        try {
            disconnect(cluster, leader);
            Await.until("db runs again", () -> writers(cluster), List.of("node4")::equals);
            assertThat(cluster.belt("machine status " + leader).out)
                    .containsIgnoringCase("stopped");
            assertThat(cluster.belt("alert ls -o json").out)
                    .contains("except on the disk of " + leader);
            cluster.belt("start " + leader);
        } finally {
            running.interrupt();
            running.join();
            autoscaler.print("the autoscaler");
        }
        downloads.lift();
    }

    private static void replaces(HostedCluster cluster) {
        String replace = "node replace node4 node5";
        String accepted = replace + " --accept-risk data-loss";
        disconnect(cluster, "node4");
        assertThat(cluster.belt(10, accepted).err)
                .contains("volume.not-off", "belt machine kill node4");
        assertThat(cluster.belt(replace + " --assume-off --plan").out)
                .containsPattern("restored on node5 from snapshot 4bba301e, 1\\dm\\d+s old")
                .doesNotContain("stays");
        assertThat(cluster.belt(10, replace + " --assume-off").err)
                .contains("writes to shop_data after");

        ChangeGate gate = cluster.hosts().gate();
        gate.reset();
        gate.at(
                new ChangeGate.Change("node4: stop", 1),
                () -> {
                    throw new IllegalStateException("the provider drops this request");
                });
        assertThat(cluster.belt(10, accepted + " --assume-off").err)
                .contains("volume.not-off", "forcing it off failed");
        assertThat(cluster.api().resources().list(PowerOff.KIND, cluster.node("node4").id()))
                .isEmpty();

        FakeTasks tasks = cluster.hosts().nodes().tasks();
        FakeTasks.Rule broken =
                tasks.fail(FakeTasks.Step.START, DeadNodeTest::isDownload, "wrong password");
        assertThat(cluster.belt(1, accepted + " --assume-off").err).contains("wrong password");
        assertThat(cluster.belt("machine status node4").out).containsIgnoringCase("stopped");
        assertThat(writers(cluster)).isEmpty();
        broken.lift();

        tasks.exit(DeadNodeTest::isDownload, 0);
        cluster.belt(accepted);
        assertThat(writers(cluster)).containsExactly("node5");
        assertThat(cluster.workers()).containsExactly("node5");
    }

    /// Skips the wait for missed heartbeats. The provider still reports the machine as running.
    private static void disconnect(HostedCluster cluster, String node) {
        cluster.host(node).switchOff();
        String id = Await.until("a leader responds", () -> cluster.node(node), _ -> true).id();
        propose(cluster, new Action.SetNodeDown(new NodeId(id), true, "heartbeat failure"));
    }

    private static void propose(HostedCluster cluster, Action... actions) {
        cluster.hosts().nodes().leader().manager().raft().propose(List.of(actions)).join();
    }

    private static List<String> writers(HostedCluster cluster) {
        return cluster.hosts().nodes().tasks().running().stream()
                .filter(FakeTask.ofService("shop_db"))
                .map(FakeTask::node)
                .toList();
    }
}
