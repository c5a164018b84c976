package belt.agent.backup;

import belt.agent.bind.Shipped;
import belt.core.json.JsonObject;
import belt.model.ProjectMount;
import belt.model.backup.VolumeSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Restores a snapshot into a staging directory. It takes no lock, so a stale lock or read-only credentials do not prevent it.
record SnapshotDownload(Restic restic) {
    /// Left free for the services that are running.
    private static final long RESERVE_BYTES = 64L << 20;

    /// A concurrent prune can move data that restic was about to read.
    private static final int ATTEMPTS = 3;

    /// Restores a snapshot for its own volume.
    void into(VolumeSnapshot snapshot, Path directory, long freeBytes)
            throws IOException, InterruptedException {
        into(snapshot, snapshot.volume(), directory, freeBytes);
    }

    /// @param volume the one that gets the data. An ordinary volume gets only the files of a bind, and a single file under its name
    /// @param directory empty; it is replaced, and its parent is used as scratch space
    void into(VolumeSnapshot snapshot, String volume, Path directory, long freeBytes)
            throws IOException, InterruptedException {
        boolean sparse = restic.run("restore", "--help").out().contains("--sparse");
        long needed = neededBytes(snapshot, sparse) + RESERVE_BYTES;
        if (needed > freeBytes) {
            throw new BackupFailure(
                    "not enough disk space: snapshot %s of %s needs %d MiB, and %d MiB are free"
                            .formatted(
                                    snapshot.shortId(),
                                    snapshot.volume(),
                                    needed >> 20,
                                    freeBytes >> 20));
        }
        Path target = directory.resolveSibling("download");
        var arguments =
                new ArrayList<>(
                        List.of(
                                "restore",
                                snapshot.id(),
                                "--no-lock",
                                "--verify",
                                "--target",
                                target.toString()));
        if (sparse) {
            arguments.add("--sparse");
        }
        for (int attempt = 1; ; attempt++) {
            restic.programs().run("rm", "-rf", target.toString()).require("clearing " + target);
            Programs.Result result = restic.run(restic.programs().scratch(), arguments);
            if (Files.notExists(directory)) {
                throw new BackupFailure(
                        "the staged copy of "
                                + volume
                                + " was removed, or another move or restore replaced it");
            }
            if (result.succeeded()
                    || attempt == ATTEMPTS
                    || result.err().contains("no space left")) {
                result.require("restoring snapshot " + snapshot.shortId());
                break;
            }
        }
        Path root = requireRoot(snapshot, target);
        new SqliteLogs(root).apply();
        Shipped.markRestored(volume, root);
        Path content = root.resolve(ProjectMount.CONTENT);
        if (ProjectMount.replacesBind(snapshot.volume())
                && !ProjectMount.replacesBind(volume)
                && Files.exists(content, LinkOption.NOFOLLOW_LINKS)) {
            root = content;
        }
        if (Files.isDirectory(root, LinkOption.NOFOLLOW_LINKS)) {
            Files.move(root, directory, StandardCopyOption.ATOMIC_MOVE);
        } else if (ProjectMount.isNodePath(volume)) {
            Files.delete(directory);
            Files.move(root, directory, StandardCopyOption.ATOMIC_MOVE);
        } else {
            Files.move(root, directory.resolve(root.getFileName()), StandardCopyOption.ATOMIC_MOVE);
        }
        restic.programs().run("rm", "-rf", target.toString()).require("clearing " + target);
    }

    /// The directory in a download, or the file that a path of a node may be.
    private static Path requireRoot(VolumeSnapshot snapshot, Path download) throws IOException {
        try (Stream<Path> entries = Files.list(download)) {
            List<Path> roots = entries.filter(each -> !SqliteLogs.isDirectoryOfLogs(each)).toList();
            if (roots.size() == 1
                    && (Files.isDirectory(roots.getFirst(), LinkOption.NOFOLLOW_LINKS)
                            || (ProjectMount.isNodePath(snapshot.volume())
                                    && Files.isRegularFile(
                                            roots.getFirst(), LinkOption.NOFOLLOW_LINKS)))) {
                return roots.getFirst();
            }
        }
        throw new BackupFailure("snapshot " + snapshot.shortId() + " does not contain a volume");
    }

    private long neededBytes(VolumeSnapshot snapshot, boolean sparse)
            throws IOException, InterruptedException {
        if (snapshot.bytes() >= 0) {
            return sparse ? snapshot.diskBytes() : Math.max(snapshot.bytes(), snapshot.diskBytes());
        }
        return Long.parseLong(
                JsonObject.parse(
                                restic.run("stats", "--json", "--no-lock", snapshot.id())
                                        .require("reading the size of the snapshot"))
                        .plain("total_size"));
    }
}
