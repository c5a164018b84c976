package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.ClusterClient;
import belt.client.JsonObject;
import belt.client.SharedFile;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `belt events` at a real cluster.
@Tag("full")
class EventsTest {
    @Test
    void saysWhenTheManagerNoLongerHasAllThatWereAskedFor(@TempDir Path folder) {
        try (var world = ServedWorld.in(folder, 1)) {
            BeltRun run = world.run();
            run.belt(0, "network", "create", "front");
            run.belt(0, "events", "--since", "1h", "--until", "0s");
            assertThat(run.out).contains("front");
            assertThat(run.err).doesNotContain("missing");

            ClusterClient api = world.served().nodes().api();
            try (var threads = Executors.newFixedThreadPool(16)) {
                for (int i = 0; i < 1001; i++) {
                    JsonObject spec = JsonObject.empty().put("c" + i, "Name").put("eA==", "Data");
                    threads.execute(() -> api.files().create(SharedFile.Kind.CONFIG, spec));
                }
            }
            run.belt(0, "events", "--since", "1h", "--until", "0s");
            assertThat(run.err)
                    .containsPattern("events before \\S+Z are missing")
                    .contains("belt history");
        }
    }
}
