package belt.agent.backup;

import belt.agent.sqlite.WriteAheadLog;
import belt.linux.Command;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// The write-ahead logs of the SQLite databases that containers mount as single files. SQLite creates a log next to its database, so such a
/// log is in the container and not in the volume. A snapshot has copies of them in a second directory, and a restore applies them.
///
/// @param data the volume's directory, or a file or directory of the node
record SqliteLogs(Path data) {
    private static final String SUFFIX = ".belt-wal";

    /// A rollback journal has this header while its database may be partly written.
    private static final byte[] HOT_JOURNAL = HexFormat.of().parseHex("d9d505f920a163d7");

    static boolean isDirectoryOfLogs(Path path) {
        return path.toString().endsWith(SUFFIX);
    }

    /// Has each log under the path of its database, beginning with the name of `data`.
    Path directory() {
        return data.resolveSibling(data.getFileName() + SUFFIX);
    }

    boolean exist() {
        return Files.exists(directory(), LinkOption.NOFOLLOW_LINKS);
    }

    void clear() throws InterruptedException {
        if (exist()) {
            Command.of("rm", "-rf", directory().toString()).output();
        }
    }

    /// Copies the logs out of the containers. The databases are not inspected for this, because they may be encrypted.
    ///
    /// @return false if a database is in the middle of a commit
    boolean collect(List<Workloads.FileMount> mounts, Programs programs)
            throws IOException, InterruptedException {
        clear();
        Path copies = Files.createTempDirectory(programs.scratch(), "logs");
        boolean found = false;
        for (Workloads.FileMount mount : mounts) {
            Optional<Path> journal = copy(mount, "-journal", programs);
            if (journal.isPresent() && isHot(journal.get())) {
                return false;
            }
            Path log = copy(mount, "-wal", programs).orElse(null);
            if (log == null) {
                continue;
            }
            Path saved =
                    copies.resolve(
                            Objects.requireNonNull(data.getParent()).relativize(mount.file()));
            if (Files.notExists(saved)) {
                Files.createDirectories(saved.getParent());
                Files.move(log, saved);
                found = true;
            } else if (Files.mismatch(log, saved) >= 0) {
                throw new BackupFailure(
                        "several containers have their own write-ahead log for "
                                + mount.target()
                                + "; mount its directory instead of the file");
            }
        }
        if (found) {
            programs.run("mv", "-T", copies.toString(), directory().toString())
                    .require("saving the write-ahead logs");
        }
        return true;
    }

    private static boolean isHot(Path journal) throws IOException {
        try (InputStream in = Files.newInputStream(journal)) {
            return Arrays.equals(in.readNBytes(HOT_JOURNAL.length), HOT_JOURNAL);
        }
    }

    /// @return empty if the container has no such file, or it is empty
    private static Optional<Path> copy(Workloads.FileMount mount, String suffix, Programs programs)
            throws IOException, InterruptedException {
        Path copy = Files.createTempDirectory(programs.scratch(), "copy").resolve("log");
        Programs.Result result =
                programs.run(
                        "docker",
                        "cp",
                        "-L",
                        mount.container() + ":" + mount.target() + suffix,
                        copy.toString());
        if (!result.err().contains("Could not find the file")
                && !result.err().contains("No such container:path")) {
            result.require("reading " + mount.target() + suffix);
        }
        return Files.isRegularFile(copy, LinkOption.NOFOLLOW_LINKS) && Files.size(copy) > 0
                ? Optional.of(copy)
                : Optional.empty();
    }

    /// Writes the commits of downloaded logs to their databases, and removes the logs.
    void apply() throws IOException, InterruptedException {
        if (!exist()) {
            return;
        }
        try (Stream<Path> logs =
                Files.find(directory(), Integer.MAX_VALUE, (_, file) -> file.isRegularFile())) {
            for (Path log : logs.toList()) {
                Path database = data.resolveSibling(directory().relativize(log)).toRealPath();
                if (!database.startsWith(data.toRealPath())) {
                    throw new BackupFailure(
                            "the snapshot has a log for "
                                    + database
                                    + ", which is outside the volume");
                }
                if (!WriteAheadLog.apply(log, database)) {
                    throw new BackupFailure(
                            "the write-ahead log of "
                                    + database.getFileName()
                                    + " has an unknown format or belongs to another database; restore the snapshot with restic");
                }
            }
        }
        clear();
    }
}
