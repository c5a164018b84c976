package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.fake.SnapshotDisk;
import belt.cli.hosts.Hosts;
import belt.daemon.testkit.FakeTask;
import belt.daemon.testkit.FakeTasks;
import belt.daemon.testkit.TestCluster;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `belt up` takes its cluster from the file, and the rollback that it recommends must go to the same one.
@Tag("full")
class UpRollbackAdviceTest {
    private final SnapshotDisk disk = new SnapshotDisk("shop_data");

    @Test
    void namesTheClusterOfTheFile() throws Exception {
        var hosts =
                new Hosts(
                        1,
                        TestCluster.builder().machines(machine -> machine.takingSnapshots(disk)));
        try (HostedCluster cluster = HostedCluster.start(hosts)) {
            Files.writeString(cluster.folder().resolve("compose.yaml"), DataRollbackTest.FILE);
            Files.writeString(
                    cluster.folder().resolve("belt.yaml"),
                    """
                    cluster: demo
                    provider: hosted
                    machines: [{name: node1, role: manager, size: 512mb}]
                    project: .
                    """);
            BeltRun run = cluster.operator();
            FakeTasks tasks = hosts.nodes().tasks();
            FakeTasks.Rule succeeding = tasks.exit(FakeTask.ofService("shop_migrate"), 0);
            run.env.put("V", "1");
            run.belt(0, "up");
            disk.content = "orders";

            run.belt(0, "cluster", "new", "--driver", "fake", "other");
            run.belt(0, "use", "other");
            succeeding.lift();
            tasks.exit(FakeTask.ofService("shop_migrate"), 1);
            run.env.put("V", "2");
            run.belt(1, "up");
            disk.content = "half migrated";

            String rollback = "-c demo compose rollback -p shop --to 1 --with-data";
            assertThat(run.err).contains("try:  belt " + rollback);
            run.belt(0, (rollback + " --accept-risk data-loss").split(" "));
            assertThat(disk.content).isEqualTo("orders");
        }
    }
}
