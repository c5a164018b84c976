package belt.cluster.data;

import java.util.List;

/// Volumes that are moved, backed up and restored together.
enum DataSet {
    /// One service with two volumes: PostgreSQL's tables and its write-ahead log.
    DATABASE("app_data"),
    /// Two services with one volume: a memory-mapped writer and an appending one.
    FILES("app_files"),
    /// An adopted Compose project: SQLite in a bind mount, and a writable configuration file that has no backup.
    PROJECT("shop_bind-data-store");

    /// The volume that commands name.
    final String volume;

    DataSet(String volume) {
        this.volume = volume;
    }

    List<String> workloads() {
        return switch (this) {
            case DATABASE -> List.of("db");
            case FILES -> List.of("mapped", "journal");
            case PROJECT -> List.of("sqlite");
        };
    }

    String service() {
        return (this == PROJECT ? "shop_" : "app_") + workloads().getFirst();
    }

    DataSet other() {
        return this == DATABASE ? FILES : DATABASE;
    }
}
