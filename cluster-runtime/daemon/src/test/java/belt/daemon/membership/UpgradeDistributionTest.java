package belt.daemon.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.core.Sha256;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.FakeInstallation;
import belt.daemon.testkit.TestCluster;
import belt.daemon.testkit.TestNode;
import belt.model.NodeBuild.Phase;
import belt.model.upgrade.Bundle;
import belt.model.upgrade.UpgradeRequest;
import belt.model.upgrade.WavePace;
import belt.model.upgrade.WorkerUpgrade;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The way of a bundle from one manager to the others and to the workers, over the real ports.
class UpgradeDistributionTest {

    private static final String CONTENT = "bundle".repeat(50_000);
    private static final Bundle BUNDLE =
            new Bundle(
                    "2.0",
                    "x86_64",
                    Sha256.ofText(CONTENT),
                    CONTENT.length(),
                    FakeInstallation.SETUP);

    private static Path archive(TestNode manager) {
        return manager.config().stateDir().resolve("upgrades").resolve(BUNDLE.digest());
    }

    private static UpgradeRequest request(Bundle bundle) {
        return new UpgradeRequest(
                "a", List.of(bundle), List.of(), new WavePace(0, 1, 0), Duration.ofMinutes(1));
    }

    @Test
    void aWorkerGetsTheBundleFromAnotherWhenTheManagersCopiesAreDamaged() throws IOException {
        try (var cluster = TestCluster.builder().managers(2).workers(2).start()) {
            var first = new FakeInstallation(cluster.node("node3"));
            var second = new FakeInstallation(cluster.node("node4"));
            second.hold(true);
            Await.until(
                    "both builds are known",
                    () -> cluster.api().upgrades().builds().byNodeId().size() == 2);
            var outside = new Bundle("../2.0", "x86_64", BUNDLE.digest(), 1, "setup");
            assertThatThrownBy(() -> cluster.api().upgrades().start(request(outside)))
                    .isInstanceOf(BeltException.InvalidInput.class);

            Files.createDirectories(archive(cluster.node("node2")).getParent());
            Files.writeString(archive(cluster.node("node2")), CONTENT);
            cluster.api().upgrades().start(request(BUNDLE));
            Await.until("the canary has passed", () -> first.read().phase() == Phase.DONE);
            for (String manager : List.of("node1", "node2")) {
                assertThat(archive(cluster.node(manager))).hasContent(CONTENT);
                Files.writeString(archive(cluster.node(manager)), "x" + CONTENT);
            }
            second.hold(false);

            Await.until(
                    "the end", () -> !cluster.api().upgrades().find("a").orElseThrow().isBusy());
            assertThat(cluster.api().upgrades().find("a").orElseThrow().state())
                    .isEqualTo(WorkerUpgrade.State.DONE);
            assertThat(cluster.api().upgrades().builds().byNodeId().values())
                    .hasSize(2)
                    .allMatch(each -> each.digest().equals(BUNDLE.digest()));
        }
    }
}
