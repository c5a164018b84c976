package belt.model;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Recognizes databases by their content. Replacing only some of a database's files would corrupt it.
public final class DatabaseFiles {
    /// How much of a file is needed to recognize it.
    public static final int HEAD_BYTES = 64;

    /// The suffixes of the files that belong to a single-file database.
    public static final List<String> JOURNALS = List.of("-wal", "-shm", "-journal", ".wal");

    /// The entries that each engine keeps in its directory.
    private static final List<Set<String>> DIRECTORIES =
            List.of(
                    Set.of("PG_VERSION"),
                    Set.of("ibdata1"),
                    Set.of("aria_log_control"),
                    Set.of("WiredTiger"),
                    Set.of("master.mdf"),
                    Set.of("_dbs.couch"),
                    Set.of("influxd.bolt"),
                    Set.of(".minio.sys"),
                    Set.of("appendonly.aof.manifest"),
                    Set.of("archive_status"), // a separate pg_wal
                    Set.of("ib_logfile0"),
                    Set.of("#innodb_redo"),
                    Set.of("COCKROACHDB_VERSION"),
                    Set.of("raft.db"), // Consul, Vault
                    Set.of("write.lock"), // Lucene
                    Set.of("flock.lock"), // VictoriaMetrics
                    Set.of("meta.inf", "msgs"), // NATS JetStream
                    Set.of("data", "meta", "wal"), // InfluxDB 1
                    Set.of("service.properties", "seg0"), // Derby
                    Set.of("node.lock"), // Elasticsearch
                    Set.of("store_lock"), // Neo4j
                    Set.of("schema.DAT"), // RabbitMQ
                    Set.of("CURRENT", "LOCK"), // LevelDB, RocksDB
                    Set.of("KEYREGISTRY", "MANIFEST"), // Badger
                    Set.of("data.mdb", "lock.mdb"), // LMDB
                    Set.of("chunks_head", "wal"), // Prometheus
                    Set.of("snap", "wal"), // etcd
                    Set.of("metadata", "store", "uuid"), // ClickHouse
                    Set.of("commitlog", "saved_caches"), // Cassandra
                    Set.of("meta.properties", "replication-offset-checkpoint"), // Kafka
                    Set.of("raft_state.json", "collections"), // Qdrant
                    Set.of("VERSION", "indexes", "tasks"), // Meilisearch
                    Set.of("HEAD", "objects", "refs")); // Git

    private static final String SQLITE = "SQLite format 3\0";
    private static final int SQLITE_WRITE_VERSION = 18;

    /// SQLite, Redis, H2, DuckDB, bbolt and LMDB.
    private static final Pattern HEADER =
            Pattern.compile(
                    SQLITE
                            + "|REDIS\\d{4}|H:2,|.{8}DUCK.\\x00|.{16}(\\xED\\xDA\\x0C\\xED|\\xDE\\xC0\\xEF\\xBE)",
                    Pattern.DOTALL);

    private DatabaseFiles() {}

    /// Whether a directory is a database.
    ///
    /// @param hasEntry tests whether the directory contains a name
    public static boolean isDirectory(Predicate<String> hasEntry) {
        return DIRECTORIES.stream().anyMatch(names -> names.stream().allMatch(hasEntry));
    }

    /// Whether a file that begins with these bytes is a database.
    public static boolean isFile(byte[] head) {
        return HEADER.matcher(new String(head, StandardCharsets.ISO_8859_1)).lookingAt();
    }

    /// Whether a file is a SQLite database whose latest commits can be in a write-ahead log.
    public static boolean usesWal(byte[] head) {
        return head.length > SQLITE_WRITE_VERSION
                && head[SQLITE_WRITE_VERSION] == 2
                && new String(head, StandardCharsets.ISO_8859_1).startsWith(SQLITE);
    }

    /// The database to which a journal belongs; any other name is returned unchanged.
    public static String mainFile(String name) {
        return JOURNALS.stream()
                .filter(suffix -> name.endsWith(suffix) && !name.endsWith("/" + suffix))
                .map(suffix -> name.substring(0, name.length() - suffix.length()))
                .findFirst()
                .orElse(name);
    }
}
