package belt.agent.health;

import static org.assertj.core.api.Assertions.assertThat;

import belt.model.health.NodeWarning;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResourceProbeTest {
    @TempDir Path root;

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text);
    }

    @Test
    void warnsOfMemoryUntilItIsClearlyBelowTheThreshold() throws IOException {
        var probe = new ResourceProbe(root, List::of);
        var warnings = new ArrayList<NodeWarning>();
        for (int available : List.of(110, 80, 120, 140)) {
            write(
                    "proc/meminfo",
                    "MemTotal:  1000 kB\nMemFree:  1 kB\nMemAvailable:  " + available + " kB\n");
            warnings.addAll(probe.memory(Instant.now()));
        }
        write("sys/fs/cgroup/memory.stat", "anon_thp 1\nanon 90\nfile 9\nshmem 5\n");
        for (String limit : List.of("max", "100")) {
            write("sys/fs/cgroup/memory.max", limit + "\n");
            warnings.addAll(probe.memory(Instant.now()));
        }
        assertThat(warnings)
                .containsExactly(
                        new NodeWarning.Memory(92),
                        new NodeWarning.Memory(88),
                        new NodeWarning.Memory(95));
    }

    @Test
    void reportsACrashForAnHour() throws IOException {
        var probe = new ResourceProbe(root, List::of);
        write("run/belt/out-of-memory", "");
        assertThat(probe.memory(Instant.now()))
                .singleElement()
                .isInstanceOf(NodeWarning.OutOfMemory.class);
        assertThat(probe.memory(Instant.now().plusSeconds(3601))).isEmpty();
    }
}
