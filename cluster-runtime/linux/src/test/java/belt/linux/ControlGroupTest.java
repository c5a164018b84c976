package belt.linux;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ControlGroupTest {
    @Test
    void findsAProcessWhileOtherSubgroupsAreRemoved(@TempDir Path root) throws Exception {
        long pid = ProcessHandle.current().pid();
        Path init = Files.createDirectories(root.resolve("machine/init.scope"));
        Files.writeString(init.resolve("cgroup.procs"), pid + "\n");
        var hierarchy = new CgroupLayout.Hierarchy(root, true, "", Set.of());
        ControlGroup group = new CgroupLayout(List.of(hierarchy)).group("machine");
        Path unit = root.resolve("machine/oneshot.service");
        try (var executor = Executors.newSingleThreadExecutor()) {
            Future<?> units =
                    executor.submit(() -> {
                        for (int i = 0; i < 5000; i++) {
                            Files.delete(Files.createDirectory(unit));
                        }
                        return unit;
                    });
            do {
                assertThat(group.processes()).containsExactly(pid);
            } while (!units.isDone());
            units.get();
        }
    }
}
