package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.agent.usage.DiskMeter;
import belt.agent.usage.MachineMeter;
import belt.cli.fake.ServedCluster;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.FakeMachine;
import belt.daemon.testkit.TestCluster;
import belt.model.ClaimChange;
import belt.model.NodeId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VolumeSizesTest {
    @Test
    void sizesAreListedWithoutWaitingForAHungOrOlderNode(@TempDir Path folder) throws Exception {
        Path data = Files.createDirectory(folder.resolve("data"));
        var content = new byte[20 << 20];
        new Random(2).nextBytes(content);
        Files.write(data.resolve("rows"), content);
        var repaired = new CountDownLatch(1);
        Consumer<FakeMachine> meters =
                machine -> {
                    DiskMeter.Locator locator =
                            _ -> {
                                if (machine.name().equals("node2")) {
                                    repaired.await();
                                }
                                return Optional.of(data);
                            };
                    if (!machine.name().equals("node3")) {
                        machine.measuredBy(
                                new MachineMeter(
                                        Optional::empty, new DiskMeter(List::of, locator)));
                    }
                };
        try (var world = ServedWorld.in(folder, 3, ServedCluster.settings().machines(meters))) {
            TestCluster cluster = world.served().nodes();
            cluster.api()
                    .volumes()
                    .putClaims(
                            cluster.nodes().stream()
                                    .map(node ->
                                            new ClaimChange(
                                                    "on-" + node.name(),
                                                    0,
                                                    new NodeId(node.id()),
                                                    null,
                                                    false))
                                    .toList());
            BeltRun reader =
                    world.pipeline(Files.createDirectory(folder.resolve("reader")), "read");

            String listed = Await.until("a size", () -> list(reader), out -> out.contains("20MiB"));
            assertThat(listed)
                    .containsPattern("on-node1\t.*\t20MiB\t[\\d.]+[KMGT]iB\n")
                    .containsPattern("on-node2\t.*\tunknown\tunknown\n")
                    .containsPattern("on-node3\t.*\tunknown\tunknown\n");
            reader.belt(0, "volume", "ls", "-o", "json");
            assertThat(reader.out).containsOnlyOnce("sizeBytes").containsOnlyOnce("freeBytes");

            repaired.countDown();
            Await.until(
                    "the second size",
                    () -> list(reader),
                    out -> out.matches("(?s).*on-node2[^\n]*20MiB.*"));
        } finally {
            repaired.countDown();
        }
    }

    private static String list(BeltRun run) {
        run.belt(0, "volume", "ls");
        return run.out;
    }
}
