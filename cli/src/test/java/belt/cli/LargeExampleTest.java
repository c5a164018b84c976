package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.command.up.UpWithoutNodes;
import belt.provider.aws.testkit.FakeEc2;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The template for 3,000 nodes, at a fake EC2 whose machines do not boot.
class LargeExampleTest {
    @TempDir private Path folder;

    @BeforeEach
    void copyExample() throws IOException {
        for (String name : List.of("belt.yaml", "compose.yaml")) {
            Files.copy(Path.of("../examples/large", name), folder.resolve(name));
        }
    }

    @Test
    void itsPlanFitsOnAScreen() throws IOException {
        Path file = folder.resolve("belt.yaml");
        Files.writeString(
                file,
                Files.readString(file).replace("t3.small", "t3.small\n    labels: {tier: web}"));
        try (var cloud = new UnbootedCloud("aws", folder)) {
            ((FakeEc2) cloud.account).faults().quota(6006);
            assertThat(cloud.run.run("up", "--plan")).as(cloud.run.err).isZero();
            assertThat(cloud.run.out)
                    .hasSizeLessThan(1500)
                    .contains(
                            "+ machine  worker[1:2997] (2997)  aws t3.small",
                            "manager1, manager2, manager3  availability drain",
                            "worker[1:2997] (2997)  labels {tier=web}",
                            "large_web");
            cloud.run.run("up", "--plan", "-o", "json");
            assertThat(cloud.run.out).contains("worker1499, worker1500", "\"worker1500\"");
        }
    }

    @Test
    void oneMissingVcpuStopsTheWholeOrder() throws IOException {
        try (var cloud = new UnbootedCloud("aws", folder)) {
            ((FakeEc2) cloud.account).faults().quota(6005);
            assertThat(cloud.run.run("up", "--plan")).as(cloud.run.err).isEqualTo(10);
            assertThat(cloud.run.run("up", "-y", "--accept-risk", "cost"))
                    .as(cloud.run.err)
                    .isEqualTo(10);
            assertThat(cloud.run.err).contains("6006 needed, 6005 available");
            assertThat(cloud.account.resources()).isEmpty();
        }
    }

    @Tag("full")
    @Test
    void ordersEveryMachineOnce() throws IOException {
        Path file = folder.resolve("belt.yaml");
        Files.writeString(
                file,
                Files.readString(file)
                        .replace("{zone:", "{admin-cidr: 192.0.2.7/32, zone:")
                        .replace(
                                "m5.xlarge", "m5.xlarge\n    options: {admin-cidr: 192.0.2.7/32}"));
        try (var cloud = new UnbootedCloud("aws", folder)) {
            ((FakeEc2) cloud.account).faults().quota(6006);
            cloud.run.run("up", "-y", "--accept-risk", "cost");
            assertThat(cloud.run.err)
                    .contains(UpWithoutNodes.DONE)
                    .doesNotContain("worker1500 requested");
            assertThat(cloud.account.purchases()).hasSize(3000);
        }
    }
}
