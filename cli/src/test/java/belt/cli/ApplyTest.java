package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.operations.workspace.state.Workspace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// `belt apply` on a real cluster: the steps that were checked are the steps that run.
class ApplyTest {
    /// Printed each time `up` has read the file.
    private static final String READ = "variables: belt.yaml";

    private static HostedCluster cluster;

    @BeforeAll
    static void start() throws IOException, GeneralSecurityException {
        cluster = HostedCluster.startAlone();
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    private static Path write(String name, String text) {
        try {
            return Files.writeString(cluster.folder().resolve(name), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void describe(String mode) {
        write(
                "belt.yaml",
                """
                cluster: demo
                provider: hosted
                machines: [{name: node1, role: manager, size: 512mb}]
                services: {web: {image: example/web, replicas: 0, env: {MODE: "${MODE}"}}}
                variables: {MODE: %s}
                """
                        .formatted(mode));
    }

    /// A command line that edits the file once the command has printed a text.
    private static BeltRun editingAfter(String printed) {
        BeltRun run = cluster.operator();
        run.clock =
                () -> {
                    if (run.errSoFar().contains(printed)) {
                        describe("edited");
                    }
                    return Instant.now();
                };
        return run;
    }

    @Test
    void plansOnceAndNeverAppliesAnEdit() {
        describe("reviewed");
        cluster.belt("plan --save up.plan up");
        editingAfter(READ).belt(6, "apply", "up.plan");

        describe("reviewed");
        BeltRun run = editingAfter("Plan for cluster");
        run.belt(0, "apply", "up.plan");

        assertThat(run.err).containsOnlyOnce(READ);
        assertThat(cluster.folder().resolve("belt.yaml")).content().contains("edited");
        assertThat(cluster.belt("service inspect web").out).contains("MODE=reviewed");
        describe("reviewed");
        assertThat(cluster.belt("apply up.plan").err).contains("nothing to do");
    }

    @Test
    void comparesAnUpgradeUnderTheLock() {
        cluster.release();
        cluster.belt("plan --save upgrade.plan upgrade");
        String version = cluster.release();
        try (var _ =
                Workspace.find(cluster.folder())
                        .require("demo")
                        .lock("other", InstantSource.system())) {
            assertThat(cluster.belt(6, "apply upgrade.plan").err).contains("state.locked");
        }
        assertThat(cluster.belt(6, "apply upgrade.plan").err).contains("plan.outdated");

        cluster.belt("plan --save upgrade.plan upgrade");
        cluster.belt("apply upgrade.plan");

        assertThat(cluster.versions(List.of("node1"))).containsExactly(version);
    }
}
