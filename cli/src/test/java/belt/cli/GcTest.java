package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.operations.workspace.state.Access;
import belt.operations.workspace.state.ClusterState;
import belt.provider.digitalocean.testkit.FakeDigitalOcean;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `belt gc` never removes a machine that is in use.
class GcTest {
    @TempDir Path folder;

    private final FakeDigitalOcean ocean = FakeDigitalOcean.start(InstantSource.system());
    private BeltRun run;

    @BeforeEach
    void createMachine() {
        ocean.faults().hurry();
        run = new BeltRun(folder);
        run.env.put("DIGITALOCEAN_API_URL", ocean.endpoint().toString());
        run.env.put("DIGITALOCEAN_ACCESS_TOKEN", FakeDigitalOcean.TOKEN);
        run.belt(0, "cluster", "new", "--driver", "digitalocean", "demo");
        run.belt(0, "use", "demo");
        run.belt(0, "create", "s-1vcpu-1gb", "web1", "--bare", "--budget", "1000");
    }

    @AfterEach
    void stopProvider() {
        ocean.close();
    }

    @Test
    void keepsAMachineThatReturnsToTheInventoryDuringThePrompt() throws IOException {
        Path inventory = folder.resolve(".belt/demo/machines.jsonl");
        Path saved = Files.move(inventory, folder.resolve("saved"));
        run.confirmAfter(() -> Files.move(saved, inventory));

        assertRefused();
    }

    @Test
    void keepsAFailedMachineWhoseCreationCompletesDuringThePrompt() throws IOException {
        Path journal = recordExpiredFailure("digitalocean");
        run.confirmAfter(() -> Files.writeString(journal, ""));

        assertRefused();
    }

    @Test
    void removesAnExpiredMachineOnlyAtItsOwnProvider() throws IOException {
        recordExpiredFailure("hetzner");
        run.belt(0, "gc", "-y", "--accept-risk", "data-loss");
        assertThat(ocean.paid()).containsExactly("web1");

        recordExpiredFailure("digitalocean");
        run.belt(0, "gc", "-y", "--accept-risk", "data-loss");
        assertThat(ocean.paid()).isEmpty();
    }

    @Test
    void keepsTheMachinesOfAnotherClusterThatIsLocked() throws IOException {
        var demo = new ClusterState(folder.resolve(".belt/demo"), Access.READ_WRITE);
        Files.delete(demo.folder().resolve("machines.jsonl"));
        run.belt(0, "cluster", "new", "--driver", "digitalocean", "other");
        run.belt(0, "use", "other");

        try (var _ = demo.lock("adopt", InstantSource.system())) {
            run.belt(6, "gc", "-y", "--accept-risk", "data-loss");
        }
        assertThat(ocean.paid()).containsExactly("web1");

        run.belt(0, "gc", "-y", "--accept-risk", "data-loss");
        assertThat(ocean.paid()).isEmpty();
    }

    @Test
    void keepsUnknownMachinesOfASharedClusterWhoseManagersDoNotRespond() throws IOException {
        var demo = new ClusterState(folder.resolve(".belt/demo"), Access.READ_WRITE);
        Path inventory = demo.folder().resolve("machines.jsonl");
        String outdated = Files.readString(inventory);
        run.belt(0, "create", "s-1vcpu-1gb", "web2", "--bare", "--budget", "1000");
        Files.writeString(inventory, outdated);
        demo.markShared();
        run.belt(0, "cluster", "new", "--driver", "digitalocean", "other");

        for (String current : new String[] {"other", "demo"}) {
            run.belt(0, "use", current);
            run.belt(6, "gc", "-y", "--accept-risk", "data-loss");
            assertThat(run.err).contains("no manager has confirmed the inventory of cluster demo");
            assertThat(ocean.paid()).containsExactly("web1", "web2");
        }

        run.belt(6, "gc", "--strangers", "-y", "--accept-risk", "data-loss");
        run.belt(0, "rm", "-y", "--accept-risk", "data-loss", "web1");
        run.belt(6, "gc", "-y", "--accept-risk", "data-loss");
        run.belt(0, "use", "other");
        run.belt(6, "gc", "--strangers", "-y", "--accept-risk", "data-loss");
        run.belt(0, "-c", "demo", "gc", "--strangers", "-y", "--accept-risk", "data-loss");
        assertThat(ocean.paid()).isEmpty();
    }

    @Test
    void keepsUnknownClustersWhenOneClusterIsSelected() throws IOException {
        run.belt(0, "cluster", "new", "--driver", "digitalocean", "other");
        run.belt(0, "use", "other");
        Files.move(folder.resolve(".belt/demo"), folder.resolve("saved"));

        run.belt(0, "-c", "other", "gc", "--strangers", "-y", "--accept-risk", "data-loss");
        assertThat(ocean.paid()).containsExactly("web1");

        run.belt(0, "gc", "--strangers", "-y", "--accept-risk", "data-loss");
        assertThat(ocean.paid()).isEmpty();
    }

    private void assertRefused() {
        run.belt(6, "gc");
        assertThat(run.err).contains("web1 changed", "state.outdated");
        assertThat(ocean.paid()).containsExactly("web1");
    }

    /// Writes a journal in which a failed machine has the ID of `web1`.
    private Path recordExpiredFailure(String provider) throws IOException {
        Matcher id =
                Pattern.compile("\"id\":\"(\\d+)\"")
                        .matcher(Files.readString(folder.resolve(".belt/demo/machines.jsonl")));
        assertThat(id.find()).isTrue();
        String events =
                """
                "begin","details":{"command":"create","provider":"%1$s","names":"web1","size":"s","key":"k"}}
                "planned","details":{"batch":"b","token":"t","names":"web1","size":"s","key":"k"}}
                "addressed","subject":"web1","details":{"id":"%2$s"}}
                "kept","subject":"web1","details":{"id":"%2$s","until":"2020-01-02T00:00:00Z"}}
                """
                        .formatted(provider, id.group(1));
        String prefix =
                "{\"format\":1,\"at\":\"2020-01-01T00:00:00Z\",\"operation\":\"7f3a0c12\",\"event\":";
        return Files.write(
                folder.resolve(".belt/demo/journal.jsonl"),
                events.lines().map(prefix::concat).toList());
    }
}
