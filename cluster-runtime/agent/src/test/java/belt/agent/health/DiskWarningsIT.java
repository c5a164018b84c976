package belt.agent.health;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.testkit.Needs;
import belt.linux.Command;
import belt.model.health.NodeWarning;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskWarningsIT {
    @TempDir Path disk;

    @Test
    void warnsOfInodesOnWritableMounts() throws Exception {
        Needs.root();
        Command.of("mount", "-t", "tmpfs", "-o", "size=1m,nr_inodes=20", "tmpfs", disk.toString())
                .output();
        try {
            Path data = Files.createDirectory(disk.resolve("data"));
            assertThat(measure()).isEmpty();
            for (int i = 0; i < 17; i++) {
                Files.createFile(disk.resolve("file" + i));
            }
            assertThat(measure()).containsExactly(new NodeWarning.Inodes(disk.toString(), 95));
            Command.of("mount", "--bind", data.toString(), data.toString()).output();
            Command.of("mount", "-o", "remount,bind,ro", disk.toString()).output();
            assertThat(measure()).containsExactly(new NodeWarning.Inodes(data.toString(), 95));
        } finally {
            Command.of("umount", "-R", disk.toString()).output();
        }
    }

    private List<NodeWarning> measure() {
        return new ResourceProbe(disk, () -> List.of(disk, disk.resolve("data"))).disks();
    }
}
