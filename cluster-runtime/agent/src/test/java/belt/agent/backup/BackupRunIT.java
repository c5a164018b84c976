package belt.agent.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import belt.core.Deadline;
import belt.core.testkit.Needs;
import belt.linux.Command;
import belt.model.VolumeIdentity;
import belt.model.backup.SnapshotListing;
import belt.model.backup.VolumeSnapshot;
import java.io.RandomAccessFile;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupRunIT {
    private static final String EMPTY_BIND = "shop_bind-data-uploads";

    @TempDir Path directory;

    @Test
    void capturesAllVolumesAtThePauseIncludingMappedWrites() throws Exception {
        var job = new DirectoryJob(directory, directory + "/repository", Map.of());
        job.volumes.put("wal", VolumeIdentity.create());
        job.volumes.put(EMPTY_BIND, VolumeIdentity.create());
        Files.createDirectory(job.data(EMPTY_BIND).resolve("content"));
        Files.writeString(job.data(EMPTY_BIND).resolve("shipped"), "not the user's data");
        job.write("wal", "early");
        VolumeSnapshot snapshot;
        try (var file = new RandomAccessFile(job.data("data") + "/rows", "rw")) {
            MappedByteBuffer rows =
                    file.getChannel()
                            .map(FileChannel.MapMode.READ_WRITE, 0, Capture.LIVE_PASS_BYTES);
            // Keeps the page dirty, so that the last write does not change the file's times.
            Thread writer =
                    Thread.ofPlatform()
                            .daemon()
                            .start(() -> {
                                while (!Thread.interrupted()) {
                                    rows.put(0, (byte) 1);
                                    LockSupport.parkNanos(1_000_000);
                                }
                            });
            job.beforePause =
                    () -> {
                        writer.interrupt();
                        writer.join();
                        rows.put(0, (byte) 2);
                        job.write("wal", "late");
                    };
            snapshot = job.backUp();
        }

        SnapshotListing listing = job.list();
        assertThat(listing.of(EMPTY_BIND).getFirst().bytes()).isZero();
        assertThat(listing.snapshots()).hasSize(3).isEqualTo(listing.capturedWith(snapshot));
        assertThat(Files.readAllBytes(job.restore(snapshot).resolve("rows"))[0])
                .isEqualTo((byte) 2);
        assertThat(job.restore(listing.of("wal").getFirst()).resolve("rows")).hasContent("late");
        assertThatThrownBy(() ->
                        new SnapshotDownload(job.restic)
                                .into(snapshot, directory.resolve("full"), 1 << 20))
                .hasMessageContaining("not enough disk space");
    }

    @Test
    void aRepositoryOnTheOwnDiskIsNotCreatedAndAnExistingOneFailsAfterItsSnapshot()
            throws Exception {
        var job = new DirectoryJob(directory, "local:" + directory + "/share/repository", Map.of());
        job.write("data", "rows");
        job.allowsOwnDisk = false;
        assertThatThrownBy(job::backUp).hasMessageContaining("own disk");
        assertThat(directory.resolve("share")).doesNotExist();

        job.allowsOwnDisk = true;
        job.open();
        job.allowsOwnDisk = false;
        job.pauses = false;
        assertThatThrownBy(job::backUp).hasMessageContaining("own_disk: true");
        VolumeSnapshot saved = job.list().snapshots().getFirst();
        assertThat(saved.conditions()).isEqualTo(new VolumeSnapshot.Conditions(false, true));
        assertThat(job.restore(saved).resolve("rows")).hasContent("rows");
    }

    @Test
    void onlyAnotherDiskOutlivesTheNode() throws Exception {
        Needs.root();
        Needs.program("mkfs.ext4", "e2fsprogs");
        Path disk = Files.createDirectory(directory.resolve("disk"));
        Path image = directory.resolve("image");
        Command.of("mkfs.ext4", "-q", image.toString(), "4m").output();
        assumeTrue(
                Command.of("mount", "-o", "loop", image.toString(), disk.toString())
                        .run()
                        .succeeded(),
                "needs a loop device");
        try {
            Files.createSymbolicLink(disk.resolve("back"), directory);
            assertThat(OwnDisk.holds(disk.resolve("new/repository"), directory)).isFalse();
            assertThat(OwnDisk.holds(disk.resolve("repository"), disk.resolve("lost+found")))
                    .isTrue();
            assertThat(OwnDisk.holds(disk.resolve("back/repository"), directory)).isTrue();
            assertThat(OwnDisk.holds(Path.of("/dev/shm/repository"), directory)).isTrue();
        } finally {
            Command.of("umount", disk.toString()).output();
        }
    }

    @Test
    void aTrialClusterWritesNothing() throws Exception {
        var job = new DirectoryJob(directory, directory + "/repository", Map.of());
        job.trial = true;
        assertThatThrownBy(job::backUp).hasMessageContaining("trial restore");
        assertThat(directory.resolve("repository")).doesNotExist();
    }

    @Test
    void aProgramDoesNotContinueAfterTheNodeWasSuspended() {
        var hours = new AtomicLong();
        var programs =
                new Programs(
                        directory,
                        Map.of("PATH", "/usr/bin:/bin"),
                        Deadline.in(Duration.ofMinutes(1)),
                        () -> Instant.EPOCH.plus(Duration.ofHours(hours.incrementAndGet())));
        assertThatThrownBy(() -> programs.run("sleep", "600")).hasMessageContaining("suspended");
    }

    @Test
    void theBackupOfAStoppedServiceIsMarkedAndKeepsTheLastDump() throws Exception {
        var job = new DirectoryJob(directory, directory + "/repository", Map.of());
        job.write("data", "rows");
        VolumeSnapshot dumped = job.backUp();
        job.stopped = true;
        VolumeSnapshot stopped = job.backUp();
        assertThat(job.list().snapshots())
                .containsExactly(dumped, stopped)
                .extracting(VolumeSnapshot::hookSkipped)
                .containsExactly(false, true);
    }

    @Test
    void anExportHasThePlainFilesOfEachVolume() throws Exception {
        var job = new DirectoryJob(directory, directory + "/repository", Map.of());
        String config = "shop_bind-data-config";
        job.volumes.put(EMPTY_BIND, VolumeIdentity.create());
        job.volumes.put(config, VolumeIdentity.create());
        job.volumes.put("dns_bind-zones", VolumeIdentity.create());
        job.write("dns_bind-zones", "records");
        Files.createDirectory(job.data("dns_bind-zones").resolve("content"));
        job.write("data", "rows");
        Path uploads = Files.createDirectory(job.data(EMPTY_BIND).resolve("content"));
        Files.writeString(uploads.resolve("photo"), "pixels");
        Files.writeString(job.data(EMPTY_BIND).resolve("shipped"), "not the user's data");
        Files.writeString(job.data(config).resolve("content"), "setting");
        VolumeSnapshot snapshot = job.backUp();
        var export = new SnapshotExport(job.restic, job);

        Path all = export.download(job.list().capturedWith(snapshot));
        assertThat(all.resolve("data/rows")).hasContent("rows");
        assertThat(all.resolve(EMPTY_BIND).toFile().list()).containsExactly("photo");
        assertThat(all.resolve(config + "/content")).hasContent("setting");
        assertThat(all.resolve("dns_bind-zones/rows")).hasContent("records");
        assertThat(export.download(List.of(snapshot)).toFile().list()).containsExactly("rows");
    }
}
