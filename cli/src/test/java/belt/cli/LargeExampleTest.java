package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.command.up.UpWithoutNodes;
import belt.provider.aws.testkit.FakeEc2;
import belt.provider.digitalocean.testkit.FakeDigitalOcean;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The templates for 3,000 nodes, at a fake EC2 whose machines do not boot.
class LargeExampleTest {
    @TempDir private Path folder;

    @BeforeEach
    void copyExample() throws IOException {
        for (String name : List.of("belt.yaml.peb", "compose.yaml")) {
            Files.copy(Path.of("../examples/large", name), folder.resolve(name));
        }
    }

    @Test
    void itsPlanFitsOnAScreen() throws IOException {
        Path file = folder.resolve("belt.yaml.peb");
        Files.writeString(
                file,
                Files.readString(file).replace("t3.small", "t3.small\n    labels: {tier: web}"));
        try (var cloud = new UnbootedCloud("aws", folder)) {
            ((FakeEc2) cloud.account).faults().quota(6006);
            assertThat(cloud.run.run("up", "--plan")).as(cloud.run.err).isZero();
            assertThat(cloud.run.out)
                    .hasSizeLessThan(1500)
                    .contains(
                            "+ machine  worker-a[1:999],worker-b[1:999],worker-c[1:999] (2997)  aws t3.small",
                            "manager1, manager2, manager3  availability drain",
                            "(2997)  labels {tier=web}",
                            "large_web");
            cloud.run.run("up", "--plan", "-o", "json");
            assertThat(cloud.run.out).contains("worker-b499, worker-b500", "\"worker-b500\"");
        }
    }

    @Test
    void theRenderedFileHasTheSamePlan() throws IOException {
        try (var cloud = new UnbootedCloud("aws", folder)) {
            cloud.run.env.put("WORKERS_PER_ZONE", "2");
            cloud.run.belt(0, "up", "--render");
            Files.writeString(folder.resolve("static.yaml"), cloud.run.out);
            cloud.run.belt(0, "up", "static.yaml", "--plan");
            String plan = cloud.run.out;

            cloud.run.belt(0, "plan", "--save", "up.plan", "up");
            assertThat(cloud.run.out)
                    .contains("worker-c2")
                    .isEqualTo("variables: belt.yaml.peb, the shell (WORKERS_PER_ZONE)\n" + plan);
            cloud.run.env.put("ZONES", "a,b");
            cloud.run.belt(6, "apply", "up.plan", "--plan");
        }
    }

    @Test
    void theFleetGuideGrowsAndShrinksThroughItsVariables(@TempDir Path empty) throws IOException {
        var workers = new ArrayList<String>();
        Matcher block =
                Pattern.compile("(?ms)^```\\w+ file=(belt.yaml|fleet.env)\n(.*?)^```")
                        .matcher(Files.readString(Path.of("../docs/guides/fleet.md")));
        try (var cloud = new UnbootedCloud("digitalocean", empty)) {
            ((FakeDigitalOcean) cloud.account).dropletLimit(3000);
            while (block.find()) {
                Files.writeString(empty.resolve(block.group(1)), block.group(2));
                if (block.group(1).equals("fleet.env")) {
                    cloud.run.belt(0, "up", "--plan");
                    assertThat(cloud.run.out).startsWith("variables: fleet.env\n");
                    workers.add(
                            cloud.run.out.replaceFirst("(?s).*?machine  (worker.*?)  .*", "$1"));
                }
            }
        }
        assertThat(workers)
                .containsExactly("worker1, worker2", "worker[1:2997] (2997)", "worker1, worker2");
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
        Path file = folder.resolve("belt.yaml.peb");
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
                    .doesNotContain("worker-b500 requested");
            assertThat(cloud.account.purchases()).hasSize(3000);
        }
    }
}
