package belt.agent.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.testkit.Needs;
import belt.linux.Command;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Compares the checkpoint with that of Python's SQLite, which also writes the logs.
class WriteAheadLogTest {
    /// Leaves a reused log with frames of an earlier generation, a shrinking commit, and an open transaction.
    private static final String WRITE =
            """
            db.executescript(f'''
                pragma page_size={sys.argv[2]}; pragma journal_mode=wal; pragma wal_autocheckpoint=0; pragma cache_size=2;
                create table t(x); insert into t values (randomblob(3000000)); pragma wal_checkpoint;
                pragma secure_delete=off; delete from t; vacuum;
                insert into t values (randomblob(200000)); insert into t values (1);
                begin; insert into t values (randomblob(300000));''')
            os._exit(0)
            """;

    @TempDir Path directory;

    private static void sqlite(Path database, int pageBytes, String script)
            throws InterruptedException {
        Command.of(
                        "python3",
                        "-c",
                        "import os, sqlite3, sys\ndb = sqlite3.connect(sys.argv[1], isolation_level=None)\n"
                                + script,
                        database.toString(),
                        Integer.toString(pageBytes))
                .output();
    }

    @ParameterizedTest
    @ValueSource(ints = {512, 4096, 65536})
    void producesTheSameFileAsSqlite(int pageBytes) throws Exception {
        Needs.program("python3", "python3");
        Path original = directory.resolve("original");
        sqlite(original, pageBytes, WRITE);
        byte[] whole = Files.readAllBytes(directory.resolve("original-wal"));
        byte[] damaged = whole.clone();
        damaged[200_000] ^= 1;
        int variant = 0;
        for (byte[] log : new byte[][] {whole, damaged, Arrays.copyOf(whole, 150_001)}) {
            Path expected = Files.copy(original, directory.resolve("expected" + ++variant));
            Path actual = Files.copy(original, directory.resolve("actual" + variant));
            WriteAheadLog.apply(Files.write(Path.of(expected + "-wal"), log), actual);
            sqlite(
                    expected,
                    pageBytes,
                    "db.execute('pragma wal_checkpoint').fetchall(); db.close()");
            assertThat(Files.mismatch(actual, expected)).as("variant " + variant).isEqualTo(-1);
        }
        assertThat(Files.size(directory.resolve("actual1"))).isLessThan(Files.size(original));
    }

    /// A database whose only row is `old`, and a log that changes it to `new` without touching the first page.
    private Path updated(String name, int pageBytes) throws Exception {
        Needs.program("python3", "python3");
        Path database = directory.resolve(name);
        sqlite(
                database,
                pageBytes,
                """
                db.executescript(f'''
                    pragma page_size={sys.argv[2]}; pragma journal_mode=wal; create table t(x); insert into t values ('old');
                    pragma wal_checkpoint(truncate); update t set x = 'new';''')
                os._exit(0)
                """);
        Files.move(Path.of(database + "-wal"), directory.resolve("log"));
        return database;
    }

    @Test
    void keepsTheInodeAndTheFilesNextToTheDatabase() throws Exception {
        Path database = updated("a?b #%41.db", 4096);
        Path foreign = Files.writeString(Path.of(database + "-wal"), "of the application");
        byte[] index = Files.readAllBytes(Path.of(database + "-shm"));
        byte[] log = Files.readAllBytes(directory.resolve("log"));
        Object inode = Files.getAttribute(database, "unix:ino");
        String[] before = directory.toFile().list();

        for (int run = 0; run < 2; run++) {
            assertThat(WriteAheadLog.apply(directory.resolve("log"), database)).isTrue();
            assertThat(database).content(StandardCharsets.ISO_8859_1).contains("new");
        }
        assertThat(Files.getAttribute(database, "unix:ino")).isEqualTo(inode);
        assertThat(Files.getAttribute(database, "unix:nlink")).isEqualTo(1);
        assertThat(foreign).hasContent("of the application");
        assertThat(Path.of(database + "-shm")).hasBinaryContent(index);
        assertThat(directory.resolve("log")).hasBinaryContent(log);
        assertThat(directory.toFile().list()).containsExactlyInAnyOrder(before);
    }

    /// SQLCipher encrypts the whole first page, but not the headers in the log.
    @ParameterizedTest
    @ValueSource(ints = {1024, 4096, 65536})
    void appliesTheLogOfADatabaseThatItCannotRead(int pageBytes) throws Exception {
        Path database = updated("encrypted", pageBytes);
        var noise = new byte[pageBytes];
        new Random(1).nextBytes(noise);
        Files.write(database, noise, StandardOpenOption.WRITE);

        assertThat(WriteAheadLog.apply(directory.resolve("log"), database)).isTrue();
        assertThat(Files.readAllBytes(database)).hasSize(2 * pageBytes).startsWith(noise);
        assertThat(database).content(StandardCharsets.ISO_8859_1).endsWith("new");
    }

    @Test
    void writesNothingForALogOfAnotherFormat() throws Exception {
        Path database = updated("app.db", 4096);
        byte[] before = Files.readAllBytes(database);
        Path log = Files.writeString(directory.resolve("log"), "x".repeat(5000));
        assertThat(WriteAheadLog.apply(log, database)).isFalse();
        assertThat(database).hasBinaryContent(before);
    }
}
