package belt.agent.backup;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.testkit.FrozenRelease;
import belt.model.backup.VolumeSnapshot;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Restores the volume backups that the releases made.
class FrozenRepositoriesTest {
    @ParameterizedTest
    @EnumSource(from = "V0_2")
    void listsAndRestoresTheSnapshot(FrozenRelease release, @TempDir Path folder) throws Exception {
        String repository = release.unpack(folder).resolve("repository").toString();
        var job =
                new DirectoryJob(
                        folder, repository, Map.of("RESTIC_PASSWORD", FrozenRelease.PASSWORD));

        List<VolumeSnapshot> snapshots =
                SnapshotCatalog.read(job.restic, List.of("shop_data"), "").withoutFinishedUploads();

        assertThat(snapshots).singleElement().matches(VolumeSnapshot::complete);
        Path volume = job.restore(snapshots.getFirst());
        assertThat(volume.resolve("rows")).hasContent("one");
        assertThat(volume.resolve("more/rows")).hasContent("two");
    }
}
