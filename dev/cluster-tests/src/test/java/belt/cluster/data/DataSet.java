package belt.cluster.data;

import java.util.List;

/// Volumes that are moved, backed up and restored together.
enum DataSet {
    /// One service with two volumes: PostgreSQL's tables and its write-ahead log.
    DATABASE("app_data"),
    /// Two services with one volume: a memory-mapped writer and an appending one.
    FILES("app_files");

    /// The volume that commands name.
    final String volume;

    DataSet(String volume) {
        this.volume = volume;
    }

    List<String> workloads() {
        return this == DATABASE ? List.of("db") : List.of("mapped", "journal");
    }

    String service() {
        return "app_" + workloads().getFirst();
    }

    DataSet other() {
        return this == DATABASE ? FILES : DATABASE;
    }
}
