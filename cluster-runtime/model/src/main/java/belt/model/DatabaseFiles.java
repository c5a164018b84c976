package belt.model;

import java.util.List;
import java.util.regex.Pattern;

/// Recognizes databases by file name. Replacing some of a database's files would corrupt it.
public final class DatabaseFiles {
    /// Files that mark their whole directory as a database.
    public static final List<String> MARKERS =
            List.of(
                    "PG_VERSION",
                    "ibdata1",
                    "aria_log_control",
                    "WiredTiger",
                    "CURRENT",
                    "node.lock",
                    ".minio.sys",
                    "appendonly.aof.manifest");

    private static final String JOURNAL = "([-.](wal|shm|journal))";
    private static final Pattern FILE =
            Pattern.compile("(?is).*\\.(db3?|sqlite3?|duckdb|rdb|aof|mdb|bolt)" + JOURNAL + "?");

    private DatabaseFiles() {}

    /// Whether this names a single-file database or its journal.
    public static boolean isDatabase(String name) {
        return FILE.matcher(name).matches();
    }

    /// The database to which a journal belongs; any other name is returned unchanged.
    public static String mainFile(String name) {
        return name.replaceFirst("(?i)" + JOURNAL + "$", "");
    }
}
