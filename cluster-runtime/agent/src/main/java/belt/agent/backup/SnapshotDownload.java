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

    /// @param directory empty; it is replaced, and its parent is used as scratch space
    void into(VolumeSnapshot snapshot, Path directory, long freeBytes)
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
                                + snapshot.volume()
                                + " was removed, or another move or restore replaced it");
            }
            if (result.succeeded()
                    || attempt == ATTEMPTS
                    || result.err().contains("no space left")) {
                result.require("restoring snapshot " + snapshot.shortId());
                break;
            }
        }
        try (Stream<Path> entries = Files.list(target)) {
            List<Path> roots = entries.filter(each -> !SqliteLogs.isDirectoryOfLogs(each)).toList();
            boolean file =
                    roots.size() == 1
                            && ProjectMount.isNodePath(snapshot.volume())
                            && Files.isRegularFile(roots.getFirst(), LinkOption.NOFOLLOW_LINKS);
            if (file) {
                Files.delete(directory);
            } else if (roots.size() != 1
                    || !Files.isDirectory(roots.getFirst(), LinkOption.NOFOLLOW_LINKS)) {
                throw new BackupFailure(
                        "snapshot " + snapshot.shortId() + " does not contain a volume");
            }
            new SqliteLogs(roots.getFirst()).apply();
            Shipped.markRestored(snapshot.volume(), roots.getFirst());
            Files.move(roots.getFirst(), directory, StandardCopyOption.ATOMIC_MOVE);
        }
        Files.delete(target);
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
