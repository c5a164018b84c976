package belt.agent.sqlite;

import belt.core.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteErrorCode;

/// Has SQLite apply a write-ahead log that is not next to its database.
///
/// SQLite gets a private directory with a hard link to the database and a copy of the log. The database therefore keeps its inode, which
/// containers may have mounted, and a log or index that an application has next to it is neither read nor written.
public final class WriteAheadLog {
    private static final int HEADER_BYTES = 32;

    /// The lowest bit is the byte order of the checksums.
    private static final int MAGIC = 0x377f0682;

    private WriteAheadLog() {}

    /// The caller ensures that nothing writes to the database. An interrupted call can be repeated.
    ///
    /// @return false if the log has an unknown format or does not fit the database, in which case nothing is written
    public static boolean apply(Path log, Path database) throws IOException {
        if (Files.size(log) <= HEADER_BYTES) {
            return true;
        }
        ByteBuffer header;
        try (InputStream in = Files.newInputStream(log)) {
            header = ByteBuffer.wrap(in.readNBytes(HEADER_BYTES));
        }
        // SQLite would discard the log without an error.
        if ((header.getInt(0) & ~1) != MAGIC || Files.size(database) == 0) {
            return false;
        }
        Path file = database.toRealPath();
        Path directory =
                file.resolveSibling(
                        ".belt-checkpoint-" + Sha256.ofText(file.toString()).substring(0, 12));
        remove(directory);
        Files.createDirectory(
                directory,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        try {
            Path link = Files.createLink(directory.resolve("db"), file);
            Path copy = Files.copy(log, directory.resolve("db-wal"));
            try {
                checkpoint(link, header.getInt(8));
            } catch (SQLException e) {
                // SQLite deletes a log once it has applied all of it, even if it cannot read the
                // pages because they are encrypted.
                boolean damaged = e.getErrorCode() == SQLiteErrorCode.SQLITE_CORRUPT.code;
                if (damaged && Files.exists(copy)) {
                    return false;
                }
                if (Files.exists(copy)) {
                    throw new IOException(
                            "SQLite cannot update " + file + ": " + e.getMessage(), e);
                }
            }
            try (FileChannel written = FileChannel.open(link, StandardOpenOption.WRITE)) {
                written.force(true);
            }
            return true;
        } finally {
            remove(directory);
        }
    }

    /// Takes no locks, because a container that only reads the database holds one as long as it runs.
    private static void checkpoint(Path database, int pageBytes) throws SQLException {
        try (Connection connection =
                        new SQLiteConfig()
                                .createConnection(
                                        "jdbc:sqlite:" + database.toUri() + "?vfs=unix-none");
                Statement statement = connection.createStatement()) {
            statement.execute("PRAGMA locking_mode=EXCLUSIVE");
            // An encrypted database does not reveal its page size.
            statement.execute("PRAGMA page_size=" + pageBytes);
            statement.execute("PRAGMA wal_checkpoint(TRUNCATE)");
        }
    }

    private static void remove(Path directory) throws IOException {
        if (Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
            Files.deleteIfExists(directory.resolve("db-wal"));
            Files.deleteIfExists(directory.resolve("db"));
        }
        Files.deleteIfExists(directory);
    }
}
