package belt.agent.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.testkit.Needs;
import belt.linux.Command;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Compares the checkpoint with that of the real SQLite.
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
}
