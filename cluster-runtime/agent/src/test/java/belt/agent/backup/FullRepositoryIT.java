package belt.agent.backup;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.testkit.Needs;
import belt.linux.Command;
import belt.model.backup.VolumeSnapshot;
import belt.model.setting.KeepPolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class FullRepositoryIT {
    @TempDir Path directory;

    private final byte[] rows = new byte[6 << 20];
    private final SplittableRandom random = new SplittableRandom(0);

    private VolumeSnapshot backUpNewRows(DirectoryJob job) throws Exception {
        random.nextBytes(rows);
        Files.write(job.data("data").resolve("rows"), rows);
        return job.backUp();
    }

    @Test
    void loweringKeepFreesARepositoryWithoutAFreeByte() throws Exception {
        Needs.root();
        Path disk = Files.createDirectory(directory.resolve("disk"));
        Command.of("mount", "-t", "tmpfs", "-o", "size=40m", "tmpfs", disk.toString()).output();
        try {
            var job = new DirectoryJob(directory, disk + "/repository", Map.of());
            job.keep = KeepPolicy.ALL;
            for (int i = 0; i < 3; i++) {
                backUpNewRows(job);
            }
            Command.of("dd", "if=/dev/zero", "of=" + disk + "/other").run();
            assertThat(disk.toFile().getUsableSpace()).isZero();

            job.keep = new KeepPolicy(0, 1, 0, 0);
            VolumeSnapshot last = backUpNewRows(job);

            assertThat(job.log).contains("repeating the backup");
            assertThat(job.list().snapshots()).containsExactly(last);
            assertThat(job.restore(last).resolve("rows")).hasBinaryContent(rows);
        } finally {
            Command.of("umount", disk.toString()).output();
        }
    }
}
