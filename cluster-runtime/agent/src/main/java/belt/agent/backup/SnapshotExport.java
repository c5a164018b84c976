package belt.agent.backup;

import belt.core.ClaimLabel;
import belt.model.backup.VolumeSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/// Restores snapshots to a temporary directory, from which a client fetches their files.
record SnapshotExport(Restic restic, Workloads workloads) {
    /// @return has the files of a single snapshot, or else a directory for each volume
    Path download(List<VolumeSnapshot> snapshots) throws IOException, InterruptedException {
        Path copies = workloads.createCopyDirectory();
        Path all =
                Files.createDirectory(
                        copies.resolve("volumes"),
                        PosixFilePermissions.asFileAttribute(
                                PosixFilePermissions.fromString("rwx------")));
        var reserve = new DiskReserve(copies, "the download");
        reserve.require(snapshots.stream().mapToLong(each -> Math.max(0, each.diskBytes())).sum());
        var download = new SnapshotDownload(restic.using(restic.programs().guardedBy(reserve)));
        for (VolumeSnapshot snapshot : snapshots) {
            String volume = snapshot.volume();
            if (volume.contains("{") || !ClaimLabel.isClaimable(volume)) {
                throw new BackupFailure("'" + volume + "' is not a valid volume name");
            }
            restic.log().accept("fetching snapshot " + snapshot.shortId() + " of " + volume);
            Path files = Files.createDirectory(copies.resolve("files"));
            download.into(snapshot, "the export", files, copies.toFile().getUsableSpace());
            Files.move(files, all.resolve(volume), StandardCopyOption.ATOMIC_MOVE);
        }
        return snapshots.size() == 1 ? all.resolve(snapshots.getFirst().volume()) : all;
    }
}
